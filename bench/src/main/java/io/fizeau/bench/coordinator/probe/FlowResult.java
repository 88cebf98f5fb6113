package io.fizeau.bench.coordinator.probe;

import io.fizeau.transports.link.impair.LossModel;

/**
 * What a flow has found out about one direction of a path.
 *
 * @param bitsPerSecond the rate at the receiver, with all headers down to Ethernet's; 0 if nothing arrived.
 * @param isBottleneck whether the path limited that rate. If not, it is only a lower bound.
 * @param queueBytes a lower bound of the queue that the flow has filled; 0 if it found none. Without a bottleneck, it may be a host's.
 * @param lossPpm the loss without congestion, in parts per million; 0 if none was seen.
 */
record FlowResult(long bitsPerSecond, boolean isBottleneck, long queueBytes, int lossPpm) {
    /** The result without a flow. */
    static final FlowResult NONE = new FlowResult(0, false, 0, 0);

    /** The sum of the busy fractions of sender and receiver from which the hosts may limit a flow. They may share a CPU. */
    static final double MAX_HOST_LOAD = 0.7;

    /** The limits of an impairment. */
    private static final long MAX_BITS_PER_SECOND = 100_000_000_000L;

    private static final long MAX_QUEUE_BYTES = 256 << 20;

    /** The most by which two measurements of one bottleneck differ. */
    private static final double RATE_TOLERANCE = 0.1;

    FlowResult {
        bitsPerSecond = Math.max(0, Math.min(MAX_BITS_PER_SECOND, bitsPerSecond));
        queueBytes = Math.max(0, Math.min(MAX_QUEUE_BYTES, queueBytes));
    }

    /** Reads the untrusted response of an agent. */
    static FlowResult decode(final long[] fields) {
        return new FlowResult(
                fields[0], fields[1] == 1, fields[2], (int) Math.max(0, Math.min(LossModel.MILLION, fields[3])));
    }

    long[] encode() {
        return new long[] {bitsPerSecond, isBottleneck ? 1 : 0, queueBytes, lossPpm};
    }

    /** Returns whether two positive rates can be those of one bottleneck. */
    static boolean agree(final double first, final double second) {
        return Math.min(first, second) > (1 - RATE_TOLERANCE) * Math.max(first, second);
    }
}
