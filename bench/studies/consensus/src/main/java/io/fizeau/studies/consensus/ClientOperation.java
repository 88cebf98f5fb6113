package io.fizeau.studies.consensus;

/** A read or write of the {@link KeyValueStore} in a client's history. Times are from {@link System#nanoTime()}. */
final class ClientOperation {
    final int key;
    final boolean isWrite;
    /** The time at which the schedule required the operation. */
    final long intendedNs;
    /** The time of the first transmission, at the earliest. */
    final long callNs;
    /** The written value, which is unique and not 0; or the value that was read. */
    long value;
    /** The version in the response. */
    long version;

    long returnNs;
    /** False after a timeout: a write may then take effect at any later time, or never. */
    boolean hasReturned;

    ClientOperation(final int key, final boolean isWrite, final long value, final long intendedNs, final long callNs) {
        this.key = key;
        this.isWrite = isWrite;
        this.value = value;
        this.intendedNs = intendedNs;
        this.callNs = callNs;
    }

    void complete(final long timeNs, final long responseVersion, final long responseValue) {
        hasReturned = true;
        returnNs = timeNs;
        version = responseVersion;
        if (!isWrite) {
            value = responseValue;
        }
    }
}
