package io.fizeau.bench.fork.load;

/**
 * A sequence of intended send times, as offsets from the start. It depends on neither the clock nor the responses,
 * which avoids coordinated omission: the latency of a delayed message counts from its intended send time. Not
 * thread-safe.
 *
 * @implSpec Offsets never decrease, and are reproducible after {@link #restart(int)} with the same phase.
 */
public interface SendSchedule {
    /**
     * Restarts the schedule.
     *
     * @param phase the phase number; a random schedule yields a different sequence for each phase.
     */
    void restart(int phase);

    /** Returns the next intended send time in nanoseconds since the start of the schedule. */
    long nextOffsetNs();
}
