package io.fizeau.transports.udp;

import static org.assertj.core.api.Assertions.assertThat;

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
import io.fizeau.transports.udp.UdpTransport.UnreliableProtocolFactory;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class UnreliableProtocolTest {
    private static final int MAX_MESSAGE = 16;
    private static final int QUEUE_CAPACITY = 3;

    private final ArqCounters counters = new ArqCounters();
    private final FakeEndpoint endpoint = new FakeEndpoint();
    private final ReliabilityProtocol plain = UnreliableProtocolFactory.withDefaults()
            .create(new ProtocolEnvironment(
                    new ProtocolSettings(
                            MAX_MESSAGE,
                            MAX_MESSAGE + DatagramHeaderCodec.HEADER_BYTES,
                            QUEUE_CAPACITY,
                            false,
                            false,
                            1,
                            1,
                            1),
                    endpoint,
                    counters));

    @Test
    void shouldSendAMessageAsTheBodyOfOneDatagram() {
        assertThat(offer("hello")).isEqualTo(SendStatus.ACCEPTED);
        assertThat(offer("")).isEqualTo(SendStatus.ACCEPTED);
        assertThat(endpoint.sent).containsExactly("hello", "");
        assertThat(counters.sent).isEqualTo(2);
        assertThat(plain.deadlineNs()).isEqualTo(ReliabilityProtocol.NEVER);
    }

    @Test
    void shouldReportBackPressureWhileSocketIsBlocked() {
        endpoint.isBlocked = true;
        assertThat(offer("later")).isEqualTo(SendStatus.BACK_PRESSURED);
        assertThat(counters.sent).isZero();
        endpoint.isBlocked = false;
        assertThat(offer("later")).isEqualTo(SendStatus.ACCEPTED);
        assertThat(endpoint.sent).containsExactly("later");
    }

    @Test
    void shouldRedeliverInOrder() {
        endpoint.rejectsDelivery = true;
        receive("a");
        receive("bb");
        assertThat(plain.hasUndelivered()).isTrue();
        assertThat(endpoint.rejectedDeliveries)
                .as("nothing overtakes what was refused")
                .isEqualTo(1);
        plain.deliver(0);
        assertThat(endpoint.rejectedDeliveries).isEqualTo(2);
        endpoint.rejectsDelivery = false;
        plain.deliver(0);
        receive("ccc");
        assertThat(endpoint.delivered).containsExactly("a", "bb", "ccc");
        assertThat(plain.hasUndelivered()).isFalse();
    }

    @Test
    void shouldDropAndCountMessagesBeyondQueueCapacity() {
        endpoint.rejectsDelivery = true;
        for (int round = 0; round < 2; round++) {
            for (int i = 0; i < QUEUE_CAPACITY + 2; i++) {
                receive(round + "-" + i);
            }
            endpoint.rejectsDelivery = false;
            plain.deliver(0);
            endpoint.rejectsDelivery = true;
        }
        assertThat(endpoint.delivered).containsExactly("0-0", "0-1", "0-2", "1-0", "1-1", "1-2");
        assertThat(counters.received).isEqualTo(2 * QUEUE_CAPACITY);
        assertThat(counters.outOfWindow).isEqualTo(4);
    }

    @Test
    void shouldRejectInvalidDatagrams() {
        assertThat(receive(UnreliableProtocolFactory.DATA, 0, new byte[MAX_MESSAGE + 1]))
                .isFalse();
        assertThat(receive(UnreliableProtocolFactory.DATA, 1, new byte[1])).isFalse();
        assertThat(receive(UnreliableProtocolFactory.DATA + 1, 0, new byte[1])).isFalse();
        assertThat(endpoint.delivered).isEmpty();
        assertThat(receive(UnreliableProtocolFactory.DATA, 0, new byte[MAX_MESSAGE]))
                .isTrue();
        assertThat(endpoint.delivered).hasSize(1);
    }

    private SendStatus offer(final String text) {
        final byte[] bytes = text.getBytes(StandardCharsets.US_ASCII);
        return plain.offer(new UnsafeBuffer(bytes), 0, bytes.length, 0);
    }

    private void receive(final String text) {
        assertThat(receive(UnreliableProtocolFactory.DATA, 0, text.getBytes(StandardCharsets.US_ASCII)))
                .isTrue();
    }

    /** Passes a datagram to the protocol at an unaligned offset. */
    private boolean receive(final int type, final int flags, final byte[] body) {
        final UnsafeBuffer datagram = EndpointPair.datagram(type, flags, body);
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[3 + datagram.capacity()]);
        buffer.putBytes(3, datagram, 0, datagram.capacity());
        return plain.onDatagram(buffer, 3, datagram.capacity(), 0);
    }

    /** A fake socket and handler, each of which can apply back pressure. */
    private static final class FakeEndpoint implements ProtocolContext {
        private final List<String> sent = new ArrayList<>();
        private final List<String> delivered = new ArrayList<>();
        private boolean isBlocked;
        private boolean rejectsDelivery;
        private int rejectedDeliveries;

        @Override
        public boolean send(
                final byte type, final int flags, final DatagramBuffer memory, final int offset, final int length) {
            assertThat(type).isEqualTo(UnreliableProtocolFactory.DATA);
            assertThat(flags).isZero();
            if (!isBlocked) {
                sent.add(memory.view()
                        .getStringWithoutLengthAscii(
                                offset + DatagramHeaderCodec.HEADER_BYTES, length - DatagramHeaderCodec.HEADER_BYTES));
            }
            return !isBlocked;
        }

        @Override
        public boolean deliver(final DirectBuffer buffer, final int offset, final int length) {
            if (rejectsDelivery) {
                rejectedDeliveries++;
                return false;
            }
            return delivered.add(buffer.getStringWithoutLengthAscii(offset, length));
        }

        @Override
        public void fail(final CloseReason reason, final long nowNs) {
            throw new AssertionError(reason);
        }
    }
}
