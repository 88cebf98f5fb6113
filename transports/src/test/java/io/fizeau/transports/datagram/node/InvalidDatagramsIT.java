package io.fizeau.transports.datagram.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.core.address.HostPort;
import io.fizeau.core.random.SplitMix64;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.transports.datagram.session.DatagramBuffer;
import io.fizeau.transports.datagram.session.DatagramHeaderCodec;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Verifies that invalid, forged and replayed datagrams are counted and do not affect an open connection. */
@Timeout(60)
@Tag("ci")
class InvalidDatagramsIT {
    private static final int PROTOCOL_OFFSET = 1;
    private static final byte UNKNOWN_PROTOCOL = 99;

    @ParameterizedTest
    @ValueSource(strings = {"udp", "arq-selective"})
    void shouldCountTruncatedForeignAndCorruptDatagrams(final String spec) throws IOException {
        try (EchoPair pair = new EchoPair(spec).awaitOpen();
                DatagramSocket unknownPeer = new DatagramSocket()) {
            pair.roundTrip();
            final byte[] valid =
                    pair.relay().fromClient().get(pair.relay().fromClient().size() - 1);
            for (int length = 0; length < DatagramHeaderCodec.HEADER_BYTES; length++) {
                send(unknownPeer, pair, Arrays.copyOf(valid, length));
                if (length > 0) { // a channel cannot send an empty datagram
                    pair.relay().toServer(Arrays.copyOf(valid, length));
                }
            }
            pair.pumpUntil(
                    "truncated datagrams",
                    () -> pair.serverCounter("truncated") == 2 * DatagramHeaderCodec.HEADER_BYTES - 1);
            pair.roundTrip();
            final byte[] otherProtocol = valid.clone();
            otherProtocol[PROTOCOL_OFFSET] = UNKNOWN_PROTOCOL;
            final byte[] text = "GET / HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
            send(unknownPeer, pair, text);
            pair.relay().toServer(otherProtocol);
            pair.pumpUntil("foreign datagrams", () -> pair.serverCounter("foreign") == 2);
            pair.roundTrip();
            int altered = 0;
            for (int bit = 2 * Byte.SIZE; bit < valid.length * Byte.SIZE; bit++) {
                final byte[] bad = valid.clone();
                bad[bit / Byte.SIZE] ^= (byte) (1 << bit % Byte.SIZE);
                pair.relay().toServer(bad);
                altered++;
                pair.pump();
            }
            final long expected = altered;
            pair.pumpUntil("corrupt datagrams", () -> pair.serverCounter("corrupt") == expected);
            pair.roundTrip();
            assertThat(pair.serverReceived()).containsExactly(1, 2, 3, 4);
            assertThat(pair.listener().rejectedCount()).isZero();
            assertThat(pair.listener().acceptedCount()).isEqualTo(1);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"udp", "arq-selective"})
    void shouldCountInvalidDatagramsAtClient(final String spec) throws IOException {
        try (EchoPair pair = new EchoPair(spec).awaitOpen()) {
            pair.roundTrip();
            final byte[] valid =
                    pair.relay().fromServer().get(pair.relay().fromServer().size() - 1);
            final byte[] bad = valid.clone();
            bad[valid.length - 1] ^= 1;
            final byte[] foreign = valid.clone();
            foreign[PROTOCOL_OFFSET] = UNKNOWN_PROTOCOL;
            for (final byte[] datagram :
                    List.of(Arrays.copyOf(valid, 5), bad, foreign, withHeader(valid, (byte) 77, 1))) {
                pair.relay().toClient(datagram);
            }
            pair.pumpUntil("all datagrams", () -> pair.clientCounter("unknown") == 1);
            assertThat(pair.clientCounter("truncated")).isEqualTo(1);
            assertThat(pair.clientCounter("corrupt")).isEqualTo(1);
            assertThat(pair.clientCounter("foreign")).isEqualTo(1);
            pair.relay().toClient(withHeader(valid, (byte) 77, 0));
            pair.pumpUntil("the malformed datagram", () -> pair.clientCounter("malformed") == 1);
            pair.roundTrip();
            assertThat(pair.clientCloseReason()).isNull();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"udp", "arq-selective"})
    void shouldDropDatagramsFromWrongAddress(final String spec) throws IOException {
        try (EchoPair pair = new EchoPair(spec).awaitOpen();
                DatagramSocket unknownPeer = new DatagramSocket()) {
            pair.roundTrip();
            final List<byte[]> all = List.copyOf(pair.relay().fromClient());
            for (final byte[] datagram : all) {
                send(unknownPeer, pair, datagram);
            }
            send(unknownPeer, pair, withHeader(all.get(0), DatagramHeaderCodec.CLOSE, 0));
            send(unknownPeer, pair, withHeader(all.get(0), DatagramHeaderCodec.RESET, 0));
            pair.pumpUntil("all datagrams", () -> pair.serverCounter("wrongAddress") == all.size() + 2);
            pair.roundTrip();
            assertThat(pair.serverReceived()).containsExactly(1, 2);
            assertThat(pair.serverCloseReasons()).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"udp", "arq-selective"})
    void shouldResetUnknownConnectionWithoutAmplification(final String spec) throws IOException {
        try (EchoPair pair = new EchoPair(spec).awaitOpen();
                DatagramSocket unknownPeer = new DatagramSocket()) {
            pair.roundTrip();
            final byte[] valid =
                    pair.relay().fromClient().get(pair.relay().fromClient().size() - 1);
            send(unknownPeer, pair, withHeader(valid, DatagramHeaderCodec.MIN_PROTOCOL_TYPE, 1));
            pair.pumpUntil("the unknown datagram", () -> pair.serverCounter("unknown") == 1);
            final DatagramPacket response = new DatagramPacket(new byte[256], 256);
            unknownPeer.setSoTimeout(10_000);
            unknownPeer.receive(response);
            assertThat(response.getLength()).isEqualTo(DatagramHeaderCodec.HEADER_BYTES);
            assertThat(response.getData()[2]).isEqualTo(DatagramHeaderCodec.RESET);
            pair.roundTrip();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"udp", "arq-selective"})
    void shouldRejectCookieOfAnotherConnection(final String spec) throws IOException {
        try (EchoPair pair = new EchoPair(spec).awaitOpen();
                DatagramSocket unknownPeer = new DatagramSocket()) {
            pair.roundTrip();
            // The client's second datagram was an OPEN with its cookie. Replay it with a new connection ID.
            send(unknownPeer, pair, withHeader(pair.relay().fromClient().get(1), DatagramHeaderCodec.OPEN, 1));
            pair.pumpUntil("the forged cookie", () -> pair.serverCounter("forged") == 1);
            pair.roundTrip();
            assertThat(pair.listener().acceptedCount()).isEqualTo(1);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"udp", "arq-selective"})
    void shouldNotReopenClosedConnectionOnReplay(final String spec) throws IOException {
        try (EchoPair pair = new EchoPair(spec).awaitOpen()) {
            pair.roundTrip();
            final List<byte[]> all = List.copyOf(pair.relay().fromClient());
            pair.connection().close();
            pair.pumpUntil(
                    "the server-side close", () -> !pair.serverCloseReasons().isEmpty());
            final long before = pair.serverCounter("unknown");
            for (final byte[] datagram : all.subList(1, all.size())) {
                pair.relay().toServer(datagram);
            }
            pair.pumpUntil("all datagrams", () -> pair.serverCounter("unknown") >= before + all.size() - 1);
            assertThat(pair.listener().acceptedCount()).isEqualTo(1);
            assertThat(pair.serverReceived()).containsExactly(1);
            assertThat(pair.serverCloseReasons()).containsExactly(CloseReason.PEER_CLOSED);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = "arq-selective")
    void shouldNotDeliverReplayedMessagesTwice(final String spec) throws IOException {
        try (EchoPair pair = new EchoPair(spec).awaitOpen()) {
            for (int i = 0; i < 5; i++) {
                pair.roundTrip();
            }
            for (final byte[] datagram : List.copyOf(pair.relay().fromClient())) {
                pair.relay().toServer(datagram);
            }
            pair.roundTrip();
            assertThat(pair.serverReceived()).containsExactly(1, 2, 3, 4, 5, 6);
            assertThat(pair.listener().acceptedCount()).isEqualTo(1);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"udp", "arq-selective"})
    void shouldSurviveRandomDatagrams(final String spec) throws IOException {
        final long seed = System.nanoTime();
        final Random random = new Random(SplitMix64.mix(seed));
        try (EchoPair pair = new EchoPair(spec).awaitOpen()) {
            pair.roundTrip();
            final byte[] valid =
                    pair.relay().fromClient().get(pair.relay().fromClient().size() - 1);
            long sent = 0;
            for (int i = 0; i < 2_000; i++) {
                final byte[] noise = new byte[DatagramHeaderCodec.HEADER_BYTES + random.nextInt(100)];
                random.nextBytes(noise);
                System.arraycopy(valid, 0, noise, 0, random.nextInt(DatagramHeaderCodec.HEADER_BYTES));
                pair.relay().toServer(noise);
                pair.relay().toClient(noise);
                sent++;
                pair.pump();
            }
            final long expected = sent;
            pair.pumpUntil(
                    "all datagrams, seed " + seed,
                    () -> pair.serverCounter("foreign") + pair.serverCounter("corrupt") == expected);
            pair.roundTrip();
            assertThat(pair.serverReceived()).as("seed " + seed).containsExactly(1, 2);
        }
    }

    /** Returns a copy with the given type, a shifted connection ID and a valid checksum. */
    private static byte[] withHeader(final byte[] datagram, final byte type, final long connectionIdDelta) {
        final DatagramBuffer memory = DatagramBuffer.onHeap(datagram.length);
        memory.view().putBytes(0, datagram);
        final long connectionId = DatagramHeaderCodec.connectionId(memory.view(), 0) + connectionIdDelta;
        new DatagramHeaderCodec()
                .writeHeader(memory, 0, datagram.length, datagram[PROTOCOL_OFFSET], type, 0, connectionId);
        final byte[] changed = new byte[datagram.length];
        memory.view().getBytes(0, changed);
        return changed;
    }

    private static void send(final DatagramSocket from, final EchoPair pair, final byte[] datagram) throws IOException {
        from.send(new DatagramPacket(
                datagram, datagram.length, ((HostPort) pair.listener().address()).resolve()));
    }
}
