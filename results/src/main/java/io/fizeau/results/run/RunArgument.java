package io.fizeau.results.run;

import java.nio.file.Path;

/**
 * A run as the user specified it with {@code [NAME=]RUN}.
 *
 * @param name the name that the user gave; empty if there is none.
 * @param location a run folder, a {@link PackedRun}, or a JMH JSON file.
 */
public record RunArgument(String name, Path location) {}
