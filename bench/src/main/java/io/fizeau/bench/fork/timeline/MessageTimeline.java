package io.fizeau.bench.fork.timeline;

import io.fizeau.transports.datagram.session.DatagramTraceEvent;
import io.fizeau.transports.datagram.trace.Trace;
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
 * @param events the events in time order; without a common clock, the sender's precede the receiver's.
 * @param summary a sentence that summarizes the latency and its causes.
 */
public record MessageTimeline(List<TimelineEvent> events, String summary) {

    /** Copies the list. */
    public MessageTimeline {
        events = List.copyOf(events);
    }

    /**
     * Builds the timeline of a message.
     *
     * @param direction the trace of the message's direction.
     */
    public static MessageTimeline of(final TracedDirection direction, final TracedMessage message) {
        return new MessageTimeline(collectEvents(direction, message), TimelineSummary.format(direction, message));
    }

    private static List<TimelineEvent> collectEvents(final TracedDirection direction, final TracedMessage message) {
        final List<TimelineEvent> events = new ArrayList<>();
        final Trace sender = direction.sender;
        final String senderSide = sideName(sender);
        for (int i = 0; i < sender.size(); i++) {
            final String text = describeSenderEvent(direction, message, i);
            if (!text.isEmpty()) {
                events.add(new TimelineEvent(sender.timestampNs(i) - message.acceptedNs(), senderSide, text));
            }
        }
        direction.receiver.ifPresent(receiver -> events.addAll(receiverEvents(direction, message, receiver)));
        if (direction.hasCommonClock) {
            events.sort(Comparator.comparingLong(TimelineEvent::elapsedNs));
        }
        return events;
    }

    private static List<TimelineEvent> receiverEvents(
            final TracedDirection direction, final TracedMessage message, final Trace receiver) {
        final List<TimelineEvent> events = new ArrayList<>();
        long originNs = message.acceptedNs();
        for (int i = 0; i < receiver.size(); i++) {
            final String text = describeReceiverEvent(message, receiver, i);
            if (!text.isEmpty()) {
                if (events.isEmpty() && !direction.hasCommonClock) {
                    originNs = receiver.timestampNs(i);
                }
                events.add(new TimelineEvent(receiver.timestampNs(i) - originNs, sideName(receiver), text));
            }
        }
        return events;
    }

    private static String sideName(final Trace trace) {
        return trace.header().role().name().toLowerCase(Locale.ROOT);
    }

    private static String describeSenderEvent(
            final TracedDirection direction, final TracedMessage message, final int index) {
        final Trace trace = direction.sender;
        final DatagramTraceEvent event = trace.event(index);
        if (event == DatagramTraceEvent.ACCEPTED) {
            return trace.number(index) == message.index() ? describeAcceptance(message) : "";
        }
        if (!message.containsSegment(trace.sequence(index))) {
            return "";
        }
        final String segment = describeSegment(message, trace.sequence(index));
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
            return trace.number(index) == message.index() ? "delivered" : "";
        }
        if (event == DatagramTraceEvent.NAK_SENT) {
            final long nakFirstSegment = trace.sequence(index);
            final long nakLastSegment = nakFirstSegment + Math.max(1, trace.length(index)) - 1;
            return nakFirstSegment <= message.lastSegment() && nakLastSegment >= message.firstSegment()
                    ? "sent NAK for "
                            + (nakLastSegment == nakFirstSegment
                                    ? "datagram " + ordinal(message, nakFirstSegment)
                                    : trace.length(index) + " datagrams from " + ordinal(message, nakFirstSegment)
                                            + " on")
                    : "";
        }
        if (!message.containsSegment(trace.sequence(index))) {
            return "";
        }
        final String segment = describeSegment(message, trace.sequence(index));
        return switch (event) {
            case RECEIVED -> "received " + segment;
            case DUPLICATE -> "received duplicate of " + segment;
            case DISCARDED -> "discarded out-of-order " + segment;
            case RECOVERED -> "recovered " + segment + " by FEC";
            default -> "";
        };
    }

    private static String describeSegment(final TracedMessage message, final long segment) {
        return "datagram " + ordinal(message, segment);
    }

    private static String describeAcceptance(final TracedMessage message) {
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
        /** A wait is reported if it exceeds the total latency divided by this value. */
        private static final int MIN_WAIT_DIVISOR = 20;

        private TimelineSummary() {}

        static String format(final TracedDirection direction, final TracedMessage message) {
            final StringBuilder text = new StringBuilder("The message ");
            final OptionalLong latencyNs = direction.latencyNs(message);
            if (latencyNs.isPresent()) {
                text.append("took ").append(formatMs(latencyNs.getAsLong())).append(" ms");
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

        private static String formatMs(final long ns) {
            return String.format(Locale.ROOT, ns < NS_PER_MS ? "%.3f" : "%.1f", ns / NS_PER_MS);
        }

        private static String formatCount(final long count, final String singular) {
            return count == 1 ? "one " + singular : count + " " + singular + "s";
        }

        /** The event counts of a message in both traces. */
        private static final class EventCounts {
            private final TracedDirection direction;
            private final TracedMessage message;
            private int droppedCount;
            private int retransmittedCount;
            private int recoveredCount;
            private int nakCount;
            private int timeoutCount;
            private int declaredLostCount;
            private int laterAcksBeforeLoss; // later datagrams acknowledged before the first loss was declared
            private long firstSentNs;
            private long firstRetransmitDelayNs = -1;
            private long lastReceivedNs = Long.MIN_VALUE;

            EventCounts(final TracedDirection direction, final TracedMessage message) {
                this.direction = direction;
                this.message = message;
                readSender();
                direction.receiver.ifPresent(this::readReceiver);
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
                            retransmittedCount++;
                            if (firstRetransmitDelayNs < 0 && sentNs.containsKey(segment)) {
                                firstRetransmitDelayNs = trace.timestampNs(i) - sentNs.get(segment);
                            }
                        }
                        case LOST -> {
                            if (declaredLostCount == 0) {
                                laterAcksBeforeLoss = laterAckCount;
                            }
                            declaredLostCount++;
                        }
                        case TIMEOUT -> timeoutCount++;
                        default -> {}
                    }
                    if ((event == DatagramTraceEvent.SENT || event == DatagramTraceEvent.RETRANSMITTED)
                            && direction.isDropped(i)) {
                        droppedCount++;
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
                                nakCount++;
                            }
                        }
                        case RECOVERED -> recoveredCount += message.containsSegment(segment) ? 1 : 0;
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
                if (droppedCount == 0 && declaredLostCount == 0 && retransmittedCount == 0 && recoveredCount == 0) {
                    return "no loss or retransmission";
                }
                if (droppedCount == 0 && recoveredCount == 0 && direction.hasCommonClock) {
                    return describeSpuriousLoss();
                }
                final StringBuilder text = new StringBuilder();
                if (droppedCount > 0) {
                    text.append(formatCount(droppedCount, "datagram"))
                            .append(droppedCount == 1 ? " was lost" : " were lost");
                } else if (recoveredCount > 0) {
                    text.append(formatCount(recoveredCount, "datagram")).append(" did not arrive");
                } else {
                    text.append(formatCount(Math.max(declaredLostCount, 1), "datagram"))
                            .append(" declared lost");
                }
                if (recoveredCount > 0) {
                    text.append(", FEC recovered ")
                            .append(recoveredCount == 1 ? "it" : Integer.toString(recoveredCount));
                }
                if (nakCount > 0) {
                    text.append(", NAKed by the receiver").append(nakCount == 1 ? "" : " " + nakCount + " times");
                } else if (timeoutCount > 0) {
                    text.append(", detected by ").append(formatCount(timeoutCount, "RTO"));
                } else if (declaredLostCount > 0 && laterAcksBeforeLoss > 0) {
                    text.append(", detected by ").append(formatCount(laterAcksBeforeLoss, "later ACK"));
                }
                if (retransmittedCount > 0) {
                    text.append(", retransmitted");
                    if (firstRetransmitDelayNs >= 0) {
                        text.append(" after ")
                                .append(formatMs(firstRetransmitDelayNs))
                                .append(" ms");
                    }
                }
                return text.toString();
            }

            private String describeSpuriousLoss() {
                final StringBuilder text = new StringBuilder("no loss");
                if (timeoutCount > 0) {
                    text.append(", but the RTO expired before the ACK arrived");
                } else if (declaredLostCount > 0) {
                    text.append(", but later datagrams were acknowledged first");
                }
                if (retransmittedCount > 0) {
                    text.append(", causing a spurious retransmission");
                }
                return firstRetransmitDelayNs < 0
                        ? text.toString()
                        : text.append(" after ")
                                .append(formatMs(firstRetransmitDelayNs))
                                .append(" ms")
                                .toString();
            }

            String describeWaits(final long totalNs) {
                final StringBuilder text = new StringBuilder();
                final long sendQueueNs = firstSentNs == Long.MAX_VALUE ? 0 : firstSentNs - message.acceptedNs();
                if (sendQueueNs > totalNs / MIN_WAIT_DIVISOR) {
                    text.append("; queued at the sender for ")
                            .append(formatMs(sendQueueNs))
                            .append(" ms");
                }
                final long deliveredNs = direction.deliveredNs(message).orElse(lastReceivedNs);
                final long blockedNs = lastReceivedNs == Long.MIN_VALUE ? 0 : deliveredNs - lastReceivedNs;
                if (blockedNs > totalNs / MIN_WAIT_DIVISOR) {
                    text.append("; head-of-line blocked for ")
                            .append(formatMs(blockedNs))
                            .append(" ms");
                }
                return text.toString();
            }
        }
    }
}
