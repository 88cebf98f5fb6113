package io.fizeau.bench.fork.timeline;

import io.fizeau.transports.datagram.session.DatagramTraceEvent;
import io.fizeau.transports.datagram.session.SequenceNumbers;
import io.fizeau.transports.datagram.trace.Trace;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * The messages of one direction of a connection, reconstructed from the sender's and the receiver's traces. Immutable.
 */
public final class TracedDirection {
    final Trace sender;
    final Optional<Trace> receiver;
    final boolean hasCommonClock; // whether both traces use the same clock
    private final List<TracedMessage> messages = new ArrayList<>();
    private final Map<Long, Long> deliveredNs = new HashMap<>();
    private final Set<Long> lossAffectedSegments = new HashSet<>();
    private final BitSet droppedIndices;

    private TracedDirection(final Trace sender, final Optional<Trace> receiver) {
        this.sender = sender;
        this.receiver = receiver;
        this.hasCommonClock = receiver.isPresent() && isSameClock(sender, receiver.get());
        for (int i = 0; i < sender.size(); i++) {
            switch (sender.event(i)) {
                case ACCEPTED -> {
                    final long firstSegment = sender.sequence(i);
                    messages.add(new TracedMessage(
                            sender.number(i),
                            sender.timestampNs(i),
                            firstSegment,
                            SequenceNumbers.expand(sender.length(i), firstSegment)));
                }
                case LOST, RETRANSMITTED -> lossAffectedSegments.add(sender.sequence(i));
                default -> {}
            }
        }
        receiver.ifPresent(this::readReceiver);
        droppedIndices = hasCommonClock ? DroppedDatagrams.findIndices(sender, receiver.orElseThrow()) : new BitSet();
        droppedIndices.stream().forEach(index -> lossAffectedSegments.add(sender.sequence(index)));
    }

    private void readReceiver(final Trace trace) {
        for (int i = 0; i < trace.size(); i++) {
            if (trace.event(i) == DatagramTraceEvent.DELIVERED) {
                deliveredNs.put(trace.number(i), trace.timestampNs(i));
            } else if (trace.event(i) == DatagramTraceEvent.RECOVERED) {
                lossAffectedSegments.add(trace.sequence(i));
            }
        }
    }

    /**
     * Correlates two traces.
     *
     * @param sender the sender's trace.
     * @param receiver the receiver's trace, if any; ignored if its datagrams have no sequence numbers.
     */
    public static TracedDirection of(final Trace sender, final Optional<Trace> receiver) {
        return new TracedDirection(sender, receiver.filter(TracedDirection::hasSequenceNumbers));
    }

    /** Returns whether the received datagrams have sequence numbers. */
    public static boolean hasSequenceNumbers(final Trace receiver) {
        return IntStream.range(0, receiver.size())
                .filter(i -> receiver.event(i) == DatagramTraceEvent.RECEIVED)
                .limit(1)
                .allMatch(i -> receiver.sequence(i) >= 0);
    }

    public static boolean isSameClock(final Trace firstTrace, final Trace secondTrace) {
        final String clock = firstTrace.header().clockId();
        return clock.equals(secondTrace.header().clockId())
                && (!clock.isEmpty()
                        || firstTrace.header().pid() == secondTrace.header().pid());
    }

    /** Returns the accepted messages in order. */
    public List<TracedMessage> messages() {
        return List.copyOf(messages);
    }

    /** Returns the time from acceptance to delivery; empty if the traces show no delivery or have no common clock. */
    public OptionalLong latencyNs(final TracedMessage message) {
        final Long timeNs = deliveredNs.get(message.index());
        return timeNs == null || !hasCommonClock
                ? OptionalLong.empty()
                : OptionalLong.of(timeNs - message.acceptedNs());
    }

    /** Returns the delivery time on the receiver's clock, or empty if the trace shows no delivery. */
    public OptionalLong deliveredNs(final TracedMessage message) {
        final Long timeNs = deliveredNs.get(message.index());
        return timeNs == null ? OptionalLong.empty() : OptionalLong.of(timeNs);
    }

    /**
     * Returns whether a segment of the message was dropped, declared lost, retransmitted or recovered by FEC.
     * Head-of-line blocking does not count.
     */
    public boolean isLossAffected(final TracedMessage message) {
        return LongStream.rangeClosed(message.firstSegment(), message.lastSegment())
                .anyMatch(lossAffectedSegments::contains);
    }

    /** Returns up to {@code count} messages with the highest latency, slowest first; empty if latencies are unknown. */
    public List<TracedMessage> slowest(final int count) {
        return messages.stream()
                .filter(message -> latencyNs(message).isPresent())
                .sorted(Comparator.comparingLong(
                                (TracedMessage message) -> latencyNs(message).getAsLong())
                        .reversed())
                .limit(count)
                .toList();
    }

    /** Returns the number of datagrams that were sent but never received. */
    public int droppedDatagramCount() {
        return droppedIndices.cardinality();
    }

    /** Returns whether the transmission at an index of the sender's trace was dropped. */
    boolean isDropped(final int index) {
        return droppedIndices.get(index);
    }

    /**
     * Identifies dropped datagrams. This is exact if each transmission has its own packet number. If only segments are
     * numbered, an arrival is matched to the latest transmission that precedes it by at least the minimum one-way delay.
     * Transmissions near the end of the receiver's trace are ignored.
     */
    private static final class DroppedDatagrams {
        private DroppedDatagrams() {}

        /**
         * Returns the indices of the dropped transmissions in the sender's trace. Both traces must use the same clock.
         */
        static BitSet findIndices(final Trace sender, final Trace receiver) {
            final Set<Long> receivedPacketNumbers = new HashSet<>();
            final Map<Long, List<Long>> arrivals = new HashMap<>();
            long traceEndNs = Long.MIN_VALUE;
            boolean hasPacketNumbers = true;
            for (int i = 0; i < receiver.size(); i++) {
                traceEndNs = Math.max(traceEndNs, receiver.timestampNs(i));
                if (isArrival(receiver.event(i)) && receiver.sequence(i) >= 0) {
                    hasPacketNumbers &= receiver.number(i) >= 0;
                    receivedPacketNumbers.add(receiver.number(i));
                    arrivals.computeIfAbsent(receiver.sequence(i), segment -> new ArrayList<>(1))
                            .add(receiver.timestampNs(i));
                }
            }
            final BitSet droppedIndices = new BitSet();
            if (arrivals.isEmpty()) {
                return droppedIndices;
            }
            final Map<Long, List<Integer>> transmissions = transmissions(sender);
            final DelayRange delays = DelayRange.of(sender, transmissions, arrivals);
            final long cutoffNs = traceEndNs - delays.maxNs;
            for (final Map.Entry<Long, List<Integer>> entry : transmissions.entrySet()) {
                final List<Integer> lostIndices = hasPacketNumbers
                        ? entry.getValue().stream()
                                .filter(index -> !receivedPacketNumbers.contains(sender.number(index)))
                                .toList()
                        : unmatchedTransmissions(
                                sender, entry.getValue(), arrivals.getOrDefault(entry.getKey(), List.of()), delays);
                lostIndices.stream()
                        .filter(index -> sender.timestampNs(index) < cutoffNs)
                        .forEach(droppedIndices::set);
            }
            return droppedIndices;
        }

        static boolean isArrival(final DatagramTraceEvent event) {
            return event == DatagramTraceEvent.RECEIVED
                    || event == DatagramTraceEvent.DUPLICATE
                    || event == DatagramTraceEvent.DISCARDED;
        }

        private static Map<Long, List<Integer>> transmissions(final Trace sender) {
            final Map<Long, List<Integer>> transmissions = new HashMap<>();
            for (int i = 0; i < sender.size(); i++) {
                if (sender.event(i) == DatagramTraceEvent.SENT || sender.event(i) == DatagramTraceEvent.RETRANSMITTED) {
                    transmissions
                            .computeIfAbsent(sender.sequence(i), segment -> new ArrayList<>(1))
                            .add(i);
                }
            }
            return transmissions;
        }

        private static List<Integer> unmatchedTransmissions(
                final Trace sender, final List<Integer> indices, final List<Long> arrivals, final DelayRange delays) {
            final List<Integer> remaining = new ArrayList<>(indices);
            for (final long arrivalNs : arrivals) {
                for (int i = remaining.size() - 1; i >= 0; i--) {
                    if (sender.timestampNs(remaining.get(i)) + delays.minNs <= arrivalNs) {
                        remaining.remove(i);
                        break;
                    }
                }
            }
            return remaining;
        }

        /** The range of one-way delays of segments that were sent once and received once. */
        private record DelayRange(long minNs, long maxNs) {
            static DelayRange of(
                    final Trace sender,
                    final Map<Long, List<Integer>> transmissions,
                    final Map<Long, List<Long>> arrivals) {
                long minDelayNs = Long.MAX_VALUE;
                long maxDelayNs = 0;
                for (final Map.Entry<Long, List<Integer>> entry : transmissions.entrySet()) {
                    final List<Long> arrivalsNs = arrivals.getOrDefault(entry.getKey(), List.of());
                    if (entry.getValue().size() == 1 && arrivalsNs.size() == 1) {
                        final long delayNs = arrivalsNs.get(0)
                                - sender.timestampNs(entry.getValue().get(0));
                        minDelayNs = Math.min(minDelayNs, delayNs);
                        maxDelayNs = Math.max(maxDelayNs, delayNs);
                    }
                }
                return new DelayRange(minDelayNs == Long.MAX_VALUE ? 0 : minDelayNs, maxDelayNs);
            }
        }
    }
}
