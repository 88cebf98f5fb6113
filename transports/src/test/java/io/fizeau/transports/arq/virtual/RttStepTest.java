package io.fizeau.transports.arq.virtual;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.core.transport.SendStatus;
import io.fizeau.transports.arq.ends.EndpointPair;
import io.fizeau.transports.datagram.session.ArqCounters;
import io.fizeau.transports.datagram.session.DatagramHeaderCodec;
import io.fizeau.transports.datagram.session.ReliabilityProtocolFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Every ARQ protocol adapts to a step in the RTT. The step itself loses no datagram. */
@Tag("ci")
class RttStepTest {
    private static final int MESSAGE_BYTES = 100;
    private static final int ROUND_TRIPS = 30;
    private static final int LOSS_BURST = 3; // more than FEC restores
    private static final int MAX_RETRANSMITTED_WINDOWS = 10;

    static Stream<Arguments> steps() {
        final List<Arguments> steps = new ArrayList<>();
        for (final ReliabilityProtocolFactory kind : Protocols.reliable()) {
            for (final int window : new int[] {16, 64}) {
                for (final boolean isEchoed : new boolean[] {false, true}) {
                    steps.add(Arguments.of(kind, window, isEchoed, 10, 30));
                    steps.add(Arguments.of(kind, window, isEchoed, 10, 100));
                    steps.add(Arguments.of(kind, window, isEchoed, 2, 400));
                    steps.add(Arguments.of(kind, window, isEchoed, 100, 10));
                }
            }
        }
        return steps.stream();
    }

    @ParameterizedTest(name = "{0}, window {1}, echo {2}, RTT {3} to {4} ms")
    @MethodSource("steps")
    void shouldStopRetransmittingAfterAnRttStep(
            final ReliabilityProtocolFactory kind,
            final int window,
            final boolean isEchoed,
            final int oldRttMs,
            final int newRttMs) {
        final EndpointPair pair = new EndpointPair(kind, window, false, link(oldRttMs), 0).connect();
        if (isEchoed) {
            pair.server().onMessage(() -> pair.send(pair.server(), MESSAGE_BYTES));
        }
        final ArqCounters counters = pair.client().tools().arqCounters();
        saturate(pair, oldRttMs);
        assertThat(counters.retransmitted).as("retransmissions before the step").isZero();

        pair.changeLink(link(newRttMs));
        saturate(pair, newRttMs);
        final long retransmissions = counters.retransmitted;
        final int delivered = pair.server().received().size();

        saturate(pair, newRttMs);

        assertThat(retransmissions)
                .as("retransmissions while adapting")
                .isLessThan((long) MAX_RETRANSMITTED_WINDOWS * window);
        assertThat(counters.retransmitted - retransmissions)
                .as("retransmissions after adapting")
                .isZero();
        assertThat(pair.server().received().size() - delivered).isGreaterThanOrEqualTo(ROUND_TRIPS - 1);

        // A NAK receiver samples the RTT only during loss recovery, so the first loss meets the old estimate.
        assertThat(loseBurst(pair, newRttMs)).as("spurious at the first loss").isLessThan(8L * LOSS_BURST);
        assertThat(loseBurst(pair, newRttMs)).as("spurious at the second loss").isLessThan(LOSS_BURST);
        assertThat(loseBurst(pair, newRttMs))
                .as("spurious with the new estimate")
                .isLessThan(LOSS_BURST);
    }

    /** Drops a burst of data datagrams and returns the spurious retransmissions of its recovery. */
    private static long loseBurst(final EndpointPair pair, final int rttMs) {
        pair.runUntilDrained();
        final ArqCounters counters = pair.client().tools().arqCounters();
        final long spuriousBefore = counters.spurious;
        final long startNs = pair.nowNs();
        final AtomicInteger datagrams = new AtomicInteger();
        pair.setFilter((from, type, buffer) -> from != pair.client()
                || type != DatagramHeaderCodec.MIN_PROTOCOL_TYPE
                || datagrams.incrementAndGet() > LOSS_BURST);
        final int delivered = pair.server().received().size();
        pair.sendAll(pair.client(), 4 * LOSS_BURST, MESSAGE_BYTES);
        pair.runUntil(() -> pair.server().received().size() > delivered);
        final double recoveryRtts = (pair.nowNs() - startNs) / (double) (FixedSchedules.MS * rttMs);
        saturate(pair, rttMs);
        // Stop-and-wait is the slowest: it loses one segment three times and waits 1 + 2 + 4 RTOs.
        assertThat(recoveryRtts).as("loss recovery in RTTs").isLessThan(9);
        return counters.spurious - spuriousBefore;
    }

    private static String link(final int rttMs) {
        return "delay=" + rttMs / 2 + "ms";
    }

    /** Keeps the send queue full. */
    private static void saturate(final EndpointPair pair, final int rttMs) {
        final long endNs = pair.nowNs() + FixedSchedules.MS * rttMs * ROUND_TRIPS;
        while (pair.nowNs() < endNs) {
            if (pair.send(pair.client(), MESSAGE_BYTES) != SendStatus.ACCEPTED) {
                pair.runFor(FixedSchedules.MS);
            }
        }
    }
}
