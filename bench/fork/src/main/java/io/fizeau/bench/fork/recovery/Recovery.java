package io.fizeau.bench.fork.recovery;

import io.fizeau.results.run.SequenceEvent;
import java.util.List;

/**
 * The recovery from one planted loss. Immutable.
 *
 * @param timeNs the highest latency of a message that the loss can have hit, minus the round-trip time; positive.
 * @param roundTripNs the median latency just before the loss.
 * @param jitterNs by how much the upper quartile of those latencies exceeds their median.
 * @param delayedMessages the messages that were hit, and those that were due before that message's response but waited for it.
 * @param extraBytes the bytes to the server beyond those of a loss-free stream. Headers are excluded, because a transport
 *     saves some whenever it coalesces messages.
 * @param events the packets and responses from the loss on.
 */
public record Recovery(
        long timeNs,
        long roundTripNs,
        long jitterNs,
        int delayedMessages,
        long extraBytes,
        List<SequenceEvent> events) {}
