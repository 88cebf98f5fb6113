package io.fizeau.transports.arq.nak;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.transport.SendStatus;
import io.fizeau.transports.arq.ends.EndpointPair;
import io.fizeau.transports.arq.ends.EndpointPair.Transmission;
import io.fizeau.transports.arq.nak.NakTransport.NakBased;
import io.fizeau.transports.arq.stream.AckHeader;
import io.fizeau.transports.datagram.session.DatagramHeaderCodec;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NakTest {
    private static final long MILLISECOND_NS = 1_000_000;
    private static final long ONE_WAY_NS = 20 * MILLISECOND_NS;
    private static final long RTT_NS = 2 * ONE_WAY_NS;
    private static final long FIRST_HEARTBEAT = RTT_NS + RTT_NS / 8;
    private static final String DELAY = "delay=20ms";
    private static final int WINDOW = 64;
    private static final int NEAR_WRAP = -3;

    private static EndpointPair pair(final String impairment, final long nakDelayNs) {
        final NakBased kind = new NakBased(NakOptions.defaults().withNakDelayNs(nakDelayNs));
        return new EndpointPair(kind, WINDOW, false, impairment, NEAR_WRAP).connect();
    }

    /** Drops the datagrams of the given type and indices, counted from now. */
    private static void drop(final EndpointPair pair, final byte droppedType, final Integer... indices) {
        final int[] index = {0};
        pair.setFilter((from, type, buffer) ->
                type != droppedType || !Arrays.asList(indices).contains(index[0]++));
    }

    private static void assertIntact(final EndpointPair pair) {
        assertThat(pair.server().received())
                .containsExactlyElementsOf(pair.client().sent());
        assertThat(pair.client().received())
                .containsExactlyElementsOf(pair.server().sent());
    }

    private static void sendEach(final EndpointPair pair, final int count, final long intervalNs) {
        for (int i = 0; i < count; i++) {
            assertThat(pair.send(pair.client(), 100)).isEqualTo(SendStatus.ACCEPTED);
            pair.runFor(intervalNs);
        }
    }

    @Test
    void shouldNotRetransmitWithoutLoss() {
        final EndpointPair pair = pair("delay=20ms:jitter=2ms:rate=20mbit:queue=1m", 0);

        pair.sendAll(pair.client(), 500, 100);
        pair.sendAll(pair.server(), 20, 5_000);
        pair.runUntilDrained();

        assertIntact(pair);
        for (final EndpointPair.TestEndpoint end : List.of(pair.client(), pair.server())) {
            assertThat(end.tools().arqCounters().retransmitted).isZero();
            assertThat(end.tools().arqCounters().naksSent).isZero();
            assertThat(end.tools().arqCounters().duplicate).isZero();
        }
    }

    @Test
    void shouldDeliverExactlyOnceInOrderOnImpairedLink() {
        final EndpointPair pair =
                pair("loss=10%:delay=2ms:jitter=1ms:reorder=5%:distance=2:hold=3ms:duplicate=5%:corrupt=5%:seed=9", 0);

        for (int i = 0; i < 200; i++) {
            final int length = i * 13 % 3_000;
            pair.runUntil(() -> pair.send(pair.client(), length) == SendStatus.ACCEPTED);
            pair.runUntil(() -> pair.send(pair.server(), 3_000 - length) == SendStatus.ACCEPTED);
        }
        pair.runUntilDrained();

        assertIntact(pair);
        assertThat(pair.client().tools().arqCounters().retransmitted).isPositive();
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 700_000})
    void shouldRecoverMidFlowLossInOneAndAHalfRttPlusIntervalAndNakDelay(final long nakDelayNs) {
        final EndpointPair pair = pair(DELAY, nakDelayNs);
        drop(pair, NakCodec.DATA, 3);
        final long startNs = pair.nowNs();

        sendEach(pair, 10, MILLISECOND_NS);
        pair.runUntilDrained();

        final long sent = startNs + 3 * MILLISECOND_NS;
        assertThat(pair.server().deliveryTimesNs().get(3) - sent)
                .isEqualTo(RTT_NS + ONE_WAY_NS + MILLISECOND_NS + nakDelayNs);
        assertThat(pair.client().tools().arqCounters().retransmitted).isEqualTo(1);
        assertThat(pair.server().tools().arqCounters().naksSent).isEqualTo(1);
        assertIntact(pair);
    }

    @Test
    void shouldNotNakGapFilledWithinNakDelay() {
        final EndpointPair pair = pair("delay=20ms:up.reorder=20%:up.distance=2:up.hold=10ms", 5 * MILLISECOND_NS);

        sendEach(pair, 100, MILLISECOND_NS);
        pair.runUntilDrained();

        assertThat(pair.server().tools().arqCounters().naksSent).isZero();
        assertThat(pair.client().tools().arqCounters().retransmitted).isZero();
        assertIntact(pair);
    }

    @Test
    void shouldDetectTailLossAtFirstHeartbeat() {
        final EndpointPair pair = pair(DELAY, 0);
        drop(pair, NakCodec.DATA, 0);
        final long startNs = pair.nowNs();

        pair.send(pair.client(), 10);
        pair.runUntilDrained();

        assertThat(pair.server().deliveryTimesNs())
                .extracting(timeNs -> timeNs - startNs)
                .containsExactly(FIRST_HEARTBEAT + RTT_NS + ONE_WAY_NS);
        assertThat(pair.client().tools().arqCounters().retransmitted).isEqualTo(1);
    }

    /**
     * Neither a status in flight (one per quarter window) nor the recovery of an earlier loss postpones the heartbeat.
     */
    @ParameterizedTest
    @ValueSource(ints = {16, 17, 20, 31, 33})
    void shouldDetectTailLossOfFlowAtFirstHeartbeat(final int segments) {
        final EndpointPair pair = pair(DELAY, 0);
        final int last = segments - 1;
        drop(pair, NakCodec.DATA, last - 5, last);

        sendEach(pair, segments, MILLISECOND_NS);
        pair.runUntilDrained();

        final long sent = pair.client().firstTransmissions().get(last).nowNs();
        assertThat(pair.server().deliveryTimesNs().get(last) - sent).isEqualTo(FIRST_HEARTBEAT + RTT_NS + ONE_WAY_NS);
        assertIntact(pair);
    }

    @Test
    void shouldBackOffHeartbeatsUntilAllIsAcked() {
        final EndpointPair pair = pair("delay=1ms", 0);
        final List<Long> times = new ArrayList<>();
        pair.setFilter((from, type, buffer) -> {
            if (type == NakCodec.HEARTBEAT) {
                times.add(pair.nowNs());
            }
            return type == NakCodec.HEARTBEAT && times.size() == 10;
        });
        times.add(pair.nowNs());
        pair.send(pair.client(), 10);
        pair.runFor(1_000 * MILLISECOND_NS);
        pair.setFilter((from, type, buffer) -> true);
        final List<Long> intervals = new ArrayList<>();
        for (int i = 1; i < times.size(); i++) {
            intervals.add((times.get(i) - times.get(i - 1)) / 10_000);
        }
        pair.runUntilDrained();
        final long probes = pair.client().tools().arqCounters().probesSent;
        pair.runFor(1_000 * MILLISECOND_NS);

        assertThat(intervals).startsWith(225L, 450L, 900L, 1_800L, 3_600L, 7_200L, 10_000L, 10_000L);
        assertThat(pair.client().tools().arqCounters().probesSent).isEqualTo(probes);
    }

    @Test
    void shouldRetryNakWithExponentialBackoff() {
        final EndpointPair pair = pair(DELAY, 0);
        // Drop the segment and its first three retransmissions.
        pair.setFilter((from, type, buffer) -> type != NakCodec.DATA
                || buffer.getInt(DatagramHeaderCodec.HEADER_BYTES, ByteOrder.LITTLE_ENDIAN) != NEAR_WRAP + 1
                || pair.client().retransmissions().size() > 3);

        sendEach(pair, 3, MILLISECOND_NS);
        pair.runUntilDrained();

        final List<Transmission> naks = pair.server().transmissions(NakCodec.NAK);
        assertThat(naks).hasSize(4);
        final long first = naks.get(1).nowNs() - naks.get(0).nowNs();
        assertThat(first).isEqualTo(3 * RTT_NS); // R + 4 R / 2, before there is a sample
        assertThat(naks.get(2).nowNs() - naks.get(1).nowNs()).isEqualTo(2 * first);
        assertThat(naks.get(3).nowNs() - naks.get(2).nowNs()).isEqualTo(4 * first);
        assertIntact(pair);
    }

    @Test
    void shouldNakAllMissingRangesInOneDatagram() {
        final EndpointPair pair = pair(DELAY, MILLISECOND_NS);
        drop(pair, NakCodec.DATA, 1, 2, 4, 7, 8, 9);

        sendEach(pair, 12, 0);
        pair.runUntilDrained();

        final int first = NEAR_WRAP;
        assertThat(pair.server().tools().arqCounters().naksSent).isEqualTo(1);
        final UnsafeBuffer nak =
                pair.server().transmissions(NakCodec.NAK).get(0).datagram();
        final List<Integer> rangeBounds = new ArrayList<>();
        for (int offset = DatagramHeaderCodec.HEADER_BYTES + AckHeader.BYTES;
                offset < nak.capacity();
                offset += Integer.BYTES) {
            rangeBounds.add(nak.getInt(offset, ByteOrder.LITTLE_ENDIAN) - first);
        }
        assertThat(rangeBounds).containsExactly(1, 3, 4, 5, 7, 10);
        assertThat(pair.client().retransmissions()).hasSize(6);
        assertIntact(pair);
    }

    @Test
    void shouldSplitNakWithTooManyRanges() {
        final EndpointPair pair = pair(DELAY, MILLISECOND_NS);
        final int[] index = {0};
        pair.setFilter((from, type, buffer) -> type != NakCodec.DATA || index[0] >= 40 || index[0]++ % 2 == 0);

        sendEach(pair, 42, 0);
        pair.runUntilDrained();

        assertThat(pair.server().tools().arqCounters().naksSent).isEqualTo(2);
        assertThat(pair.client().retransmissions()).hasSize(20);
        assertIntact(pair);
    }

    @Test
    void shouldSuppressRetransmissionForDuplicateNak() {
        final EndpointPair pair = pair(DELAY, 0);
        pair.setFilter((from, type, buffer) -> type != NakCodec.DATA);
        sendEach(pair, 2, 0);
        final byte[] nak = nak(NEAR_WRAP, NEAR_WRAP + 1);

        pair.inject(pair.client(), NakCodec.NAK, 1, nak);
        pair.runFor(ONE_WAY_NS - 1);
        pair.inject(pair.client(), NakCodec.NAK, 1, nak);
        assertThat(pair.client().tools().arqCounters().retransmitted).isEqualTo(1);
        pair.runFor(1);
        pair.inject(pair.client(), NakCodec.NAK, 1, nak);
        assertThat(pair.client().tools().arqCounters().retransmitted).isEqualTo(2);
    }

    private static byte[] nak(final int from, final int to) {
        final byte[] body = new byte[AckHeader.BYTES + NakCodec.RANGE_BYTES];
        AckHeader.put(new UnsafeBuffer(body), 0, NEAR_WRAP, NEAR_WRAP + WINDOW, 0);
        NakCodec.putRange(new UnsafeBuffer(body), 0, 0, from, to);
        return body;
    }

    @Test
    void shouldSendStatusEveryQuarterWindow() {
        final EndpointPair pair = pair(DELAY, 0);

        sendEach(pair, WINDOW - 1, 0);
        pair.runFor(ONE_WAY_NS);
        assertThat(pair.server().tools().arqCounters().acksSent).isEqualTo(1); // they arrived together
        pair.runFor(ONE_WAY_NS);

        assertThat(pair.client().protocol().isDrained()).isTrue();
        assertThat(pair.client().tools().arqCounters().probesSent).isZero();
    }

    @Test
    void shouldRecoverFromLostWindowUpdate() {
        final EndpointPair pair = pair(DELAY, 0);
        pair.server().setStalled(true);
        for (int i = 0; i < WINDOW + 4; i++) {
            pair.send(pair.client(), 500);
        }
        pair.runFor(400 * MILLISECOND_NS);
        final long sent = pair.client().tools().arqCounters().sent;
        pair.setFilter((from, type, buffer) -> from == pair.client());
        pair.server().setStalled(false);
        pair.deliver(pair.server());
        pair.runFor(100 * MILLISECOND_NS);
        pair.setFilter((from, type, buffer) -> true);
        pair.runUntilDrained();

        assertThat(sent).isEqualTo(WINDOW);
        assertThat(pair.client().tools().arqCounters().retransmitted).isZero();
        assertIntact(pair);
    }

    @ParameterizedTest
    @ValueSource(ints = {Integer.MAX_VALUE - 20, -20, 0})
    void shouldHandleSequenceNumberWraparound(final int first) {
        final EndpointPair pair =
                new EndpointPair(NakBased.withDefaults(), WINDOW, false, "delay=1ms:loss=5%", first).connect();

        pair.sendAll(pair.client(), 300, 10);
        pair.runUntilDrained();

        assertIntact(pair);
    }

    @Test
    void shouldBatchUntilFlush() {
        final EndpointPair pair = new EndpointPair(NakBased.withDefaults(), WINDOW, true, DELAY, NEAR_WRAP).connect();

        sendEach(pair, 5, MILLISECOND_NS);
        assertThat(pair.client().tools().arqCounters().sent).isZero();
        pair.client().session().flush(pair.nowNs());
        pair.runUntilDrained();

        assertThat(pair.client().tools().arqCounters().sent).isEqualTo(1);
        assertIntact(pair);
    }

    @Test
    void shouldRetryWhenSocketBufferIsFull() {
        final EndpointPair pair = pair(DELAY, 0);
        drop(pair, NakCodec.DATA, 1);
        pair.client().setSocketFull(true);
        sendEach(pair, 3, 0);
        pair.runFor(MILLISECOND_NS);
        assertThat(pair.client().tools().arqCounters().sent).isZero();
        pair.client().setSocketFull(false);
        pair.runFor(ONE_WAY_NS + 1);
        pair.client().setSocketFull(true); // when the NAK arrives
        pair.runFor(ONE_WAY_NS + MILLISECOND_NS);
        assertThat(pair.client().tools().arqCounters().retransmitted).isZero();
        pair.client().setSocketFull(false);
        pair.runUntilDrained();

        assertThat(pair.client().tools().arqCounters().retransmitted).isEqualTo(1);
        assertIntact(pair);
    }

    @Test
    void shouldIgnoreFeedbackForUnsentSegments() {
        final EndpointPair pair = pair(DELAY, 0);
        pair.setFilter((from, type, buffer) -> type != NakCodec.DATA);
        pair.send(pair.client(), 10);
        final byte[] status = new byte[AckHeader.BYTES_WITH_ECHO];
        AckHeader.put(new UnsafeBuffer(status), 0, NEAR_WRAP + 2, NEAR_WRAP + 2 + WINDOW, 0);
        final byte[] heartbeat = new byte[NakCodec.HEARTBEAT_BYTES];

        assertThat(pair.inject(pair.client(), NakCodec.STATUS, 0, status)).isTrue();
        assertThat(pair.inject(pair.client(), NakCodec.NAK, 1, nak(NEAR_WRAP, NEAR_WRAP + 2)))
                .isTrue();
        NakCodec.putHeartbeat(new UnsafeBuffer(heartbeat), 0, NEAR_WRAP + WINDOW + 1, 1);
        assertThat(pair.inject(pair.server(), NakCodec.HEARTBEAT, 0, heartbeat)).isTrue();

        assertThat(pair.client().protocol().isDrained()).isFalse();
        assertThat(pair.client().tools().arqCounters().retransmitted).isZero();
        assertThat(pair.client().tools().arqCounters().outOfWindow).isEqualTo(2);
        assertThat(pair.server().tools().arqCounters().outOfWindow).isEqualTo(1);
        assertThat(pair.server().tools().arqCounters().naksSent).isZero();
    }

    @Test
    void shouldRejectInvalidNakRanges() {
        final EndpointPair pair = pair(DELAY, 0);
        sendEach(pair, 3, 0);

        assertThat(pair.inject(pair.client(), NakCodec.NAK, 1, nak(NEAR_WRAP + 1, NEAR_WRAP + 1)))
                .isFalse();
        assertThat(pair.inject(pair.client(), NakCodec.NAK, 1, nak(NEAR_WRAP - 1, NEAR_WRAP + 1)))
                .isFalse();
        assertThat(pair.inject(pair.client(), NakCodec.NAK, 2, nak(NEAR_WRAP, NEAR_WRAP + 1)))
                .isFalse();
    }

    @Test
    void shouldRejectTruncatedDatagrams() {
        final EndpointPair pair = pair(DELAY, 0);
        final List<UnsafeBuffer> seen = new ArrayList<>();
        pair.setFilter((from, type, buffer) -> {
            seen.add(buffer);
            return seen.size() != 2;
        });
        sendEach(pair, 3, 0);
        pair.runUntilDrained();

        assertThat(seen)
                .extracting(each -> DatagramHeaderCodec.type(each, 0))
                .contains(NakCodec.DATA, NakCodec.STATUS, NakCodec.NAK, NakCodec.HEARTBEAT);
        for (final UnsafeBuffer datagram : seen) {
            for (int length = DatagramHeaderCodec.HEADER_BYTES; length < datagram.capacity(); length++) {
                final byte[] body = Arrays.copyOfRange(datagram.byteArray(), DatagramHeaderCodec.HEADER_BYTES, length);
                final Map<String, Long> before =
                        pair.server().tools().arqCounters().values();
                assertThat(pair.inject(
                                pair.server(),
                                DatagramHeaderCodec.type(datagram, 0),
                                DatagramHeaderCodec.flags(datagram, 0),
                                body))
                        .isFalse();
                assertThat(pair.server().tools().arqCounters().values()).isEqualTo(before);
            }
        }
    }

    @Test
    void shouldRejectOptionOutOfRange() {
        assertThatThrownBy(() -> NakOptions.defaults().withNakDelayNs(-1))
                .isInstanceOf(TransportException.class)
                .hasMessageContaining("nakDelayNs=-1 must be from 0 to ");
    }
}
