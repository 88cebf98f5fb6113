package io.fizeau.bench.fork.timeline;

import io.fizeau.transports.datagram.session.DatagramTrace.Event;
import io.fizeau.transports.datagram.trace.Trace;
import io.fizeau.transports.datagram.trace.TraceHeader;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;

/**
 * What happened to one message, step by step. Immutable.
 *
 * @param steps in the order of time; if the two ends have not the same clock, first the sender's and then the receiver's.
 * @param ending how long it took and why, in a sentence or two.
 */
public record MessageTimeline(List<Step> steps, String ending) {
    private static final String LEADER = "leader";

    /** Copies the list. */
    public MessageTimeline {
        steps = List.copyOf(steps);
    }

    /**
     * Tells it.
     *
     * @param way the direction it took.
     * @return the story.
     */
    public static MessageTimeline of(final TracedWay way, final TracedWay.Message message) {
        return new MessageTimeline(steps(way, message), TimelineSummary.of(way, message));
    }

    private static List<Step> steps(final TracedWay way, final TracedWay.Message message) {
        final List<Step> steps = new ArrayList<>();
        final Trace sender = way.sender;
        final String here = end(sender);
        for (int i = 0; i < sender.size(); i++) {
            final String text = sent(way, message, i);
            if (!text.isEmpty()) {
                steps.add(new Step(sender.nowNs(i) - message.acceptedNs(), here, text));
            }
        }
        way.receiver.ifPresent(receiver -> steps.addAll(received(way, message, receiver)));
        if (way.isComparable) {
            steps.sort(Comparator.comparingLong(Step::ns));
        }
        return steps;
    }

    private static List<Step> received(final TracedWay way, final TracedWay.Message message, final Trace receiver) {
        final List<Step> steps = new ArrayList<>();
        long beganNs = message.acceptedNs();
        for (int i = 0; i < receiver.size(); i++) {
            final String text = received(message, receiver, i);
            if (!text.isEmpty()) {
                if (steps.isEmpty() && !way.isComparable) {
                    beganNs = receiver.nowNs(i);
                }
                final boolean isByLeader = receiver.header().isOfGroup() && receiver.event(i) == Event.DELIVERED;
                steps.add(new Step(receiver.nowNs(i) - beganNs, isByLeader ? LEADER : end(receiver), text));
            }
        }
        return steps;
    }

    private static String end(final Trace trace) {
        if (trace.header().isOfGroup()) {
            return trace.header().role() == TraceHeader.Role.CLIENT ? LEADER : "member";
        }
        return trace.header().role().name().toLowerCase(Locale.ROOT);
    }

    private static String sent(final TracedWay way, final TracedWay.Message message, final int place) {
        final Trace trace = way.sender;
        final Event event = trace.event(place);
        if (event == Event.ACCEPTED) {
            return trace.number(place) == message.index() ? accepted(trace, message) : "";
        }
        if (!message.has(trace.sequence(place))) {
            return "";
        }
        final String piece = piece(trace, message, trace.sequence(place));
        final String fate = way.isDropped(place) ? ", which was dropped on the way" : "";
        return switch (event) {
            case SENT -> "sent " + piece + ", " + trace.length(place) + " bytes" + fate;
            case RESENT -> "sent " + piece + " again" + fate;
            case LOST -> "took " + piece + " for lost";
            case TIMEOUT ->
                "waited in vain for an acknowledgement: time-out " + Math.max(1, trace.length(place)) + " in a row";
            case ACKNOWLEDGED -> "learned that " + piece + " has come";
            default -> "";
        };
    }

    private static String received(final TracedWay.Message message, final Trace trace, final int place) {
        final Event event = trace.event(place);
        if (event == Event.DELIVERED) {
            final String delivered =
                    trace.header().isOfGroup() ? "committed it, because a majority has it" : "delivered";
            return trace.number(place) == message.index() ? delivered : "";
        }
        if (event == Event.REQUESTED) {
            final long from = trace.sequence(place);
            final long to = from + Math.max(1, trace.length(place)) - 1;
            return from <= message.lastPiece() && to >= message.firstPiece()
                    ? "asked for "
                            + (to == from
                                    ? "datagram " + ordinal(message, from)
                                    : trace.length(place) + " datagrams from " + ordinal(message, from) + " on")
                    : "";
        }
        if (!message.has(trace.sequence(place))) {
            return "";
        }
        final String piece = piece(trace, message, trace.sequence(place));
        return switch (event) {
            case RECEIVED -> "received " + piece;
            case DUPLICATE -> "received " + piece + " once more";
            case DISCARDED -> "threw " + piece + " away: one before it was missing";
            case RESTORED -> "restored " + piece + " from redundancy";
            default -> "";
        };
    }

    private static String piece(final Trace trace, final TracedWay.Message message, final long piece) {
        return trace.header().isOfGroup()
                ? "the copy for member " + (piece - message.firstPiece())
                : "datagram " + ordinal(message, piece);
    }

    private static String accepted(final Trace trace, final TracedWay.Message message) {
        if (trace.header().isOfGroup()) {
            return "accepted it from the client";
        }
        final long count = message.lastPiece() - message.firstPiece() + 1;
        return "accepted, to leave in " + (count == 1 ? "one datagram" : count + " datagrams");
    }

    /** A message's first datagram is its number 1. */
    static long ordinal(final TracedWay.Message message, final long piece) {
        return piece - message.firstPiece() + 1;
    }

    /**
     * One line of a message's story.
     *
     * @param ns since the message was accepted; of an end with another clock, since its first step.
     * @param end {@code client} or {@code server}.
     * @param text what happened.
     */
    public record Step(long ns, String end, String text) {}

    /** Puts the sum of a message's story into words. Stateless. */
    private static final class TimelineSummary {
        private static final double NS_PER_MS = 1e6;
        /** Waiting that is worth a word: as much as 1/20 of the whole. */
        private static final int SHARE_WORTH_A_WORD = 20;

        private TimelineSummary() {}

        static String of(final TracedWay way, final TracedWay.Message message) {
            final StringBuilder text = new StringBuilder();
            final OptionalLong took = way.tookNs(message);
            if (took.isPresent()) {
                text.append("took ").append(ms(took.getAsLong())).append(" ms");
            } else if (way.deliveredNs(message).isPresent()) {
                text.append("was delivered; the two ends have not the same clock, so how long it took cannot be told");
            } else {
                text.append(
                        way.receiver.isPresent()
                                ? "was not delivered, as far as the traces go"
                                : "may or may not have been delivered (the receiver has no trace)");
            }
            final Facts facts = new Facts(way, message);
            text.append(": ").append(facts.loss());
            if (took.isPresent()) {
                text.append(facts.waits(took.getAsLong()));
            }
            return text.append('.').toString();
        }

        private static String ms(final long ns) {
            return String.format(Locale.ROOT, ns < NS_PER_MS ? "%.3f" : "%.1f", ns / NS_PER_MS);
        }

        private static String count(final long count, final String one) {
            return count == 1 ? "one " + one : count + " " + one + "s";
        }

        /** What is counted of a message's two traces. */
        private static final class Facts {
            private final TracedWay way;
            private final TracedWay.Message message;
            private int dropped;
            private int resent;
            private int restored;
            private int requests;
            private int timeouts;
            private int taken; // for lost
            private int later; // acknowledged when the first one was taken for lost
            private long firstSentNs;
            private long firstSentAgainAfterNs = -1;
            private long lastReceivedNs = Long.MIN_VALUE;

            Facts(final TracedWay way, final TracedWay.Message message) {
                this.way = way;
                this.message = message;
                readSender();
                way.receiver.ifPresent(this::readReceiver);
            }

            private boolean isOfGroup() {
                return way.sender.header().isOfGroup();
            }

            private void readSender() {
                final Trace trace = way.sender;
                final Map<Long, Long> sentNs = new HashMap<>();
                int acknowledgedBehind = 0;
                firstSentNs = Long.MAX_VALUE;
                for (int i = 0; i < trace.size(); i++) {
                    final long piece = trace.sequence(i);
                    final Event event = trace.event(i);
                    if (event == Event.ACKNOWLEDGED && piece > message.lastPiece()) {
                        acknowledgedBehind++;
                    }
                    if (!message.has(piece)) {
                        continue;
                    }
                    switch (event) {
                        case SENT -> {
                            firstSentNs = Math.min(firstSentNs, trace.nowNs(i));
                            sentNs.putIfAbsent(piece, trace.nowNs(i));
                        }
                        case RESENT -> {
                            resent++;
                            if (firstSentAgainAfterNs < 0 && sentNs.containsKey(piece)) {
                                firstSentAgainAfterNs = trace.nowNs(i) - sentNs.get(piece);
                            }
                        }
                        case LOST -> {
                            if (taken == 0) {
                                later = acknowledgedBehind;
                            }
                            taken++;
                        }
                        case TIMEOUT -> timeouts++;
                        default -> {}
                    }
                    if ((event == Event.SENT || event == Event.RESENT) && way.isDropped(i)) {
                        dropped++;
                    }
                }
            }

            private void readReceiver(final Trace trace) {
                for (int i = 0; i < trace.size(); i++) {
                    final long piece = trace.sequence(i);
                    switch (trace.event(i)) {
                        case REQUESTED -> {
                            if (piece <= message.lastPiece()
                                    && piece + Math.max(1, trace.length(i)) > message.firstPiece()) {
                                requests++;
                            }
                        }
                        case RESTORED -> restored += message.has(piece) ? 1 : 0;
                        default -> {}
                    }
                    if (message.has(piece) && (trace.event(i) == Event.RECEIVED || trace.event(i) == Event.RESTORED)) {
                        lastReceivedNs = Math.max(lastReceivedNs, trace.nowNs(i));
                    }
                }
            }

            String loss() {
                if (dropped == 0 && taken == 0 && resent == 0 && restored == 0) {
                    return "nothing of it was lost or sent again";
                }
                if (dropped == 0 && restored == 0 && way.isComparable) {
                    return spurious();
                }
                final StringBuilder text = new StringBuilder();
                final String what = isOfGroup() ? "packet" : "datagram";
                if (dropped > 0) {
                    text.append(count(dropped, what)).append(dropped == 1 ? " was lost" : " were lost");
                } else if (restored > 0) {
                    text.append(count(restored, what)).append(" did not come");
                } else {
                    text.append(count(Math.max(taken, 1), what)).append(" was taken for lost");
                }
                if (restored > 0) {
                    text.append(", redundancy restored ").append(restored == 1 ? "it" : Integer.toString(restored));
                }
                if (requests > 0) {
                    text.append(", the receiver asked for it").append(requests == 1 ? "" : " " + requests + " times");
                } else if (timeouts > 0) {
                    text.append(", ").append(count(timeouts, "time-out")).append(" showed it");
                } else if (taken > 0 && later > 0) {
                    text.append(", ").append(count(later, "later one")).append(" showed it");
                }
                if (resent > 0) {
                    text.append(", it was sent again");
                    if (firstSentAgainAfterNs >= 0) {
                        text.append(" after ").append(ms(firstSentAgainAfterNs)).append(" ms");
                    }
                }
                return text.toString();
            }

            private String spurious() {
                final StringBuilder text = new StringBuilder("nothing of it was lost");
                if (timeouts > 0) {
                    text.append(", but a time-out passed before the sender learned that it had come");
                } else if (taken > 0) {
                    text.append(", but later ones were acknowledged before it");
                }
                if (resent > 0) {
                    text.append(", and it was sent again for nothing");
                }
                return firstSentAgainAfterNs < 0
                        ? text.toString()
                        : text.append(", after ")
                                .append(ms(firstSentAgainAfterNs))
                                .append(" ms")
                                .toString();
            }

            /** What the commit waited for longest. */
            private String longestStep() {
                final List<Step> steps = steps(way, message);
                final long deliveredNs = way.deliveredNs(message).orElseThrow() - message.acceptedNs();
                Step longest = steps.get(0);
                long longestNs = 0;
                for (int i = 1; i < steps.size() && steps.get(i).ns() <= deliveredNs; i++) {
                    final long gapNs = steps.get(i).ns() - steps.get(i - 1).ns();
                    if (gapNs > longestNs) {
                        longestNs = gapNs;
                        longest = steps.get(i);
                    }
                }
                return "; the longest step took " + ms(longestNs) + " ms, until the " + longest.end() + " "
                        + longest.text();
            }

            String waits(final long tookNs) {
                if (isOfGroup()) {
                    return longestStep();
                }
                final StringBuilder text = new StringBuilder();
                final long toSendNs = firstSentNs == Long.MAX_VALUE ? 0 : firstSentNs - message.acceptedNs();
                if (toSendNs > tookNs / SHARE_WORTH_A_WORD) {
                    text.append("; before that it waited ").append(ms(toSendNs)).append(" ms to be sent");
                }
                final long deliveredNs = way.deliveredNs(message).orElse(lastReceivedNs);
                final long behindNs = lastReceivedNs == Long.MIN_VALUE ? 0 : deliveredNs - lastReceivedNs;
                if (behindNs > tookNs / SHARE_WORTH_A_WORD) {
                    text.append("; once there it waited ").append(ms(behindNs)).append(" ms for what came before it");
                }
                return text.toString();
            }
        }
    }
}
