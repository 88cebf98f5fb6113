package io.fizeau.results.store;

/**
 * The catalog entry of a run in the store.
 *
 * @param run the name of the run.
 * @param location the path that the run was read from.
 * @param stamp the fingerprint of the run's files when they were read.
 * @param hash the content hash of the run.
 * @param part the name of the {@link StorePart} that contains the run.
 * @param migrated whether an earlier release read the run. Reading it again gives the columns that are unknown.
 */
record StoredRun(String run, String location, String stamp, String hash, String part, boolean migrated) {
    StoredRun withPart(final String newPart) {
        return new StoredRun(run, location, stamp, hash, newPart, migrated);
    }

    StoredRun asMigrated() {
        return new StoredRun(run, location, stamp, hash, part, true);
    }

    /** Returns whether a source has the files that were read. The stamp of an earlier release lacks the checksum at its end. */
    boolean isUnchanged(final IngestSource source) {
        return location.equals(source.location().toString())
                && source.fingerprint().startsWith(stamp);
    }
}
