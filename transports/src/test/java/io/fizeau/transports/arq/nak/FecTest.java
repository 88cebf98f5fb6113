package io.fizeau.transports.arq.nak;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.transport.SendStatus;
import io.fizeau.transports.arq.ends.EndpointPair;
import io.fizeau.transports.arq.ends.EndpointPair.SentSegment;
import io.fizeau.transports.arq.ends.EndpointPair.Transmission;
import io.fizeau.transports.datagram.session.DatagramHeaderCodec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FecTest {
    private static final byte DATA = DatagramHeaderCodec.MIN_PROTOCOL_TYPE;
    private static final long MICROSECOND = 1_000;
    private static final long MILLISECOND_NS = 1_000_000;
    private static final long ONE_WAY_NS = 20 * MILLISECOND_NS;
    private static final long RTT_NS = 2 * ONE_WAY_NS;
    private static final long SEND_INTERVAL_NS = 100 * MICROSECOND;
    private static final String DELAY = "delay=20ms";
    private static final int WINDOW = 64;
    private static final int NEAR_WRAP = -3;

    private static EndpointPair pair(
            final String impairment, final int segments, final int repairs, final long blockDelayNs) {
        final FecOptions options = new FecOptions(
                segments, repairs, blockDelayNs, FecOptions.defaults().nakOptions());
        return new EndpointPair(new ForwardErrorCorrection(options), WINDOW, false, impairment, NEAR_WRAP).connect();
    }

    private static EndpointPair pair(final String impairment) {
        return pair(impairment, 8, 1, MILLISECOND_NS);
    }

    /** Drops the client's datagrams (data or repair) with the given indices, counted from now. */
    private static void drop(final EndpointPair pair, final Integer... indices) {
        final int[] index = {0};
        pair.setFilter((from, type, buffer) ->
                from != pair.client() || !Arrays.asList(indices).contains(index[0]++));
    }

    private static void assertIntact(final EndpointPair pair) {
        assertThat(pair.server().received())
                .containsExactlyElementsOf(pair.client().sent());
        assertThat(pair.client().received())
                .containsExactlyElementsOf(pair.server().sent());
    }

    private static void assertNoNaks(final EndpointPair pair) {
        assertThat(pair.server().tools().arqCounters().naksSent).isZero();
        assertThat(pair.client().tools().arqCounters().retransmitted).isZero();
    }

    private static void sendEach(final EndpointPair pair, final int count, final long intervalNs) {
        for (int i = 0; i < count; i++) {
            assertThat(pair.send(pair.client(), 100 + i)).isEqualTo(SendStatus.ACCEPTED);
            pair.runFor(intervalNs);
        }
    }

    @Test
    void shouldNotRetransmitWithoutLoss() {
        final EndpointPair pair = pair("delay=20ms:jitter=2ms:rate=20mbit:queue=1m");

        pair.sendAll(pair.client(), 400, 100);
        pair.sendAll(pair.server(), 16, 5_000);
        pair.runUntilDrained();

        assertIntact(pair);
        for (final EndpointPair.TestEndpoint end : List.of(pair.client(), pair.server())) {
            assertThat(end.tools().arqCounters().retransmitted).isZero();
            assertThat(end.tools().arqCounters().naksSent).isZero();
            assertThat(end.tools().arqCounters().recovered).isZero();
            assertThat(end.tools().arqCounters().duplicate).isZero();
        }
    }

    @ParameterizedTest
    @CsvSource({"8,1,48,6", "8,1,49,7", "8,2,48,12", "5,3,11,9", "1,1,4,4", "32,8,1,8"})
    void shouldSendConfiguredRepairsPerBlock(
            final int segments, final int repairs, final int messages, final long expected) {
        final EndpointPair pair = pair(DELAY, segments, repairs, MILLISECOND_NS);

        sendEach(pair, messages, 0);
        pair.runUntilDrained();

        assertThat(pair.client().tools().arqCounters().repairsSent).isEqualTo(expected);
        assertThat(pair.client().tools().arqCounters().sent).isEqualTo(messages);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3, 7})
    void shouldRecoverLossWhenRepairArrives(final int lost) {
        final EndpointPair pair = pair(DELAY);
        drop(pair, lost);
        final long startNs = pair.nowNs();

        sendEach(pair, 20, SEND_INTERVAL_NS);
        pair.runUntilDrained();

        assertThat(pair.server().deliveryTimesNs().get(lost) - startNs)
                .isEqualTo(7 * SEND_INTERVAL_NS + ONE_WAY_NS); // the repair is sent with the eighth segment
        assertThat(pair.server().tools().arqCounters().recovered).isEqualTo(1);
        assertNoNaks(pair);
        assertIntact(pair);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 300_000, 5_000_000})
    void shouldRecoverTailLossAfterBlockDelay(final long blockDelayNs) {
        final EndpointPair pair = pair(DELAY, 8, 1, blockDelayNs);
        drop(pair, 0);
        final long startNs = pair.nowNs();

        pair.send(pair.client(), 10);
        pair.runUntilDrained();

        assertThat(pair.server().deliveryTimesNs())
                .extracting(timeNs -> timeNs - startNs)
                .containsExactly(blockDelayNs + ONE_WAY_NS);
        assertNoNaks(pair);
    }

    @ParameterizedTest
    @CsvSource({"8,2,0;7", "5,3,0;1;4", "32,8,0;3;6;9;12;15;18;31", "1,1,0", "3,8,0;1;2"})
    void shouldRecoverAsManyLossesAsRepairs(final int segments, final int repairs, final String lost) {
        final EndpointPair pair = pair(DELAY, segments, repairs, 20 * MILLISECOND_NS);
        drop(pair, Arrays.stream(lost.split(";")).map(Integer::valueOf).toArray(Integer[]::new));

        sendEach(pair, segments + 2, SEND_INTERVAL_NS);
        pair.runUntilDrained();

        assertThat(pair.server().tools().arqCounters().recovered).isEqualTo(lost.split(";").length);
        assertNoNaks(pair);
        assertIntact(pair);
    }

    @Test
    void shouldNakResidualLossAtLastRepair() {
        final EndpointPair pair = pair(DELAY);
        drop(pair, 1, 2);
        final long startNs = pair.nowNs();

        sendEach(pair, 8, SEND_INTERVAL_NS);
        pair.runUntilDrained();

        final long repairArrivalNs = startNs + 7 * SEND_INTERVAL_NS + ONE_WAY_NS;
        assertThat(pair.server().transmissions(NakCodec.NAK))
                .extracting(Transmission::nowNs)
                .containsExactly(repairArrivalNs);
        assertThat(pair.server().deliveryTimesNs().get(7)).isEqualTo(repairArrivalNs + RTT_NS);
        assertIntact(pair);
    }

    @Test
    void shouldNakAtNextBlockIfRepairIsLost() {
        final EndpointPair pair = pair(DELAY);
        drop(pair, 1, 8);
        final long startNs = pair.nowNs();

        sendEach(pair, 16, SEND_INTERVAL_NS);
        pair.runUntilDrained();

        assertThat(pair.server().transmissions(NakCodec.NAK))
                .extracting(each -> each.nowNs() - startNs)
                .containsExactly(8 * SEND_INTERVAL_NS + ONE_WAY_NS);
        assertThat(pair.client().tools().arqCounters().retransmitted).isEqualTo(1);
        assertIntact(pair);
    }

    @Test
    void shouldNakAtHeartbeatIfNoDataFollows() {
        // The heartbeat arrives before the NAK delay of 10 ms expires.
        final EndpointPair pair = pair("delay=2ms");
        drop(pair, 1, 8);

        sendEach(pair, 8, SEND_INTERVAL_NS);
        pair.runUntilDrained();

        final long closed = pair.client().firstTransmissions().get(7).nowNs();
        assertThat(pair.server().transmissions(NakCodec.NAK))
                .extracting(each -> each.nowNs() - closed)
                .containsExactly(4 * MILLISECOND_NS + MILLISECOND_NS / 2 + 2 * MILLISECOND_NS);
        assertIntact(pair);
    }

    @Test
    void shouldNakAfterDelayIfNothingFollows() {
        final EndpointPair pair = pair(DELAY, 8, 1, 50 * MILLISECOND_NS);
        drop(pair, 1);
        final long startNs = pair.nowNs();

        sendEach(pair, 3, SEND_INTERVAL_NS);
        pair.runUntilDrained();

        assertThat(pair.server().transmissions(NakCodec.NAK))
                .extracting(each -> each.nowNs() - startNs)
                .containsExactly(2 * SEND_INTERVAL_NS + ONE_WAY_NS + 10 * MILLISECOND_NS);
        assertIntact(pair);
    }

    @Test
    void shouldRecoverFromBufferedRepairWhenRetransmissionArrives() {
        final EndpointPair pair = pair(DELAY);
        // Drop two segments and the first of their two retransmissions.
        drop(pair, 1, 2, 9);

        sendEach(pair, 8, SEND_INTERVAL_NS);
        pair.runUntilDrained();

        assertThat(pair.client().retransmissions()).hasSize(2);
        assertThat(pair.server().tools().arqCounters().recovered).isEqualTo(1);
        assertThat(pair.server().tools().arqCounters().naksSent).isEqualTo(1);
        assertIntact(pair);
    }

    @Test
    void shouldDeliverExactlyOnceInOrderOnImpairedLink() {
        final EndpointPair pair =
                pair("loss=10%:delay=2ms:jitter=1ms:reorder=5%:distance=2:hold=3ms:duplicate=5%:corrupt=5%:seed=9");

        for (int i = 0; i < 300; i++) {
            final int length = i * 13 % 3_000;
            pair.runUntil(() -> pair.send(pair.client(), length) == SendStatus.ACCEPTED);
            pair.runUntil(() -> pair.send(pair.server(), 3_000 - length) == SendStatus.ACCEPTED);
        }
        pair.runUntilDrained();

        assertIntact(pair);
        assertThat(pair.server().tools().arqCounters().recovered).isPositive();
        assertThat(pair.client().tools().arqCounters().retransmitted).isPositive();
    }

    @Test
    void shouldNakOnlyResidualLoss() {
        // n = 9, m = 1, p = 5 %: the sum over i > 1 of C(9, i) p^i (1 - p)^(9 - i) i / 9 is 0.0168.
        final EndpointPair pair = pair("up.loss=5%:delay=1ms:seed=77");

        pair.sendAll(pair.client(), 20_000, 50);
        pair.runUntilDrained();

        final double residual = pair.client().retransmissions().stream()
                        .map(SentSegment::sequence)
                        .distinct()
                        .count()
                / 20_000.0;
        assertThat(residual).isBetween(0.0168 * 0.8, 0.0168 * 1.2);
        assertIntact(pair);
    }

    @ParameterizedTest
    @ValueSource(ints = {Integer.MAX_VALUE - 20, -20, 0})
    void shouldHandleSequenceNumberWraparound(final int first) {
        final EndpointPair pair = new EndpointPair(
                        ForwardErrorCorrection.withDefaults(), WINDOW, false, "delay=1ms:loss=5%", first)
                .connect();

        pair.sendAll(pair.client(), 300, 10);
        pair.runUntilDrained();

        assertIntact(pair);
        assertThat(pair.server().tools().arqCounters().recovered).isPositive();
    }

    @Test
    void shouldRetryWhenSocketBufferIsFull() {
        final EndpointPair pair = pair(DELAY);
        drop(pair, 0);
        pair.send(pair.client(), 10);
        pair.client().setSocketFull(true);
        pair.runFor(3 * MILLISECOND_NS);
        assertThat(pair.client().tools().arqCounters().repairsSent).isZero();
        pair.client().setSocketFull(false);
        pair.runUntilDrained();

        assertThat(pair.client().tools().arqCounters().repairsSent).isEqualTo(1);
        assertThat(pair.server().tools().arqCounters().recovered).isEqualTo(1);
        assertNoNaks(pair);
        assertIntact(pair);
    }

    @Test
    void shouldAllowSendFromHandlerOfRecoveredMessage() {
        final EndpointPair pair = pair("delay=1ms:loss=5%:seed=3");
        pair.server().onMessage(() -> pair.send(pair.server(), 200));
        pair.client().onMessage(() -> {
            if (pair.client().sent().size() < 500) {
                pair.send(pair.client(), 300);
            }
        });

        pair.send(pair.client(), 300);
        pair.send(pair.client(), 300);
        pair.runUntilDrained();

        assertThat(pair.client().received()).hasSizeGreaterThanOrEqualTo(500);
        assertIntact(pair);
    }

    @Test
    void shouldIgnoreRepairBeyondCredit() {
        final EndpointPair pair = pair(DELAY);
        final byte[] body = new byte[FecCodec.REPAIR_BYTES + 10];
        FecCodec.putRepair(new UnsafeBuffer(body), 0, NEAR_WRAP + WINDOW, 1, 1, 10);

        assertThat(pair.inject(pair.server(), FecCodec.REPAIR, 0, body)).isTrue();
        assertThat(pair.server().tools().arqCounters().outOfWindow).isEqualTo(1);
        assertThat(pair.server().tools().arqCounters().recovered).isZero();
    }

    @Test
    void shouldIgnoreInconsistentRepair() {
        final EndpointPair pair = pair(DELAY);
        final byte[] body = new byte[FecCodec.REPAIR_BYTES + 10];
        Arrays.fill(body, (byte) 0xff);
        FecCodec.putRepair(new UnsafeBuffer(body), 0, NEAR_WRAP, 1, 1, 10);

        assertThat(pair.inject(pair.server(), FecCodec.REPAIR, 0, body)).isTrue();
        assertThat(pair.server().tools().arqCounters().recovered).isZero();
        assertThat(pair.server().isLost()).isFalse();
    }

    @Test
    void shouldRejectTruncatedDatagrams() {
        final EndpointPair pair = pair(DELAY);
        final List<UnsafeBuffer> seen = new ArrayList<>();
        pair.setFilter((from, type, buffer) -> {
            seen.add(buffer);
            return seen.size() != 2;
        });
        sendEach(pair, 3, 0);
        pair.runUntilDrained();

        assertThat(seen).extracting(each -> DatagramHeaderCodec.type(each, 0)).contains(DATA, FecCodec.REPAIR);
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
    void shouldNotExceedMaxDatagramLength() {
        final EndpointPair pair = pair(DELAY);
        final List<Integer> lengths = new ArrayList<>();
        pair.setFilter((from, type, buffer) -> lengths.add(buffer.capacity()));

        pair.sendAll(pair.client(), 2, EndpointPair.MAX_MESSAGE_BYTES);
        pair.runUntilDrained();

        assertThat(lengths.stream().mapToInt(Integer::intValue).max()).hasValue(EndpointPair.MAX_DATAGRAM_BYTES);
        assertThat(NakCodec.OVERHEAD_BYTES)
                .isLessThan(ForwardErrorCorrection.withDefaults().overheadBytes());
    }

    @Test
    void shouldRejectOptionOutOfRange() {
        final NakOptions nakOptions = NakOptions.defaults();
        assertThatThrownBy(() -> new FecOptions(33, 1, 0, nakOptions))
                .isInstanceOf(TransportException.class)
                .hasMessage("segments=33 must be from 1 to 32");
        assertThatThrownBy(() -> new FecOptions(8, 0, 0, nakOptions)).hasMessage("repairs=0 must be from 1 to 8");
        assertThatThrownBy(() -> new FecOptions(8, 1, -1, nakOptions))
                .hasMessageContaining("blockDelayNs=-1 must be from 0");
    }
}
