package io.fizeau.results.store;

import java.nio.file.Path;

/**
 * A run that an export has found but not yet read.
 *
 * @param name the key of the run in the tables.
 * @param side the name that it shares with the other runs of its side.
 * @param fingerprint the fingerprint of the run's file sizes and modification times.
 */
record IngestSource(String name, String side, Path location, String fingerprint) {
    IngestSource withName(final String newName) {
        return new IngestSource(newName, side, location, fingerprint);
    }
}
