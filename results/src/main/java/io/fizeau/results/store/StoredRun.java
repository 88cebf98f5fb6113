package io.fizeau.results.store;

/**
 * The catalog entry of a run in the store.
 *
 * @param run the name of the run.
 * @param location the path that the run was read from.
 * @param stamp the fingerprint of the run's files when they were read.
 * @param hash the content hash of the run.
 * @param part the name of the {@link StorePart} that contains the run.
 */
record StoredRun(String run, String location, String stamp, String hash, String part) {
    StoredRun withPart(final String newPart) {
        return new StoredRun(run, location, stamp, hash, newPart);
    }
}
