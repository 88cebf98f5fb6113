package io.fizeau.results.store;

import java.nio.file.Path;

/**
 * A run that an export has found but not yet read.
 *
 * @param name the name of its run folder.
 * @param stamp the fingerprint from {@link Ingestion#stamp}.
 */
record IngestSource(String name, Path location, String stamp) {}
