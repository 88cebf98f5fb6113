package io.fizeau.transports.layer;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.core.layer.TransformLayer;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Listener;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.SendStatus;
import io.fizeau.transports.keys.TestKeys;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Verifies that the AEAD layers reject, count and report on-path attacks over reliable and unreliable transports. */
@Timeout(60)
@Tag("ci")
final class AeadAttacksIT {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);
    private static final long PAUSE_NS = TimeUnit.MICROSECONDS.toNanos(200);
    private static final String TEXT = "nobody else has to know this";

    private final WireTap tap = new WireTap();
    private final Transports transports = Transports.of(
            Transports.installed().transports().values(),
            List.of(tap, new AesGcmLayer(), new ChaCha20Layer(), layer("crc32c")));
    private final List<String> errors = new CopyOnWriteArrayList<>();
    private final List<Node> nodes = new ArrayList<>();
    private final RecordingHandler serverHandler = new RecordingHandler();
    private final RecordingHandler clientHandler = new RecordingHandler();

    @AfterEach
    void close() {
        nodes.forEach(Node::close);
    }

    @ParameterizedTest
    @CsvSource({"tcp-nio, aes-gcm", "tcp-nio, chacha20", "tcp-blocking, aes-gcm", "udp, chacha20"})
    void shouldHidePlaintextFromEavesdropper(final String name, final String cipher) {
        final Connection connection = connect(name, cipher);
        send(connection, TEXT);
        pollUntil(() -> serverHandler.texts.contains(TEXT));

        assertThat(tap.captured())
                .anyMatch(seen -> seen.length > TEXT.length())
                .allSatisfy(seen -> assertThat(new String(seen, StandardCharsets.ISO_8859_1))
                        .doesNotContain("nobody", "know"));
    }

    @ParameterizedTest
    @CsvSource({"tcp-nio, aes-gcm", "tcp-blocking, chacha20"})
    void shouldCloseReliableConnectionOnTampering(final String name, final String cipher) {
        assertAttackClosesConnection(
                name, cipher, () -> AeadAttacksIT::flipBit, "authentication failed: tampered message or wrong key");
    }

    @ParameterizedTest
    @CsvSource({"tcp-nio, chacha20", "tcp-blocking, aes-gcm"})
    void shouldCloseReliableConnectionOnReplay(final String name, final String cipher) {
        assertAttackClosesConnection(name, cipher, this::replay, "the message was replayed");
    }

    private void assertAttackClosesConnection(
            final String name, final String cipher, final Supplier<UnaryOperator<byte[]>> attack, final String reason) {
        final Connection connection = connect(name, cipher);
        final RecordingHandler other = new RecordingHandler();
        final Connection unaffected = connectAnother(name, cipher, other);
        send(connection, TEXT);
        pollUntil(() -> serverHandler.texts.size() == 1);

        tap.tamper(attack.get());
        send(connection, "tampered with");
        pollUntil(() -> clientHandler.reason != null && serverHandler.reason != null);
        tap.tamper(UnaryOperator.identity());

        assertThat(serverHandler.reason).isEqualTo(CloseReason.PROTOCOL_ERROR);
        assertThat(clientHandler.reason).isIn(CloseReason.PEER_CLOSED, CloseReason.PEER_LOST);
        assertThat(listener().rejectedCount()).isEqualTo(1);
        assertThat(errors)
                .singleElement()
                .asString()
                .startsWith(cipher + ": connection from ")
                .endsWith(" closed: " + reason);
        send(unaffected, TEXT);
        pollUntil(() -> serverHandler.texts.size() == 2);
        assertThat(serverHandler.texts).containsOnly(TEXT);
        assertThat(other.reason).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"aes-gcm", "chacha20"})
    void shouldDropAndCountForgedDatagram(final String cipher) {
        final Connection connection = connect("udp", cipher);
        tap.tamper(AeadAttacksIT::flipBit);
        send(connection, "tampered with");
        send(connection, "tampered with");
        tap.tamper(UnaryOperator.identity());
        sendUntilReceived(connection);
        pollUntil(() -> listener().droppedCount() > 0);

        assertThat(serverHandler.texts).containsOnly(TEXT);
        assertThat(serverHandler.reason).isNull();
        assertThat(errors)
                .singleElement()
                .asString()
                .endsWith(
                        " dropped a message (further drops are not reported): authentication failed: tampered message or wrong key");
    }

    @ParameterizedTest
    @ValueSource(strings = {"aes-gcm", "chacha20"})
    void shouldDropAndCountReplayedDatagram(final String cipher) {
        final Connection connection = connect("udp", cipher);
        final int handshakeMessages = tap.captured().size();
        sendUntilReceived(connection);
        final int encryptedMessages = tap.captured().size() - handshakeMessages;
        tap.tamper(replay());
        pollUntil(() -> {
            send(connection, "replaced");
            return listener().droppedCount() > 0;
        });
        tap.tamper(UnaryOperator.identity());
        assertThat(serverHandler.texts.size()).as("none twice").isLessThanOrEqualTo(encryptedMessages);
        sendUntilReceived(connection);

        assertThat(serverHandler.texts).containsOnly(TEXT);
        assertThat(serverHandler.reason).isNull();
        assertThat(errors).isEmpty(); // networks may duplicate datagrams
    }

    @ParameterizedTest
    @CsvSource({"tcp-nio, aes-gcm", "tcp-blocking, aes-gcm", "tcp-nio, chacha20"})
    void shouldRefuseAPeerWithAnotherKey(final String name, final String cipher) {
        listenAs(name, cipher);
        connectWith(TestKeys.foreign(), name, cipher, clientHandler);
        pollUntil(() -> clientHandler.reason != null && listener().rejectedCount() > 0);

        assertThat(clientHandler.isOpened).isFalse();
        assertThat(serverHandler.isOpened).isFalse();
        assertThat(serverHandler.reason).isNull();
        assertThat(listener().rejectedCount()).isEqualTo(1);
        pollUntil(() -> errors.size() == 2);
        assertThat(errors)
                .anySatisfy(line -> assertThat(line)
                        .startsWith(cipher + ": connection from ")
                        .endsWith("use the same key directory on both sides"));
        assertThat(errors).anySatisfy(line -> assertThat(line).startsWith(cipher + ": connection to "));
    }

    @Test
    void shouldNotOpenADatagramConnectionToAPeerWithAnotherKey() {
        listenAs("udp", "chacha20?handshakeTimeout=400ms");
        connectWith(TestKeys.foreign(), "udp", "chacha20?handshakeTimeout=400ms", clientHandler);
        pollUntil(() -> clientHandler.reason != null && listener().rejectedCount() > 0);

        assertThat(clientHandler.reason).isIn(CloseReason.UNREACHABLE, CloseReason.PEER_CLOSED);
        assertThat(serverHandler.isOpened).isFalse();
        assertThat(listener().droppedCount()).isPositive();
        assertThat(errors).anySatisfy(line -> assertThat(line).contains("use the same key directory on both sides"));
        assertThat(errors).anySatisfy(line -> assertThat(line).endsWith("did not complete within 400 ms"));
    }

    @ParameterizedTest
    @CsvSource({"tcp-nio, aes-gcm", "tcp-blocking, chacha20"})
    void shouldRejectUnencryptedPeer(final String name, final String cipher) {
        listenAs(name, cipher);
        final ConfiguredTransport plain = transports.resolve(name + "?threading=internal+tap");
        final Connection attacker = open(plain).connect(listener().address(), clientHandler);
        pollUntil(() -> clientHandler.isOpened);
        send(attacker, TEXT);
        pollUntil(() -> clientHandler.reason != null);

        assertThat(listener().rejectedCount()).isEqualTo(1);
        assertThat(serverHandler.texts).isEmpty();
        assertThat(serverHandler.isOpened).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"tcp-nio, aes-gcm", "tcp-blocking, aes-gcm", "udp, chacha20"})
    void shouldRefuseAConnectionThatNeverFinishesItsHandshake(final String name, final String cipher) {
        listenAs(name, cipher + "?handshakeTimeout=1500ms");
        final RecordingHandler other = new RecordingHandler();
        final Connection unaffected = connectWith(TestKeys.directory(), name, cipher, other);
        pollUntil(() -> other.isOpened && serverHandler.isOpened);
        final ConfiguredTransport plain = transports.resolve(name + "?threading=internal+tap");
        open(plain).connect(listener().address(), clientHandler);
        pollUntil(() -> clientHandler.reason != null);

        assertThat(listener().rejectedCount()).isEqualTo(1);
        assertThat(errors).singleElement().asString().endsWith("did not complete within 1500 ms");
        serverHandler.texts.clear();
        sendUntilReceived(unaffected);
    }

    @ParameterizedTest
    @CsvSource({"tcp-nio, aes-gcm", "tcp-blocking, chacha20"})
    void shouldReportAbortedHandshakeButNotSilentPeer(final String name, final String cipher) {
        connect(name, cipher);
        final byte[] recordedHello = tap.captured().get(0);
        final Node attackerNode = open(transports.resolve(name + "?threading=internal+tap"));
        final RecordingHandler silent = new RecordingHandler();
        final Connection scanner = attackerNode.connect(listener().address(), silent);
        pollUntil(() -> silent.isOpened);
        scanner.close();
        final RecordingHandler leaving = new RecordingHandler();
        final Connection attacker = attackerNode.connect(listener().address(), leaving);
        pollUntil(() -> leaving.isOpened);
        assertThat(attacker.send(new UnsafeBuffer(recordedHello), 0, recordedHello.length))
                .isEqualTo(SendStatus.ACCEPTED);
        pollUntil(() -> !leaving.texts.isEmpty());
        attacker.close();
        pollUntil(() -> listener().rejectedCount() > 0);

        assertThat(listener().rejectedCount()).isEqualTo(1);
        pollUntil(() -> !errors.isEmpty());
        assertThat(errors)
                .singleElement()
                .asString()
                .startsWith(cipher + ": connection from ")
                .contains(" was closed by the peer during the handshake");
    }

    @Test
    void shouldReportMismatchedLayerOrder() {
        final String keys = "?keys=" + TestKeys.directory();
        final ConfiguredTransport encryptedOutside = transports.resolve("tcp-nio+crc32c+aes-gcm" + keys);
        final ConfiguredTransport encryptedInside = transports.resolve("tcp-nio+aes-gcm" + keys + "+crc32c");
        assertThat(encryptedOutside.guarantees()).isEqualTo(encryptedInside.guarantees());
        listen(encryptedOutside);
        open(encryptedInside).connect(listener().address(), clientHandler);
        pollUntil(() -> clientHandler.reason != null);

        assertThat(listener().rejectedCount()).isEqualTo(1);
        assertThat(errors).anySatisfy(line -> assertThat(line).startsWith("crc32c: connection from "));
    }

    @Test
    void shouldAddEncryptionGuarantees() {
        final ConfiguredTransport plain = transports.resolve("udp");
        final ConfiguredTransport encrypted = transports.resolve("udp+chacha20");

        assertThat(encrypted.guarantees().all()).containsAll(plain.guarantees().all());
        assertThat(encrypted.guarantees().has(Guarantee.ENCRYPTED)).isTrue();
        assertThat(encrypted.guarantees().has(Guarantee.AUTHENTICATED)).isTrue();
        assertThat(encrypted.guarantees().has(Guarantee.RELIABLE)).isFalse();
        assertThat(encrypted.guarantees().maxMessageBytes())
                .isEqualTo(plain.guarantees().maxMessageBytes() - AeadWireFormat.OVERHEAD_BYTES);
    }

    @Test
    void shouldBeUnavailableIfKeysCannotBeCreated() {
        final ConfiguredTransport transport = transports.resolve("tcp-nio+aes-gcm?keys=/dev/null/keys");

        assertThat(transport.availability().isAvailable()).isFalse();
        assertThat(transport.availability().reason()).contains("/dev/null/keys").contains("keys=DIR");
    }

    private Connection connect(final String name, final String cipher) {
        listenAs(name, cipher);
        final Connection connection = connectWith(TestKeys.directory(), name, cipher, clientHandler);
        pollUntil(() -> clientHandler.isOpened && serverHandler.isOpened);
        return connection;
    }

    private Connection connectAnother(final String name, final String cipher, final RecordingHandler handler) {
        final Connection connection = connectWith(TestKeys.directory(), name, cipher, handler);
        pollUntil(() -> handler.isOpened);
        return connection;
    }

    private void listenAs(final String name, final String cipher) {
        listen(transports.resolve(spec(name, cipher, TestKeys.directory())));
    }

    private void listen(final ConfiguredTransport transport) {
        serverHandler.listener = open(transport).listen(transport.loopbackAddress(), serverHandler);
    }

    private Connection connectWith(
            final Path keys, final String name, final String cipher, final RecordingHandler handler) {
        return open(transports.resolve(spec(name, cipher, keys)))
                .connect(listener().address(), handler);
    }

    private static String spec(final String name, final String cipher, final Path keys) {
        return name + "?threading=internal+tap+" + cipher + (cipher.contains("?") ? '&' : '?') + "keys=" + keys;
    }

    private Listener listener() {
        return Objects.requireNonNull(serverHandler.listener, "no listener");
    }

    private Node open(final ConfiguredTransport transport) {
        final Node node = transport.open(
                NodeContext.named("node" + nodes.size(), error -> errors.add(String.valueOf(error.getMessage()))));
        nodes.add(node);
        return node;
    }

    private static void send(final Connection connection, final String text) {
        final byte[] bytes = text.getBytes(StandardCharsets.US_ASCII);
        assertThat(connection.send(new UnsafeBuffer(bytes), 0, bytes.length)).isEqualTo(SendStatus.ACCEPTED);
    }

    private void sendUntilReceived(final Connection connection) {
        final int before = serverHandler.texts.size();
        pollUntil(() -> {
            send(connection, TEXT);
            return serverHandler.texts.size() > before;
        });
    }

    private void pollUntil(final BooleanSupplier condition) {
        final long startNs = System.nanoTime();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime() - startNs)
                    .as("timed out; errors: %s", errors)
                    .isLessThan(TIMEOUT_NS);
            nodes.forEach(node -> node.poll(10));
            LockSupport.parkNanos(PAUSE_NS);
        }
    }

    private static byte[] flipBit(final byte[] encrypted) {
        encrypted[encrypted.length / 2] ^= 16;
        return encrypted;
    }

    /** Returns an attack that replaces each following message with the last one sent. */
    private UnaryOperator<byte[]> replay() {
        final byte[] recorded = tap.captured().get(tap.captured().size() - 1);
        return any -> recorded;
    }

    private static TransformLayer layer(final String name) {
        return (TransformLayer)
                Objects.requireNonNull(Transports.installed().layers().get(name), name);
    }

    /** Records the events of one side. */
    private static final class RecordingHandler implements ConnectionHandler {
        private final List<String> texts = new CopyOnWriteArrayList<>();
        private volatile @Nullable Listener listener;
        private volatile boolean isOpened;
        private volatile @Nullable CloseReason reason;

        @Override
        public void onOpen(final Connection opened) {
            isOpened = true;
        }

        @Override
        public Delivery onMessage(
                final Connection from, final DirectBuffer buffer, final int offset, final int length) {
            texts.add(buffer.getStringWithoutLengthAscii(offset, length));
            return Delivery.CONSUMED;
        }

        @Override
        public void onClosed(final Connection closed, final CloseReason closeReason) {
            reason = closeReason;
        }
    }
}
