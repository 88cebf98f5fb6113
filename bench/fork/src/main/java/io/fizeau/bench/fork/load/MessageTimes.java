package io.fizeau.bench.fork.load;

/**
 * When a message was due and when its response arrived, by {@link System#nanoTime()}.
 *
 * @param intendedNs the intended send time.
 */
public record MessageTimes(long intendedNs, long arrivalNs) {
    /** Returns the response time. */
    public long latencyNs() {
        return arrivalNs - intendedNs;
    }
}
