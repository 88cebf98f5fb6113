package io.fizeau.transports.arq.selective;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.SendStatus;
import io.fizeau.transports.arq.ends.EndpointPair;
import io.fizeau.transports.datagram.session.ArqCounters;
import io.fizeau.transports.datagram.session.DatagramBuffer;
import io.fizeau.transports.datagram.session.DatagramHeaderCodec;
import io.fizeau.transports.datagram.session.ProtocolContext;
import io.fizeau.transports.datagram.session.ProtocolEnvironment;
import io.fizeau.transports.datagram.session.ProtocolSettings;
import io.fizeau.transports.datagram.session.ReliabilityProtocol;
import io.fizeau.transports.datagram.session.ReliabilityProtocolFactory;
import io.fizeau.transports.datagram.session.SequenceNumbers;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SelectiveRepeatTest {
    private static final long MS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long SEND_INTERVAL_NS = MS / 2;
    private static final int WINDOW = 256;
    private static final SelectiveOptions OPTIONS = new SelectiveOptions(
            CongestionAlgorithm.FIXED,
            false,
            SelectiveOptions.DEFAULT.ackEvery(),
            SelectiveOptions.DEFAULT.maxAckDelayNs(),
            SelectiveOptions.DEFAULT.granularityNs(),
            0);

    private static EndpointPair pair(final String impairment, final int first) {
        return pair(new SelectiveRepeat(OPTIONS), impairment, first);
    }

    private static EndpointPair pair(final ReliabilityProtocolFactory kind, final String impairment, final int first) {
        return new EndpointPair(EndpointPair.settings(kind, WINDOW), impairment, first).connect();
    }

    private static void flow(final EndpointPair pair, final int messages) {
        for (int i = 0; i < messages; i++) {
            assertEquals(SendStatus.ACCEPTED, pair.send(pair.client(), 100));
            pair.runFor(SEND_INTERVAL_NS);
        }
    }

    /** Drops the client's next datagram. */
    private static void dropNext(final EndpointPair pair) {
        final int[] seen = {0};
        pair.setFilter((from, type, datagram) -> from != pair.client() || seen[0]++ > 0);
    }

    private static void assertAllInOrder(final EndpointPair pair, final int messages) {
        assertEquals(messages, pair.client().sent().size());
        assertEquals(messages, pair.server().received().size());
        for (int i = 0; i < messages; i++) {
            assertArrayEquals(
                    pair.client().sent().get(i), pair.server().received().get(i), "message " + i);
        }
    }

    private static ArqCounters counters(final EndpointPair.TestEndpoint end) {
        return end.tools().arqCounters();
    }

    /** Returns the delivery time of a message at the server. */
    private static long deliveredNs(final EndpointPair pair, final int message) {
        return pair.server().deliveryTimesNs().get(message);
    }

    @Test
    void shouldRecoverMidFlowLossInOneAndAHalfRttPlusThreeIntervalsAndAckDelay() {
        final EndpointPair pair = pair("delay=10ms", 0);
        flow(pair, 20);
        dropNext(pair);
        final long lostNs = pair.nowNs();
        flow(pair, 20);
        pair.runFor(100 * MS);
        final long elapsedNs = deliveredNs(pair, 20) - lostNs;
        assertAllInOrder(pair, 40);
        assertEquals(1, counters(pair.client()).retransmitted);
        assertTrue(
                elapsedNs <= 30 * MS + 3 * SEND_INTERVAL_NS + OPTIONS.maxAckDelayNs(),
                () -> "recovered after " + elapsedNs + " ns");
        assertTrue(elapsedNs >= 30 * MS, () -> "recovered before the loss was detectable, after " + elapsedNs + " ns");
    }

    @Test
    void shouldRecoverTailLossInPtoPlusOneWayDelay() {
        final EndpointPair pair = pair("delay=10ms", 0);
        flow(pair, 20);
        pair.runFor(100 * MS);
        final SelectiveProtocol protocol = (SelectiveProtocol) pair.client().protocol();
        final long timeoutNs = protocol.rtt().probeTimeoutNs(OPTIONS.granularityNs(), OPTIONS.maxAckDelayNs());
        dropNext(pair);
        final long lostNs = pair.nowNs();
        flow(pair, 1);
        pair.runFor(200 * MS);
        assertEquals(21, pair.server().received().size());
        assertEquals(lostNs + timeoutNs + 10 * MS, deliveredNs(pair, 20));
        assertEquals(1, counters(pair.client()).timeouts);
    }

    @Test
    void shouldBackOffPtoWithoutAcks() {
        final EndpointPair pair = pair("delay=10ms", 0);
        flow(pair, 20);
        pair.runFor(100 * MS);
        pair.setFilter((from, type, datagram) -> false);
        pair.send(pair.client(), 100);
        pair.runFor(2_000 * MS);
        final List<Long> timeouts = pair.client().timeoutTimesNs();
        assertTrue(timeouts.size() >= 5, () -> timeouts.size() + " timeouts");
        for (int i = 2; i < timeouts.size(); i++) {
            final long before = timeouts.get(i - 1) - timeouts.get(i - 2);
            assertEquals(2 * before, timeouts.get(i) - timeouts.get(i - 1));
        }
    }

    @Test
    void shouldNotRetransmitWithoutLoss() {
        final EndpointPair pair = pair("delay=10ms", 0);
        flow(pair, 2_000);
        pair.runFor(100 * MS);
        assertEquals(2_000, pair.server().received().size());
        assertEquals(0, counters(pair.client()).retransmitted);
        assertEquals(0, counters(pair.client()).timeouts);
        assertEquals(0, counters(pair.client()).probesSent);
    }

    @Test
    void shouldNotRetransmitForReorderingDistanceOfTwo() {
        final EndpointPair pair = pair("delay=10ms:reorder=1%:distance=2:hold=20ms:seed=5", 0);
        flow(pair, 2_000);
        pair.runFor(100 * MS);
        assertAllInOrder(pair, 2_000);
        assertEquals(0, counters(pair.client()).retransmitted);
        assertTrue(counters(pair.server()).duplicate == 0);
    }

    /** Varies the send interval, because both the time threshold and the packet threshold must adapt. */
    @ParameterizedTest
    @ValueSource(longs = {0, 100_000, 500_000, 2_000_000})
    void shouldAdaptToReorderingDistanceOfEight(final long intervalNs) {
        final EndpointPair pair = pair("delay=10ms:up.reorder=10%:up.distance=8:up.hold=40ms:seed=5", 0);
        for (int i = 0; i < 5_000; i++) {
            pair.runUntil(() -> pair.send(pair.client(), 1_300) == SendStatus.ACCEPTED);
            pair.runFor(intervalNs);
        }
        pair.runUntilDrained();
        assertAllInOrder(pair, 5_000);
        final long retransmissions = counters(pair.client()).retransmitted;
        assertTrue(retransmissions <= 50, () -> retransmissions + " datagrams were retransmitted");
    }

    @Test
    void shouldHandleSequenceNumberWraparoundUnderLoss() {
        final EndpointPair pair = pair("delay=1ms:loss=10%:seed=7", -100);
        flow(pair, 1_000);
        pair.runFor(1_000 * MS);
        assertAllInOrder(pair, 1_000);
        assertTrue(pair.client().protocol().isDrained());
    }

    @Test
    void shouldRecoverFromLostWindowUpdate() {
        final EndpointPair pair = pair("delay=1ms", 0);
        pair.server().setStalled(true);
        int sent = 0;
        while (pair.send(pair.client(), 1_000) == SendStatus.ACCEPTED) {
            sent++;
            pair.runFor(MS);
        }
        assertTrue(sent >= WINDOW);
        pair.runFor(500 * MS);
        pair.setFilter((from, type, datagram) -> from != pair.server());
        pair.server().setStalled(false);
        pair.deliver(pair.server());
        pair.runFor(50 * MS);
        pair.setFilter((from, type, datagram) -> true);
        pair.runFor(2_000 * MS);
        assertEquals(sent, pair.server().received().size());
        assertTrue(pair.client().protocol().isDrained());
        assertTrue(counters(pair.client()).probesSent > 0);
    }

    @Test
    void shouldSegmentLargeMessages() {
        final EndpointPair pair = pair("delay=1ms:loss=5%:seed=11", 0);
        for (int i = 0; i < 20; i++) {
            while (pair.send(pair.client(), 64 << 10) != SendStatus.ACCEPTED) {
                pair.runFor(MS);
            }
        }
        pair.runFor(3_000 * MS);
        assertAllInOrder(pair, 20);
    }

    @Test
    void shouldPiggybackAcksOnResponses() {
        final EndpointPair pair = pair("delay=1ms", 0);
        pair.server().onMessage(() -> pair.send(pair.server(), 100));
        for (int i = 0; i < 100; i++) {
            final int due = i + 1;
            pair.send(pair.client(), 100);
            pair.runUntil(() -> pair.client().received().size() == due);
        }
        assertEquals(0, counters(pair.server()).acksSent);
        assertEquals(0, counters(pair.client()).acksSent);
    }

    @Test
    void shouldIgnoreAckOfUnsentSegment() {
        final EndpointPair pair = pair("delay=1ms", 0);
        pair.setFilter((from, type, datagram) -> type != SelectiveCodec.ACK);
        pair.send(pair.client(), 100);
        pair.runFor(MS / 2);
        final byte[] body = new byte[16];
        final UnsafeBuffer ack = new UnsafeBuffer(body);
        ack.putInt(SelectiveCodec.ACK_CREDIT_OFFSET, WINDOW);
        ack.putInt(SelectiveCodec.RANGES_OFFSET, 0);
        ack.putInt(SelectiveCodec.RANGES_OFFSET + 4, 1_000);
        final SelectiveProtocol protocol = (SelectiveProtocol) pair.client().protocol();
        assertEquals(false, pair.inject(pair.client(), SelectiveCodec.ACK, 0, body));
        assertEquals(false, protocol.isDrained());
    }

    @Test
    void shouldKeepClosedLoopP99BelowThreeRttsAtOnePercentLoss() {
        final EndpointPair pair = pair(SelectiveRepeat.withDefaults(), "delay=1ms:loss=1%:seed=99", 0);
        pair.server().onMessage(() -> pair.send(pair.server(), 100));
        final int rounds = 20_000;
        final long[] elapsedNs = new long[rounds];
        for (int i = 0; i < rounds; i++) {
            final int due = i + 1;
            final long sentNs = pair.nowNs();
            pair.send(pair.client(), 100);
            pair.runUntil(() -> pair.client().received().size() == due);
            elapsedNs[i] = pair.nowNs() - sentNs;
        }
        Arrays.sort(elapsedNs);
        final long p99Ns = elapsedNs[rounds * 99 / 100];
        assertTrue(p99Ns < 6 * MS, () -> "p99 " + p99Ns + " ns, p99.9 " + elapsedNs[rounds * 999 / 1_000] + " ns");
        assertEquals(2 * MS, elapsedNs[rounds / 2]);
    }

    @Test
    void shouldKeepAckRangesUnambiguousInLongLosslessFlow() {
        final UnsafeBuffer ack = new UnsafeBuffer(new byte[512]);
        final int[] ackBytes = {0};
        final ProtocolContext output = new ProtocolContext() {
            @Override
            public boolean send(
                    final byte type, final int flags, final DatagramBuffer memory, final int offset, final int length) {
                ackBytes[0] = length - DatagramHeaderCodec.HEADER_BYTES;
                ack.putBytes(0, memory.view(), offset + DatagramHeaderCodec.HEADER_BYTES, ackBytes[0]);
                return true;
            }

            @Override
            public boolean deliver(final DirectBuffer buffer, final int offset, final int length) {
                return true;
            }

            @Override
            public void fail(final CloseReason reason, final long nowNs) {
                throw new AssertionError(reason);
            }
        };
        final long first = SequenceNumbers.initial(0);
        final ProtocolSettings settings = new ProtocolSettings(1_000, 1_472, WINDOW, false, false, first, first, MS);
        final ReliabilityProtocol protocol =
                new SelectiveRepeat(OPTIONS).create(new ProtocolEnvironment(settings, output, new ArqCounters()));
        final byte[] body = new byte[SelectiveCodec.DATA_BYTES + 5];
        final UnsafeBuffer data = new UnsafeBuffer(body);
        data.putInt(SelectiveCodec.CREDIT_OFFSET, WINDOW);
        data.putInt(SelectiveCodec.DATA_BYTES, 1);
        long packet = first;
        for (int segment = 0; segment < 9; segment++) {
            data.putInt(SelectiveCodec.PACKET_NUMBER_OFFSET, (int) packet);
            data.putInt(SelectiveCodec.SEQUENCE_OFFSET, segment);
            final UnsafeBuffer datagram = EndpointPair.datagram(SelectiveCodec.DATA, 0, body);
            assertTrue(protocol.onDatagram(datagram, 0, datagram.capacity(), segment * MS));
            protocol.onTimer(segment * MS + OPTIONS.maxAckDelayNs());
            long above = packet + 1;
            for (int at = SelectiveCodec.RANGES_OFFSET; at < ackBytes[0]; at += SelectiveCodec.RANGE_BYTES) {
                final long high = SequenceNumbers.expand(ack.getInt(at + Integer.BYTES), packet + 1);
                final long low = SequenceNumbers.expand(ack.getInt(at), packet + 1);
                assertTrue(low <= high && high < above && low >= first, "range " + low + " to " + high);
                above = low;
            }
            assertEquals(
                    packet,
                    SequenceNumbers.expand(ack.getInt(SelectiveCodec.RANGES_OFFSET + Integer.BYTES), packet + 1));
            packet += 1 << 29;
        }
    }
}
