package io.fizeau.bench.fork.timeline;

import io.fizeau.transports.datagram.session.DatagramTrace.Event;
import io.fizeau.transports.datagram.session.Wire.WireNumber;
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
 * The messages of a connection in one direction, as the traces of the end that sends and of the one that receives have them. Immutable.
 */
public final class TracedWay {
    final Trace sender;
    final Optional<Trace> receiver;
    final boolean isComparable; // the times of both ends
    private final List<Message> messages = new ArrayList<>();
    private final Map<Long, Long> deliveredNs = new HashMap<>();
    private final Set<Long> hitPieces = new HashSet<>();
    private final BitSet dropped;

    /**
     * One message.
     *
     * @param index its place on the connection in this direction, from 0.
     * @param acceptedNs when the transport took it, ns.
     * @param firstPiece the first data datagram that carries some of it.
     * @param lastPiece the last one.
     */
    public record Message(long index, long acceptedNs, long firstPiece, long lastPiece) {
        /** Whether a piece carries some of it. */
        boolean has(final long piece) {
            return piece >= firstPiece && piece <= lastPiece;
        }
    }

    private TracedWay(final Trace sender, final Optional<Trace> receiver) {
        this.sender = sender;
        this.receiver = receiver;
        this.isComparable = receiver.isPresent() && isSameClock(sender, receiver.get());
        for (int i = 0; i < sender.size(); i++) {
            switch (sender.event(i)) {
                case ACCEPTED -> {
                    final long first = sender.sequence(i);
                    messages.add(new Message(
                            sender.number(i), sender.nowNs(i), first, WireNumber.expand(sender.length(i), first)));
                }
                case LOST, RESENT -> hitPieces.add(sender.sequence(i));
                default -> {}
            }
        }
        receiver.ifPresent(this::readReceiver);
        dropped = isComparable ? DroppedDatagrams.of(sender, receiver.orElseThrow()) : new BitSet();
        dropped.stream().forEach(place -> hitPieces.add(sender.sequence(place)));
    }

    private void readReceiver(final Trace trace) {
        for (int i = 0; i < trace.size(); i++) {
            if (trace.event(i) == Event.DELIVERED) {
                deliveredNs.put(trace.number(i), trace.nowNs(i));
            } else if (trace.event(i) == Event.RESTORED) {
                hitPieces.add(trace.sequence(i));
            }
        }
    }

    /**
     * Lays two traces side by side.
     *
     * @param sender that of the end that sends.
     * @param receiver that of the other end; empty if there is none. Where datagrams carry no numbers it tells nothing of single messages,
     *     and is left aside.
     */
    public static TracedWay of(final Trace sender, final Optional<Trace> receiver) {
        return new TracedWay(sender, receiver.filter(TracedWay::isNumbered));
    }

    /** Whether the datagrams that came can be told apart. */
    public static boolean isNumbered(final Trace receiver) {
        return IntStream.range(0, receiver.size())
                .filter(i -> receiver.event(i) == Event.RECEIVED)
                .limit(1)
                .allMatch(i -> receiver.sequence(i) >= 0);
    }

    public static boolean isSameClock(final Trace one, final Trace other) {
        final String clock = one.header().clock();
        return clock.equals(other.header().clock())
                && (!clock.isEmpty() || one.header().pid() == other.header().pid());
    }

    /**
     * The messages that were accepted.
     *
     * @return in their order.
     */
    public List<Message> messages() {
        return List.copyOf(messages);
    }

    /**
     * How long a message took, from when the transport took it until it was handed out.
     *
     * @return ns; empty if it was not handed out as far as the traces go, or the two ends have not the same clock.
     */
    public OptionalLong tookNs(final Message message) {
        final Long at = deliveredNs.get(message.index());
        return at == null || !isComparable ? OptionalLong.empty() : OptionalLong.of(at - message.acceptedNs());
    }

    /**
     * When a message was handed out.
     *
     * @return ns of the receiver's clock, or empty.
     */
    public OptionalLong deliveredNs(final Message message) {
        final Long at = deliveredNs.get(message.index());
        return at == null ? OptionalLong.empty() : OptionalLong.of(at);
    }

    /**
     * Whether a loss hit a message itself: a datagram with some of it was dropped, was taken for lost, was sent again, or had to be
     * restored. Not those that only waited behind it.
     *
     * @return true if so.
     */
    public boolean isHit(final Message message) {
        return LongStream.rangeClosed(message.firstPiece(), message.lastPiece()).anyMatch(hitPieces::contains);
    }

    /**
     * The messages that took longest.
     *
     * @param count how many at the most.
     * @return the slowest first; empty if times are not known.
     */
    public List<Message> slowest(final int count) {
        return messages.stream()
                .filter(message -> tookNs(message).isPresent())
                .sorted(Comparator.comparingLong(
                                (Message message) -> tookNs(message).getAsLong())
                        .reversed())
                .limit(count)
                .toList();
    }

    /**
     * How many datagrams were sent and never received.
     *
     * @return a count.
     */
    public int droppedDatagrams() {
        return dropped.cardinality();
    }

    /** Whether a sending never came. */
    boolean isDropped(final int place) {
        return dropped.get(place);
    }

    /**
     * Which datagrams were sent and never received. Where each sending has a number of its own that is exact. Where only pieces have
     * numbers, an arrival is that of the latest sending which is at least the link's shortest delay older. What was sent when the receiver's
     * trace was about to end is not judged. Stateless.
     */
    private static final class DroppedDatagrams {
        private DroppedDatagrams() {}

        /**
         * Finds them.
         *
         * @param sender the trace of the end that sends.
         * @param receiver the other one, of the same clock.
         * @return the places, in the sender's trace, of what was dropped.
         */
        static BitSet of(final Trace sender, final Trace receiver) {
            final Set<Long> packets = new HashSet<>();
            final Map<Long, List<Long>> arrivals = new HashMap<>();
            long untilNs = Long.MIN_VALUE;
            boolean isEachNumbered = true;
            for (int i = 0; i < receiver.size(); i++) {
                untilNs = Math.max(untilNs, receiver.nowNs(i));
                if (isArrival(receiver.event(i)) && receiver.sequence(i) >= 0) {
                    isEachNumbered &= receiver.number(i) >= 0;
                    packets.add(receiver.number(i));
                    arrivals.computeIfAbsent(receiver.sequence(i), piece -> new ArrayList<>(1))
                            .add(receiver.nowNs(i));
                }
            }
            final BitSet dropped = new BitSet();
            if (arrivals.isEmpty()) {
                return dropped;
            }
            final Map<Long, List<Integer>> sendings = sendings(sender);
            final Delays delays = Delays.of(sender, sendings, arrivals);
            final long judgedNs = untilNs - delays.longestNs;
            for (final Map.Entry<Long, List<Integer>> entry : sendings.entrySet()) {
                final List<Integer> lost = isEachNumbered
                        ? entry.getValue().stream()
                                .filter(place -> !packets.contains(sender.number(place)))
                                .toList()
                        : unmatched(sender, entry.getValue(), arrivals.getOrDefault(entry.getKey(), List.of()), delays);
                lost.stream().filter(place -> sender.nowNs(place) < judgedNs).forEach(dropped::set);
            }
            return dropped;
        }

        static boolean isArrival(final Event event) {
            return event == Event.RECEIVED || event == Event.DUPLICATE || event == Event.DISCARDED;
        }

        private static Map<Long, List<Integer>> sendings(final Trace sender) {
            final Map<Long, List<Integer>> sendings = new HashMap<>();
            for (int i = 0; i < sender.size(); i++) {
                if (sender.event(i) == Event.SENT || sender.event(i) == Event.RESENT) {
                    sendings.computeIfAbsent(sender.sequence(i), piece -> new ArrayList<>(1))
                            .add(i);
                }
            }
            return sendings;
        }

        private static List<Integer> unmatched(
                final Trace sender, final List<Integer> places, final List<Long> arrivals, final Delays delays) {
            final List<Integer> left = new ArrayList<>(places);
            for (final long arrivedNs : arrivals) {
                for (int i = left.size() - 1; i >= 0; i--) {
                    if (sender.nowNs(left.get(i)) + delays.shortestNs <= arrivedNs) {
                        left.remove(i);
                        break;
                    }
                }
            }
            return left;
        }

        /**
         * Of pieces that were sent once and came once.
         *
         * @param shortestNs the shortest.
         * @param longestNs the longest.
         */
        private record Delays(long shortestNs, long longestNs) {
            static Delays of(
                    final Trace sender, final Map<Long, List<Integer>> sendings, final Map<Long, List<Long>> arrivals) {
                long shortest = Long.MAX_VALUE;
                long longest = 0;
                for (final Map.Entry<Long, List<Integer>> entry : sendings.entrySet()) {
                    final List<Long> came = arrivals.getOrDefault(entry.getKey(), List.of());
                    if (entry.getValue().size() == 1 && came.size() == 1) {
                        final long delayNs =
                                came.get(0) - sender.nowNs(entry.getValue().get(0));
                        shortest = Math.min(shortest, delayNs);
                        longest = Math.max(longest, delayNs);
                    }
                }
                return new Delays(shortest == Long.MAX_VALUE ? 0 : shortest, longest);
            }
        }
    }
}
