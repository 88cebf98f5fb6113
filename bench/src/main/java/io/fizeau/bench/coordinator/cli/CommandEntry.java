package io.fizeau.bench.coordinator.cli;

import io.fizeau.bench.common.settings.LaunchSettings;
import java.util.function.Function;

/** A subcommand of {@code fizeau}. The factory creates its picocli model, or an annotated object. */
record CommandEntry(String name, String summary, Function<LaunchSettings, Object> factory) {}
