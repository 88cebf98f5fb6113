package io.fizeau.transports.arq.virtual;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.core.transport.SendStatus;
import io.fizeau.transports.arq.ends.EndpointPair;
import io.fizeau.transports.arq.ends.EndpointPair.SentSegment;
import io.fizeau.transports.datagram.session.DatagramHeaderCodec;
import io.fizeau.transports.datagram.session.ReliabilityProtocolFactory;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that the sender counts spurious retransmissions exactly. */
@Tag("ci")
class SpuriousRetransmissionsTest {
    private static final int MESSAGES = 5_000;
    private static final int MESSAGE_BYTES = 1_000;
    private static final int WINDOW = 64;
    private static final int NEAR_WRAP = -100;
    private static final long SEND_INTERVAL_NS = FixedSchedules.MS / 2;
    private static final String REORDERING = "delay=10ms:up.reorder=10%:up.distance=8:up.hold=20ms";

    private static final List<LinkCase> LINKS = List.of(
            new LinkCase("loss", "delay=10ms", 200_000, 0),
            new LinkCase("lost acknowledgements", "delay=10ms", 0, 500_000),
            new LinkCase("loss both ways", "delay=10ms", 100_000, 100_000),
            new LinkCase("reordering", REORDERING, 0, 0),
            new LinkCase("reordering and loss", REORDERING, 20_000, 0),
            new LinkCase("jitter", "delay=10ms:jitter=9ms", 50_000, 50_000),
            new LinkCase("duplication", "delay=10ms:duplicate=10%", 20_000, 20_000));

    /**
     * An impaired link.
     *
     * @param name the display name.
     * @param impairment the impairment without loss. The test drops datagrams itself, so that it knows the outcome of
     *     each.
     * @param lossPpm the client-to-server loss rate.
     * @param reverseLossPpm the server-to-client loss rate.
     */
    private record LinkCase(String name, String impairment, int lossPpm, int reverseLossPpm) {
        @Override
        public String toString() {
            return name;
        }
    }

    /** The copies of one segment that arrived or were recovered by FEC. */
    private static final class Copies {
        private int accepted;
        private int retransmissions;
        private boolean hasArrived;
    }

    static Stream<Arguments> runs() {
        return Protocols.reliable().stream().flatMap(kind -> LINKS.stream().map(link -> Arguments.of(kind, link)));
    }

    @ParameterizedTest
    @MethodSource("runs")
    void shouldCountSpuriousRetransmissions(final ReliabilityProtocolFactory kind, final LinkCase link) {
        final EndpointPair pair =
                new EndpointPair(EndpointPair.settings(kind, WINDOW), link.impairment(), NEAR_WRAP).connect();
        final List<Boolean> arrivals = new ArrayList<>();
        final SeededRandom random = new SeededRandom(5);
        final boolean[] isLossy = {true};
        pair.setFilter((from, type, buffer) -> {
            final int lossPpm = from == pair.client() ? link.lossPpm() : link.reverseLossPpm();
            final boolean arrives = !isLossy[0] || !random.nextChancePpm(lossPpm);
            if (from == pair.client() && type == DatagramHeaderCodec.MIN_PROTOCOL_TYPE) {
                arrivals.add(arrives);
            }
            return arrives;
        });

        final Map<Integer, Copies> segments = new HashMap<>();
        pair.setArrivalObserver((sequence, wasReceived, isReceived) -> {
            final Copies copies = segments.computeIfAbsent(sequence, unused -> new Copies());
            if (!isReceived) {
                copies.accepted--; // go-back-N discards a segment that is out of order
            } else if (wasReceived && !copies.hasArrived) {
                copies.accepted++; // FEC has recovered it
            }
            copies.hasArrived |= isReceived;
        });

        for (int i = 0; i < MESSAGES; i++) {
            pair.runUntil(() -> pair.send(pair.client(), MESSAGE_BYTES) == SendStatus.ACCEPTED);
            pair.runFor(SEND_INTERVAL_NS);
        }
        pair.runUntilDrained();
        pair.runFor(FixedSchedules.SECOND);
        isLossy[0] = false;
        pair.send(pair.client(), MESSAGE_BYTES); // its ACK carries the final count
        pair.runUntilDrained();

        assertThat(pair.client().tools().arqCounters().spurious)
                .isEqualTo(expectedSpuriousCount(pair, arrivals, segments));
    }

    private static long expectedSpuriousCount(
            final EndpointPair pair, final List<Boolean> arrivals, final Map<Integer, Copies> segments) {
        final List<SentSegment> transmissions = pair.client().segments();
        assertThat(transmissions).hasSameSizeAs(arrivals);
        for (int i = 0; i < arrivals.size(); i++) {
            final Copies copies = segments.computeIfAbsent(transmissions.get(i).sequence(), number -> new Copies());
            if (arrivals.get(i)) {
                copies.accepted++;
                copies.retransmissions += transmissions.get(i).isRetransmission() ? 1 : 0;
            }
        }
        return segments.values().stream()
                .mapToLong(copies -> Math.max(0, Math.min(copies.accepted - 1, copies.retransmissions)))
                .sum();
    }
}
