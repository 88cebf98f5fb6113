package io.fizeau.transports.arq.curve;

import io.fizeau.core.random.SplitMix64;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.PriorityQueue;

/**
 * Slotted simulation of textbook selective repeat. One frame is sent per slot and its outcome is known one RTT later.
 * Retransmissions go first, and no frame is sent a window or more ahead of the oldest missing one.
 */
final class IdealSelectiveRepeat {
    /** A frame in flight. */
    private record Frame(int number, long knownAt, boolean isLost) {}

    private IdealSelectiveRepeat() {}

    /** Returns the frames delivered per slot. */
    static double efficiency(final int window, final int rttSlots, final double p, final int frames) {
        final long seed = SplitMix64.mix(window);
        final BitSet done = new BitSet();
        final ArrayDeque<Frame> inFlight = new ArrayDeque<>();
        final PriorityQueue<Integer> lost = new PriorityQueue<>();
        int oldest = 0;
        int next = 0;
        long slot = 0;
        while (oldest < frames) {
            while (!inFlight.isEmpty() && inFlight.element().knownAt() <= slot) {
                final Frame frame = inFlight.remove();
                if (frame.isLost()) {
                    lost.add(frame.number());
                } else {
                    done.set(frame.number());
                }
            }
            oldest = done.nextClearBit(oldest);
            final boolean isRetransmission = !lost.isEmpty();
            if (isRetransmission || next < oldest + window) {
                final int number = isRetransmission ? lost.remove() : next++;
                final boolean isLost = Long.remainderUnsigned(SplitMix64.mix(seed ^ slot), 1_000_000) < p * 1e6;
                inFlight.add(new Frame(number, slot + rttSlots, isLost));
            }
            slot++;
        }
        return (double) frames / slot;
    }
}
