package io.fizeau.transports.arq.cumulative;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.transport.SendStatus;
import io.fizeau.transports.arq.cumulative.GoBackNTransport.GoBackN;
import io.fizeau.transports.arq.cumulative.StopAndWaitTransport.StopAndWait;
import io.fizeau.transports.arq.ends.EndpointPair;
import io.fizeau.transports.arq.ends.EndpointPair.SentSegment;
import io.fizeau.transports.arq.stream.AckHeader;
import io.fizeau.transports.arq.stream.SendQueue;
import io.fizeau.transports.datagram.session.DatagramHeaderCodec;
import io.fizeau.transports.datagram.session.ReliabilityProtocolFactory;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class CumulativeTest {
    private static final long MILLISECOND_NS = 1_000_000;
    private static final long ONE_WAY_NS = 20 * MILLISECOND_NS;
    private static final String DELAY = "delay=20ms";
    private static final int WINDOW = 16;
    private static final int NEAR_WRAP = -3;

    static Stream<ReliabilityProtocolFactory> kinds() {
        return Stream.of(StopAndWait.withDefaults(), GoBackN.withDefaults());
    }

    private static EndpointPair goBackN(final String impairment) {
        return new EndpointPair(GoBackN.withDefaults(), WINDOW, false, impairment, NEAR_WRAP).connect();
    }

    /** Drops the client's data datagrams with the given indices, counted from now. */
    private static void drop(final EndpointPair pair, final Integer... indices) {
        final int[] index = {0};
        pair.setFilter((from, type, buffer) -> from != pair.client()
                || type != CumulativeCodec.DATA
                || !Arrays.asList(indices).contains(index[0]++));
    }

    private static void assertIntact(final EndpointPair pair) {
        assertThat(pair.server().received())
                .containsExactlyElementsOf(pair.client().sent());
        assertThat(pair.client().received())
                .containsExactlyElementsOf(pair.server().sent());
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void shouldNotRetransmitWithoutLoss(final ReliabilityProtocolFactory kind) {
        final EndpointPair pair =
                new EndpointPair(kind, WINDOW, false, "delay=20ms:rate=20mbit:queue=1m", NEAR_WRAP).connect();

        pair.sendAll(pair.client(), 300, 100);
        pair.sendAll(pair.server(), 20, 5_000);
        pair.runUntilDrained();

        assertIntact(pair);
        for (final EndpointPair.TestEndpoint end : List.of(pair.client(), pair.server())) {
            assertThat(end.tools().arqCounters().retransmitted).isZero();
            assertThat(end.tools().arqCounters().timeouts).isZero();
            assertThat(end.tools().arqCounters().spurious).isZero();
            assertThat(end.tools().arqCounters().outOfWindow).isZero();
        }
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void shouldDeliverExactlyOnceInOrderOnImpairedLink(final ReliabilityProtocolFactory kind) {
        final EndpointPair pair = new EndpointPair(
                        kind,
                        WINDOW,
                        false,
                        "loss=10%:delay=2ms:jitter=1ms:reorder=5%:distance=2:hold=3ms:duplicate=5%:corrupt=5%:seed=9",
                        NEAR_WRAP)
                .connect();

        for (int i = 0; i < 200; i++) {
            final int length = i * 13 % 3_000;
            pair.runUntil(() -> pair.send(pair.client(), length) == SendStatus.ACCEPTED);
            pair.runUntil(() -> pair.send(pair.server(), 3_000 - length) == SendStatus.ACCEPTED);
        }
        pair.runUntilDrained();

        assertIntact(pair);
        assertThat(pair.client().tools().arqCounters().retransmitted).isPositive();
    }

    @Test
    void shouldKeepOneSegmentInFlightInStopAndWait() {
        final EndpointPair pair =
                new EndpointPair(StopAndWait.withDefaults(), WINDOW, false, DELAY, NEAR_WRAP).connect();
        final long startNs = pair.nowNs();

        pair.send(pair.client(), 10);
        pair.send(pair.client(), 10);
        pair.send(pair.client(), 10);
        pair.runUntilDrained();

        assertThat(pair.client().firstTransmissions())
                .extracting(each -> each.nowNs() - startNs)
                .containsExactly(0L, 2 * ONE_WAY_NS, 4 * ONE_WAY_NS);
    }

    @Test
    void shouldRecoverLossAfterRtoPlusOneWayDelay() {
        final EndpointPair pair = goBackN(DELAY);
        drop(pair, 0);
        final long startNs = pair.nowNs();

        pair.send(pair.client(), 10);
        pair.runUntilDrained();

        // RFC 6298 rule 2.2, with the round trip of the handshake: R + 4 R / 2.
        final long timeout = 3 * 2 * ONE_WAY_NS;
        assertThat(pair.server().deliveryTimesNs())
                .extracting(timeNs -> timeNs - startNs)
                .containsExactly(timeout + ONE_WAY_NS);
    }

    @Test
    void shouldRetransmitFromFirstLostSegment() {
        final EndpointPair pair = goBackN(DELAY);
        drop(pair, 4);

        pair.sendAll(pair.client(), 10, 10);
        pair.runUntilDrained();

        final List<Integer> sent = pair.client().firstTransmissions().stream()
                .map(SentSegment::sequence)
                .toList();
        assertThat(pair.client().retransmissions())
                .extracting(SentSegment::sequence)
                .isEqualTo(sent.subList(4, 10));
        assertThat(pair.client().tools().arqCounters().timeouts).isEqualTo(1);
        assertThat(pair.server().tools().arqCounters().outOfWindow).isEqualTo(5);
        assertIntact(pair);
    }

    @Test
    void shouldPaceRetransmissionsOverOneRtt() {
        final EndpointPair pair = goBackN(DELAY);
        drop(pair, 0);

        for (int i = 0; i < WINDOW; i++) {
            pair.send(pair.client(), 10);
        }
        pair.runUntilDrained();

        final List<SentSegment> retransmissions = pair.client().retransmissions();
        final long startNs = retransmissions.get(0).nowNs();
        for (int i = 0; i < WINDOW; i++) {
            assertThat(retransmissions.get(i).nowNs() - startNs).isEqualTo(i * (2 * ONE_WAY_NS) / WINDOW);
        }
    }

    /** Measures utilization on a link with a transmission time of 1 ms and an RTT of 1 + 2a = 21 ms. */
    private static double linkUtilization(
            final ReliabilityProtocolFactory kind, final String loss, final int segments) {
        final EndpointPair pair = new EndpointPair(
                        kind, 22, false, "delay=10ms:up.rate=8mbit:up.queue=1m:up.loss=" + loss, NEAR_WRAP)
                .connect();
        final int length = EndpointPair.MAX_DATAGRAM_BYTES - kind.overheadBytes() - SendQueue.LENGTH_BYTES;
        final long startNs = pair.nowNs();
        pair.sendAll(pair.client(), segments, length);
        pair.runUntilDrained();
        return segments * MILLISECOND_NS / (double) (pair.nowNs() - startNs);
    }

    @ParameterizedTest
    @CsvSource({"1%, 0.01", "5%, 0.05"})
    void shouldMatchTextbookUtilizationForGoBackN(final String loss, final double p) {
        final double m = 2 + 20;

        assertThat(linkUtilization(GoBackN.withDefaults(), loss, 10_000))
                .isCloseTo((1 - p) / (1 - p + m * p), withinPercentage(10));
    }

    @ParameterizedTest
    @CsvSource({"1%, 0.01", "10%, 0.1"})
    void shouldMatchTextbookUtilizationForStopAndWait(final String loss, final double p) {
        assertThat(linkUtilization(StopAndWait.withDefaults(), loss, 3_000))
                .isCloseTo((1 - p) / (1 + 20), withinPercentage(10));
    }

    @Test
    void shouldStartTimerAtTransmissionOfOldestSegment() {
        final EndpointPair pair = goBackN(DELAY);
        drop(pair, 1);
        final long startNs = pair.nowNs();
        pair.send(pair.client(), 10);
        pair.runFor(10 * MILLISECOND_NS);

        pair.send(pair.client(), 10); // lost
        pair.runUntilDrained();

        // One sample equal to R leaves R and R / 2 as they are.
        assertThat(pair.client().retransmissions())
                .extracting(each -> each.nowNs() - startNs)
                .containsExactly(10 * MILLISECOND_NS + 3 * 2 * ONE_WAY_NS);
    }

    @Test
    void shouldBackOffRtoUpToMaxAndReset() {
        final EndpointPair pair = goBackN(DELAY);
        drop(pair, 0, 1, 2, 3, 4);

        pair.send(pair.client(), 10);
        pair.runUntilDrained();
        assertThat(gaps(pair.client().timeoutTimesNs())).containsExactly(240L, 480L, 960L, 1000L);
        drop(pair, 0);
        pair.send(pair.client(), 10);
        final long startNs = pair.nowNs();
        pair.runUntilDrained();

        assertThat(pair.client().timeoutTimesNs().get(5) - startNs).isEqualTo(120 * MILLISECOND_NS);
        assertThat(pair.client().timeoutTimesNs()).hasSize(6);
    }

    private static List<Long> gaps(final List<Long> timesNs) {
        final List<Long> gaps = new ArrayList<>();
        for (int i = 1; i < timesNs.size(); i++) {
            gaps.add((timesNs.get(i) - timesNs.get(i - 1)) / MILLISECOND_NS);
        }
        return gaps;
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void shouldAdaptToRttIncrease(final ReliabilityProtocolFactory kind) {
        // The handshake measures 2 ms, which gives the minimum RTO of 10 ms. Queueing then raises the RTT above 60 ms.
        final EndpointPair pair =
                new EndpointPair(kind, WINDOW, false, "delay=1ms:rate=1mbit:queue=1m", NEAR_WRAP).connect();

        pair.sendAll(pair.client(), 200, 900);
        pair.runUntilDrained();
        final long retransmissions = pair.client().tools().arqCounters().retransmitted;
        pair.sendAll(pair.client(), 200, 900);
        pair.runUntilDrained();

        assertIntact(pair);
        assertThat(pair.client().tools().arqCounters().retransmitted).isEqualTo(retransmissions);
        assertThat(pair.client().tools().arqCounters().spurious)
                .isEqualTo(pair.server().tools().arqCounters().duplicate);
    }

    @Test
    void shouldSampleRttFromEchoedTransmission() {
        final EndpointPair pair = goBackN(DELAY);
        drop(pair, 0);
        pair.send(pair.client(), 10); // retransmitted at 120 ms, acknowledged at 160 ms
        pair.runUntilDrained();
        drop(pair, 0);
        final long startNs = pair.nowNs();

        pair.send(pair.client(), 10);
        pair.runUntilDrained();

        // A sample equal to R leaves R and R / 2 unchanged. Measured from the first transmission it would be 160 ms.
        assertThat(pair.client().timeoutTimesNs().get(1) - startNs).isEqualTo(3 * 2 * ONE_WAY_NS);
    }

    @Test
    void shouldNotIncreaseRtoWhenAcksAreLost() {
        final EndpointPair pair =
                new EndpointPair(StopAndWait.withDefaults(), WINDOW, false, DELAY, NEAR_WRAP).connect();
        final int[] answers = {0};
        pair.setFilter((from, type, buffer) -> from == pair.client() || answers[0]++ % 2 == 1);

        pair.sendAll(pair.client(), 200, 10);
        pair.runUntilDrained();

        final List<Long> timeouts = pair.client().timeoutTimesNs();
        final List<SentSegment> sent = pair.client().firstTransmissions();
        assertThat(timeouts).hasSize(200);
        for (int i = 0; i < 200; i++) {
            assertThat(timeouts.get(i) - sent.get(i).nowNs()).isEqualTo(3 * 2 * ONE_WAY_NS);
        }
    }

    @Test
    void shouldRecoverFromLostWindowUpdate() {
        final EndpointPair pair = goBackN(DELAY);
        pair.server().setStalled(true);
        for (int i = 0; i < WINDOW + 4; i++) {
            pair.send(pair.client(), 500);
        }
        pair.runFor(400 * MILLISECOND_NS);
        final long probes = pair.client().tools().arqCounters().probesSent;
        final long sent = pair.client().tools().arqCounters().sent;
        pair.setFilter((from, type, buffer) -> from == pair.client());
        pair.server().setStalled(false);
        pair.deliver(pair.server());
        pair.runFor(100 * MILLISECOND_NS);
        pair.setFilter((from, type, buffer) -> true);
        pair.runUntilDrained();

        assertThat(sent).isEqualTo(WINDOW);
        assertThat(probes).isPositive();
        assertThat(pair.client().tools().arqCounters().retransmitted).isZero();
        assertIntact(pair);
    }

    @Test
    void shouldSendWindowUpdateWhenCreditOpens() {
        final EndpointPair pair = goBackN(DELAY);
        pair.server().setStalled(true);
        for (int i = 0; i < WINDOW + 1; i++) {
            pair.send(pair.client(), 500);
        }
        pair.runFor(2 * ONE_WAY_NS);
        pair.server().setStalled(false);
        final long startNs = pair.nowNs();
        pair.deliver(pair.server());
        pair.runUntilDrained();

        assertThat(pair.server().deliveryTimesNs().get(WINDOW) - startNs).isEqualTo(2 * ONE_WAY_NS);
    }

    @ParameterizedTest
    @ValueSource(ints = {Integer.MAX_VALUE - 20, -20, 0})
    void shouldHandleSequenceNumberWraparound(final int first) {
        final EndpointPair pair =
                new EndpointPair(GoBackN.withDefaults(), WINDOW, false, "delay=1ms:loss=5%", first).connect();

        pair.sendAll(pair.client(), 200, 10);
        pair.runUntilDrained();

        assertIntact(pair);
    }

    @Test
    void shouldPiggybackAckOnData() {
        final EndpointPair pair = goBackN(DELAY);
        pair.server().onMessage(() -> pair.send(pair.server(), 10));
        pair.client().onMessage(() -> {
            if (pair.client().sent().size() < 10) {
                pair.send(pair.client(), 10);
            }
        });

        pair.send(pair.client(), 10);
        pair.runUntilDrained();

        assertThat(pair.server().received()).hasSize(10);
        assertThat(pair.server().tools().arqCounters().acksSent).isZero();
        assertThat(pair.client().tools().arqCounters().acksSent).isEqualTo(1);
    }

    @Test
    void shouldBatchUntilFlush() {
        final EndpointPair pair = new EndpointPair(GoBackN.withDefaults(), WINDOW, true, DELAY, NEAR_WRAP).connect();

        for (int i = 0; i < 5; i++) {
            pair.send(pair.client(), 10);
        }
        pair.runFor(100 * MILLISECOND_NS);
        assertThat(pair.client().tools().arqCounters().sent).isZero();
        pair.client().session().flush(pair.nowNs());
        pair.runUntilDrained();

        assertThat(pair.client().tools().arqCounters().sent).isEqualTo(1);
        assertIntact(pair);
    }

    @Test
    void shouldRetryWhenSocketBufferIsFull() {
        final EndpointPair pair = goBackN(DELAY);
        pair.client().setSocketFull(true);
        pair.send(pair.client(), 10);
        pair.runFor(MILLISECOND_NS);
        assertThat(pair.client().tools().arqCounters().sent).isZero();
        pair.client().setSocketFull(false);
        pair.runUntilDrained();

        assertThat(pair.client().tools().arqCounters().sent).isEqualTo(1);
        assertThat(pair.client().tools().arqCounters().timeouts).isZero();
        assertIntact(pair);
    }

    @Test
    void shouldIgnoreAckOfUnsentSegment() {
        final EndpointPair pair = goBackN(DELAY);
        pair.send(pair.client(), 10);

        assertThat(pair.inject(pair.client(), CumulativeCodec.ACK, 0, acknowledgement(NEAR_WRAP + 2)))
                .isTrue();
        assertThat(pair.client().protocol().isDrained()).isFalse();
        assertThat(pair.client().tools().arqCounters().outOfWindow).isEqualTo(1);
        assertThat(pair.inject(pair.client(), CumulativeCodec.ACK, 0, acknowledgement(NEAR_WRAP + 1)))
                .isTrue();
        assertThat(pair.client().protocol().isDrained()).isTrue();
    }

    private static byte[] acknowledgement(final int number) {
        final byte[] body = new byte[AckHeader.BYTES_WITH_ECHO];
        AckHeader.put(new UnsafeBuffer(body), 0, number, number + WINDOW, 0);
        return body;
    }

    @Test
    void shouldRejectCreditBeyondWindow() {
        final EndpointPair pair = goBackN(DELAY);
        final byte[] body = acknowledgement(NEAR_WRAP);
        new UnsafeBuffer(body).putInt(4, NEAR_WRAP + WINDOW + 1, ByteOrder.LITTLE_ENDIAN);

        assertThat(pair.inject(pair.client(), CumulativeCodec.ACK, 0, body)).isFalse();
    }

    @Test
    void shouldRejectTruncatedDatagrams() {
        final EndpointPair pair = goBackN(DELAY);
        final List<UnsafeBuffer> seen = new ArrayList<>();
        pair.setFilter((from, type, buffer) -> {
            seen.add(buffer);
            return true;
        });
        pair.server().setStalled(true);
        for (int i = 0; i < WINDOW + 1; i++) {
            pair.send(pair.client(), 20);
        }
        pair.runFor(400 * MILLISECOND_NS);

        assertThat(seen)
                .extracting(each -> DatagramHeaderCodec.type(each, 0))
                .contains(CumulativeCodec.DATA, CumulativeCodec.ACK, CumulativeCodec.PROBE);
        for (final UnsafeBuffer datagram : seen) {
            for (int length = DatagramHeaderCodec.HEADER_BYTES; length < datagram.capacity(); length++) {
                final byte[] body = Arrays.copyOfRange(datagram.byteArray(), DatagramHeaderCodec.HEADER_BYTES, length);
                final Map<String, Long> before =
                        pair.server().tools().arqCounters().values();
                assertThat(pair.inject(pair.server(), DatagramHeaderCodec.type(datagram, 0), 0, body))
                        .isFalse();
                assertThat(pair.server().tools().arqCounters().values()).isEqualTo(before);
            }
        }
    }

    @Test
    void shouldRejectOptionOutOfRange() {
        assertThatThrownBy(() -> new CumulativeOptions(0, 1))
                .isInstanceOf(TransportException.class)
                .hasMessageContaining("rtoMinNs=0 must be from 1 to ");
        assertThatThrownBy(() -> new CumulativeOptions(5, 4)).hasMessageContaining("rtoMaxNs=4 must be from 5 to ");
    }
}
