package io.fizeau.results.store;

import java.nio.file.Path;

/**
 * A run that an export has found but not yet read.
 *
 * @param name the name of the run folder.
 * @param fingerprint the fingerprint of the run's file sizes and modification times.
 */
record IngestSource(String name, Path location, String fingerprint) {}
