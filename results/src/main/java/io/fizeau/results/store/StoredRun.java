package io.fizeau.results.store;

/**
 * A run in the store.
 *
 * @param run its name.
 * @param location the path that it was read from.
 * @param stamp the fingerprint of its files at that time.
 * @param hash its content hash.
 * @param part the name of the part that contains it.
 */
record StoredRun(String run, String location, String stamp, String hash, String part) {
    StoredRun withPart(final String newPart) {
        return new StoredRun(run, location, stamp, hash, newPart);
    }
}
