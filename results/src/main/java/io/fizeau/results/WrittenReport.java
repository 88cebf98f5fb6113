package io.fizeau.results;

import java.nio.file.Path;
import java.util.List;

/**
 * An HTML report on disk.
 *
 * @param errors one line for each input that could not be read and is missing from the report.
 */
public record WrittenReport(Path file, List<String> errors) {}
