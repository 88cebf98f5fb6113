package io.fizeau.bench.fork.timeline;

import io.fizeau.transports.datagram.session.DatagramTraceEvent;
import io.fizeau.transports.datagram.trace.Trace;
import io.fizeau.transports.datagram.trace.TraceRole;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;

/**
 * The trace events of one message. Immutable.
 *
 * @param steps the events in time order; without a common clock, the sender's precede the receiver's.
 * @param summary a summary of the latency and its causes.
 */
public record MessageTimeline(List<TimelineEvent> steps, String summary) {
    private static final String LEADER = "leader";

    /** Copies the list. */
    public MessageTimeline {
        steps = List.copyOf(steps);
    }

    /**
     * Builds the timeline of a message.
     *
     * @param direction the trace of the message's direction.
     */
    public static MessageTimeline of(final TracedDirection direction, final TracedMessage message) {
        return new MessageTimeline(steps(direction, message), TimelineSummary.of(direction, message));
    }

    private static List<TimelineEvent> steps(final TracedDirection direction, final TracedMessage message) {
        final List<TimelineEvent> steps = new ArrayList<>();
        final Trace sender = direction.sender;
        final String senderSide = side(sender);
        for (int i = 0; i < sender.size(); i++) {
            final String text = describeSenderEvent(direction, message, i);
            if (!text.isEmpty()) {
                steps.add(new TimelineEvent(sender.timestampNs(i) - message.acceptedNs(), senderSide, text));
            }
        }
        direction.receiver.ifPresent(receiver -> steps.addAll(receiverEvents(direction, message, receiver)));
        if (direction.hasCommonClock) {
            steps.sort(Comparator.comparingLong(TimelineEvent::ns));
        }
        return steps;
    }

    private static List<TimelineEvent> receiverEvents(
            final TracedDirection direction, final TracedMessage message, final Trace receiver) {
        final List<TimelineEvent> steps = new ArrayList<>();
        long originNs = message.acceptedNs();
        for (int i = 0; i < receiver.size(); i++) {
            final String text = describeReceiverEvent(message, receiver, i);
            if (!text.isEmpty()) {
                if (steps.isEmpty() && !direction.hasCommonClock) {
                    originNs = receiver.timestampNs(i);
                }
                final boolean isByLeader =
                        receiver.header().isCluster() && receiver.event(i) == DatagramTraceEvent.DELIVERED;
                steps.add(new TimelineEvent(
                        receiver.timestampNs(i) - originNs, isByLeader ? LEADER : side(receiver), text));
            }
        }
        return steps;
    }

    private static String side(final Trace trace) {
        if (trace.header().isCluster()) {
            return trace.header().role() == TraceRole.CLIENT ? LEADER : "node";
        }
        return trace.header().role().name().toLowerCase(Locale.ROOT);
    }

    private static String describeSenderEvent(
            final TracedDirection direction, final TracedMessage message, final int index) {
        final Trace trace = direction.sender;
        final DatagramTraceEvent event = trace.event(index);
        if (event == DatagramTraceEvent.ACCEPTED) {
            return trace.number(index) == message.index() ? accepted(trace, message) : "";
        }
        if (!message.containsSegment(trace.sequence(index))) {
            return "";
        }
        final String segment = segment(trace, message, trace.sequence(index));
        final String dropSuffix = direction.isDropped(index) ? " (dropped in transit)" : "";
        return switch (event) {
            case SENT -> "sent " + segment + ", " + trace.length(index) + " bytes" + dropSuffix;
            case RETRANSMITTED -> "retransmitted " + segment + dropSuffix;
            case LOST -> "declared " + segment + " lost";
            case TIMEOUT -> "RTO expired, " + Math.max(1, trace.length(index)) + " in a row";
            case ACKNOWLEDGED -> "received ACK for " + segment;
            default -> "";
        };
    }

    private static String describeReceiverEvent(final TracedMessage message, final Trace trace, final int index) {
        final DatagramTraceEvent event = trace.event(index);
        if (event == DatagramTraceEvent.DELIVERED) {
            final String delivered = trace.header().isCluster() ? "committed by a quorum" : "delivered";
            return trace.number(index) == message.index() ? delivered : "";
        }
        if (event == DatagramTraceEvent.NAK_SENT) {
            final long from = trace.sequence(index);
            final long to = from + Math.max(1, trace.length(index)) - 1;
            return from <= message.lastSegment() && to >= message.firstSegment()
                    ? "sent NAK for "
                            + (to == from
                                    ? "datagram " + ordinal(message, from)
                                    : trace.length(index) + " datagrams from " + ordinal(message, from) + " on")
                    : "";
        }
        if (!message.containsSegment(trace.sequence(index))) {
            return "";
        }
        final String segment = segment(trace, message, trace.sequence(index));
        return switch (event) {
            case RECEIVED -> "received " + segment;
            case DUPLICATE -> "received duplicate of " + segment;
            case DISCARDED -> "discarded out-of-order " + segment;
            case RECOVERED -> "recovered " + segment + " by FEC";
            default -> "";
        };
    }

    private static String segment(final Trace trace, final TracedMessage message, final long segment) {
        return trace.header().isCluster()
                ? "the copy for node " + (segment - message.firstSegment())
                : "datagram " + ordinal(message, segment);
    }

    private static String accepted(final Trace trace, final TracedMessage message) {
        if (trace.header().isCluster()) {
            return "accepted from the client";
        }
        final long count = message.lastSegment() - message.firstSegment() + 1;
        return "accepted as " + (count == 1 ? "one datagram" : count + " datagrams");
    }

    /** Returns the 1-based position of a datagram within its message. */
    static long ordinal(final TracedMessage message, final long segment) {
        return segment - message.firstSegment() + 1;
    }

    /** Formats the summary of a timeline. */
    private static final class TimelineSummary {
        private static final double NS_PER_MS = 1e6;
        /** A wait is reported if it exceeds the total latency divided by this. */
        private static final int MIN_WAIT_DIVISOR = 20;

        private TimelineSummary() {}

        static String of(final TracedDirection direction, final TracedMessage message) {
            final StringBuilder text = new StringBuilder();
            final OptionalLong latencyNs = direction.latencyNs(message);
            if (latencyNs.isPresent()) {
                text.append("took ").append(ms(latencyNs.getAsLong())).append(" ms");
            } else if (direction.deliveredNs(message).isPresent()) {
                text.append("was delivered, with unknown latency because client and server have no common clock");
            } else {
                text.append(
                        direction.receiver.isPresent()
                                ? "was not delivered before the traces end"
                                : "may or may not have been delivered (the receiver has no trace)");
            }
            final EventCounts counts = new EventCounts(direction, message);
            text.append(": ").append(counts.describeLoss());
            if (latencyNs.isPresent()) {
                text.append(counts.describeWaits(latencyNs.getAsLong()));
            }
            return text.append('.').toString();
        }

        private static String ms(final long ns) {
            return String.format(Locale.ROOT, ns < NS_PER_MS ? "%.3f" : "%.1f", ns / NS_PER_MS);
        }

        private static String count(final long count, final String singular) {
            return count == 1 ? "one " + singular : count + " " + singular + "s";
        }

        /** The event counts of a message in both traces. */
        private static final class EventCounts {
            private final TracedDirection direction;
            private final TracedMessage message;
            private int dropped;
            private int retransmitted;
            private int recovered;
            private int naks;
            private int timeouts;
            private int declaredLost;
            private int laterAcks; // later datagrams acknowledged before the first loss was declared
            private long firstSentNs;
            private long firstRetransmitDelayNs = -1;
            private long lastReceivedNs = Long.MIN_VALUE;

            EventCounts(final TracedDirection direction, final TracedMessage message) {
                this.direction = direction;
                this.message = message;
                readSender();
                direction.receiver.ifPresent(this::readReceiver);
            }

            private boolean isOfGroup() {
                return direction.sender.header().isCluster();
            }

            private void readSender() {
                final Trace trace = direction.sender;
                final Map<Long, Long> sentNs = new HashMap<>();
                int laterAckCount = 0;
                firstSentNs = Long.MAX_VALUE;
                for (int i = 0; i < trace.size(); i++) {
                    final long segment = trace.sequence(i);
                    final DatagramTraceEvent event = trace.event(i);
                    if (event == DatagramTraceEvent.ACKNOWLEDGED && segment > message.lastSegment()) {
                        laterAckCount++;
                    }
                    if (!message.containsSegment(segment)) {
                        continue;
                    }
                    switch (event) {
                        case SENT -> {
                            firstSentNs = Math.min(firstSentNs, trace.timestampNs(i));
                            sentNs.putIfAbsent(segment, trace.timestampNs(i));
                        }
                        case RETRANSMITTED -> {
                            retransmitted++;
                            if (firstRetransmitDelayNs < 0 && sentNs.containsKey(segment)) {
                                firstRetransmitDelayNs = trace.timestampNs(i) - sentNs.get(segment);
                            }
                        }
                        case LOST -> {
                            if (declaredLost == 0) {
                                laterAcks = laterAckCount;
                            }
                            declaredLost++;
                        }
                        case TIMEOUT -> timeouts++;
                        default -> {}
                    }
                    if ((event == DatagramTraceEvent.SENT || event == DatagramTraceEvent.RETRANSMITTED)
                            && direction.isDropped(i)) {
                        dropped++;
                    }
                }
            }

            private void readReceiver(final Trace trace) {
                for (int i = 0; i < trace.size(); i++) {
                    final long segment = trace.sequence(i);
                    switch (trace.event(i)) {
                        case NAK_SENT -> {
                            if (segment <= message.lastSegment()
                                    && segment + Math.max(1, trace.length(i)) > message.firstSegment()) {
                                naks++;
                            }
                        }
                        case RECOVERED -> recovered += message.containsSegment(segment) ? 1 : 0;
                        default -> {}
                    }
                    if (message.containsSegment(segment)
                            && (trace.event(i) == DatagramTraceEvent.RECEIVED
                                    || trace.event(i) == DatagramTraceEvent.RECOVERED)) {
                        lastReceivedNs = Math.max(lastReceivedNs, trace.timestampNs(i));
                    }
                }
            }

            String describeLoss() {
                if (dropped == 0 && declaredLost == 0 && retransmitted == 0 && recovered == 0) {
                    return "no loss or retransmission";
                }
                if (dropped == 0 && recovered == 0 && direction.hasCommonClock) {
                    return describeSpuriousLoss();
                }
                final StringBuilder text = new StringBuilder();
                final String unit = isOfGroup() ? "packet" : "datagram";
                if (dropped > 0) {
                    text.append(count(dropped, unit)).append(dropped == 1 ? " was lost" : " were lost");
                } else if (recovered > 0) {
                    text.append(count(recovered, unit)).append(" did not arrive");
                } else {
                    text.append(count(Math.max(declaredLost, 1), unit)).append(" declared lost");
                }
                if (recovered > 0) {
                    text.append(", FEC recovered ").append(recovered == 1 ? "it" : Integer.toString(recovered));
                }
                if (naks > 0) {
                    text.append(", NAKed by the receiver").append(naks == 1 ? "" : " " + naks + " times");
                } else if (timeouts > 0) {
                    text.append(", detected by ").append(count(timeouts, "RTO"));
                } else if (declaredLost > 0 && laterAcks > 0) {
                    text.append(", detected by ").append(count(laterAcks, "later ACK"));
                }
                if (retransmitted > 0) {
                    text.append(", retransmitted");
                    if (firstRetransmitDelayNs >= 0) {
                        text.append(" after ")
                                .append(ms(firstRetransmitDelayNs))
                                .append(" ms");
                    }
                }
                return text.toString();
            }

            private String describeSpuriousLoss() {
                final StringBuilder text = new StringBuilder("no loss");
                if (timeouts > 0) {
                    text.append(", but the RTO expired before the ACK arrived");
                } else if (declaredLost > 0) {
                    text.append(", but later datagrams were acknowledged first");
                }
                if (retransmitted > 0) {
                    text.append(", causing a spurious retransmission");
                }
                return firstRetransmitDelayNs < 0
                        ? text.toString()
                        : text.append(" after ")
                                .append(ms(firstRetransmitDelayNs))
                                .append(" ms")
                                .toString();
            }

            /** Describes the longest gap between two events before the commit. */
            private String describeLongestGap() {
                final List<TimelineEvent> steps = steps(direction, message);
                final long deliveredNs = direction.deliveredNs(message).orElseThrow() - message.acceptedNs();
                TimelineEvent longest = steps.get(0);
                long longestNs = 0;
                for (int i = 1; i < steps.size() && steps.get(i).ns() <= deliveredNs; i++) {
                    final long gapNs = steps.get(i).ns() - steps.get(i - 1).ns();
                    if (gapNs > longestNs) {
                        longestNs = gapNs;
                        longest = steps.get(i);
                    }
                }
                return "; the longest step took " + ms(longestNs) + " ms, until the " + longest.side() + " "
                        + longest.text();
            }

            String describeWaits(final long totalNs) {
                if (isOfGroup()) {
                    return describeLongestGap();
                }
                final StringBuilder text = new StringBuilder();
                final long sendQueueNs = firstSentNs == Long.MAX_VALUE ? 0 : firstSentNs - message.acceptedNs();
                if (sendQueueNs > totalNs / MIN_WAIT_DIVISOR) {
                    text.append("; queued at the sender for ")
                            .append(ms(sendQueueNs))
                            .append(" ms");
                }
                final long deliveredNs = direction.deliveredNs(message).orElse(lastReceivedNs);
                final long blockedNs = lastReceivedNs == Long.MIN_VALUE ? 0 : deliveredNs - lastReceivedNs;
                if (blockedNs > totalNs / MIN_WAIT_DIVISOR) {
                    text.append("; head-of-line blocked for ")
                            .append(ms(blockedNs))
                            .append(" ms");
                }
                return text.toString();
            }
        }
    }
}
