package io.fizeau.transports.link.namespace;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RetransmissionCounterTest {
    private static final int ACK = 0x10;
    private static final int FIN_ACK = 0x11;
    private static final int SYN_ACK = 0x12;

    private final RetransmissionCounter counter = new RetransmissionCounter();

    @ParameterizedTest
    @ValueSource(ints = {1, -100, Integer.MAX_VALUE - 99})
    void shouldCountRepeatedDataAcrossAWrapOfTheSequenceNumber(int first) {
        for (int offset : new int[] {0, 100, 100, 200, 0, 300}) {
            send(1, ACK, first + offset, 100);
        }

        assertThat(counter.count()).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(ints = {ACK, FIN_ACK, SYN_ACK})
    void shouldIgnoreSegmentsWithoutData(int flags) {
        send(1, flags, 500, 0);
        send(1, flags, 500, 0);

        assertThat(counter.count()).isZero();
    }

    @Test
    void shouldStartAgainIfAPortIsReused() {
        send(1, ACK, 500, 100);
        send(1, SYN_ACK, 7, 0);
        send(1, ACK, 8, 100);

        assertThat(counter.count()).isZero();
    }

    @Test
    void shouldKeepCountingAfterManyConnections() {
        for (int port = 1; port <= 3000; port++) {
            send(port, ACK, 500, 100);
            send(port, ACK, 500, 100);
        }

        assertThat(counter.count()).isEqualTo(3000);
    }

    /** Fills in the fields of RFC 791 and RFC 9293 that the counter reads. */
    private void send(int port, int flags, int sequence, int payloadBytes) {
        ByteBuffer packet = ByteBuffer.allocate(40 + payloadBytes)
                .put(0, (byte) 0x45)
                .put(9, (byte) 6)
                .putShort(22, (short) port)
                .putInt(24, sequence)
                .put(32, (byte) 0x50)
                .put(33, (byte) flags);
        counter.onPacket(new UnsafeBuffer(packet), packet.capacity());
    }
}
