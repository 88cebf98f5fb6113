package io.fizeau.bench.coordinator.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.coordinator.runner.BundledPlugins;
import io.fizeau.bench.coordinator.runner.Plugin;
import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.address.LocalPath;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.SendStatus;
import io.fizeau.results.cli.ExitStatus;
import io.fizeau.transports.framing.Framing;
import java.io.IOException;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.Deflater;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how a server survives, or fails under, memory exhaustion and a suspension of its process. */
@Tag("ci")
class ServeSurvivalIT {
    private static final Pattern ADDRESS = Pattern.compile("Serving \\S+ at (.+?)(?: on CPU \\d+)?, stop with");
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final long RESPONSE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long PAUSE_NS = TimeUnit.SECONDS.toNanos(6);
    private static final int MESSAGE_BYTES = 1 << 20;
    private static final int GREEDY_PEERS = 200;
    private static final int IDLE_PEERS = 2_500;
    private static final int BOMB_PEERS = 400;
    private static final int BOMB_BYTES = 1_000_000;
    private static final String REJECTED = "exceeds what remains of the memory budget";
    private static final List<String> SUSPENDED_SPECS =
            List.of("aeron-udp", "aeron-udp?threading=internal", "aeron-ipc", "arq-selective", "tcp-nio", "http1");
    /** The exit status after SIGTERM. */
    private static final int SIGTERM_STATUS = 143;

    @TempDir
    Path home;

    /** The incomplete messages total three times the heap size. */
    @ParameterizedTest
    @ValueSource(strings = {"tcp-blocking", "tcp-nio", "uds?wait=block"})
    void shouldServeOthersWhileUnfinishedMessagesWouldFillItsMemory(String spec)
            throws IOException, InterruptedException {
        assertSurvives("-Xmx64m", spec, GREEDY_PEERS, incompleteMessage(), true);
    }

    /** Each peer sends a decompression bomb: with Zstandard, 58 bytes that expand to 1 MB. */
    @ParameterizedTest
    @ValueSource(strings = {"zstd", "deflate"})
    void shouldServeOthersWhileSmallMessagesWouldFillItsMemory(String layer) throws IOException, InterruptedException {
        byte[] body = layer.equals("zstd") ? zstdBomb() : deflateBomb();
        int length = 1 + Integer.BYTES + body.length;
        ByteBuffer bytes = ByteBuffer.allocate(Framing.PREFACE_BYTES + Framing.HEADER_BYTES + length)
                .order(ByteOrder.LITTLE_ENDIAN)
                .put(Framing.preface(MESSAGE_BYTES))
                .putInt(length)
                .put((byte) 1)
                .putInt(BOMB_BYTES)
                .put(body);
        assertSurvives("-Xmx256m", "tcp-nio+" + layer, BOMB_PEERS, bytes, true);
    }

    @ParameterizedTest
    @ValueSource(strings = {"tcp-blocking", "tcp-nio+deflate"})
    void shouldRejectIdlePeersThatWouldFillItsMemory(String spec) throws IOException, InterruptedException {
        assertSurvives("-Xmx32m", spec, IDLE_PEERS, ByteBuffer.wrap(Framing.preface(MESSAGE_BYTES)), false);
    }

    private void assertSurvives(String flag, String spec, int peerCount, ByteBuffer bytes, boolean admitsOthers)
            throws IOException, InterruptedException {
        List<SocketChannel> peers = new ArrayList<>();
        try (FizeauProcess serve = serve(flag, spec)) {
            Address address = address(serve);
            for (int i = 0; i < peerCount; i++) {
                SocketChannel peer = SocketChannel.open(socketAddress(address));
                peers.add(peer);
                write(peer, bytes.rewind());
            }
            serve.whileRunning().until(() -> serve.err().contains(REJECTED));
            if (!admitsOthers) {
                CloseHelper.closeAll(peers);
            }
            assertResponds(spec, address, serve);

            serve.signal("TERM");

            assertThat(serve.exitStatus()).isEqualTo(SIGTERM_STATUS);
        } finally {
            CloseHelper.closeAll(peers);
        }
    }

    /** Returns a frame of eight RLE blocks (RFC 8878). */
    private static byte[] zstdBomb() {
        ByteBuffer frame = ByteBuffer.allocate(41)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(0xFD2FB528)
                .put((byte) 0xA0)
                .putInt(BOMB_BYTES);
        for (int i = 0; i < 8; i++) {
            frame.putInt(((BOMB_BYTES / 8) << 3) | 2 | (i == 7 ? 1 : 0));
        }
        return frame.array();
    }

    private static byte[] deflateBomb() {
        Deflater deflater = new Deflater(Deflater.BEST_COMPRESSION, true);
        deflater.setInput(new byte[BOMB_BYTES]);
        deflater.finish();
        byte[] compressed = new byte[BOMB_BYTES];
        int length = deflater.deflate(compressed);
        deflater.end();
        return Arrays.copyOf(compressed, length);
    }

    @Test
    void shouldExitWithErrorWhenHeapIsFull() throws IOException, InterruptedException {
        Path trigger = home.resolve("leak");
        try (FizeauProcess serve = FizeauProcess.start(
                home,
                command -> {
                    command.set(command.indexOf(FizeauCommand.class.getName()), LeakingServer.class.getName());
                    command.add(1, "-Xmx16m");
                    return new ProcessBuilder(command);
                },
                trigger.toString())) {
            serve.whileRunning().until(() -> serve.out().contains("Client:"));
            Files.createFile(trigger);

            assertThat(serve.exitStatus()).isEqualTo(ExitStatus.FAILED);
            assertThat(serve.err()).contains("-Xmx");
        }
    }

    /** A server that fills its heap outside the budget, as a plug-in might, once the given file exists. */
    static final class LeakingServer {
        private static final Queue<byte[]> LEAKED = new ConcurrentLinkedQueue<>();

        private LeakingServer() {}

        public static void main(String[] arguments) {
            new Thread(() -> {
                        while (!Files.exists(Path.of(arguments[0]))) {
                            LockSupport.parkNanos(1_000_000);
                        }
                        while (LEAKED.add(new byte[1_024])) {
                            Thread.onSpinWait();
                        }
                    })
                    .start();
            FizeauCommand.main(new String[] {"serve", "--transport", "tcp-blocking"});
        }
    }

    /** Simulates a system suspend. All servers are stopped together to save time. */
    @Test
    void shouldServeAgainAfterAPause() throws IOException, InterruptedException {
        Files.createSymbolicLink(
                home.resolve("transports"), Path.of("../transports").toAbsolutePath()); // the bundled plug-ins
        Map<String, FizeauProcess> servers = new LinkedHashMap<>();
        try {
            for (String spec : SUSPENDED_SPECS) {
                FizeauProcess serve = serve("-Xmx256m", spec);
                servers.put(spec, serve);
                assertResponds(spec, address(serve), serve);
            }
            for (FizeauProcess serve : servers.values()) {
                serve.signal("STOP");
            }
            LockSupport.parkNanos(PAUSE_NS);
            for (Map.Entry<String, FizeauProcess> paused : servers.entrySet()) {
                FizeauProcess serve = paused.getValue();
                serve.signal("CONT");

                assertResponds(paused.getKey(), address(serve), serve);
                serve.signal("TERM");
                assertThat(serve.exitStatus()).isEqualTo(SIGTERM_STATUS);
            }
        } finally {
            servers.values().forEach(FizeauProcess::close);
        }
    }

    private FizeauProcess serve(String flag, String spec) throws IOException {
        FizeauProcess serve = FizeauProcess.start(home, List.of(flag), "serve", "--transport", spec);
        serve.whileRunning().until(() -> serve.out().contains("Client:"));
        return serve;
    }

    /** Retries, because a client may connect while the server is still recovering. */
    private void assertResponds(String spec, Address address, FizeauProcess serve) {
        long startNs = System.nanoTime();
        boolean hasResponse = false;
        while (!hasResponse && System.nanoTime() - startNs < TIMEOUT.toNanos()) {
            hasResponse = hasResponse(spec, address);
        }
        assertThat(hasResponse).as("responded; server stderr: %s", serve.err()).isTrue();
    }

    private boolean hasResponse(String spec, Address address) {
        AtomicInteger responses = new AtomicInteger();
        UnsafeBuffer message = new UnsafeBuffer(new byte[32]);
        boolean isSent = false;
        Transports registry = Plugin.load(BundledPlugins.requiredBy(home, List.of(spec), List.of()));
        try (Node node = registry.resolve(spec).open(NodeContext.named("client", error -> {}))) {
            Connection connection = node.connect(address, (from, buffer, offset, length) -> {
                responses.incrementAndGet();
                return Delivery.CONSUMED;
            });
            long startNs = System.nanoTime();
            while (responses.get() == 0
                    && connection.state() != ConnectionState.CLOSED
                    && System.nanoTime() - startNs < RESPONSE_TIMEOUT_NS) {
                node.poll(1);
                connection.poll(1);
                if (!isSent) {
                    isSent = connection.send(message, 0, message.capacity()) == SendStatus.ACCEPTED;
                    connection.flush();
                }
            }
        }
        return responses.get() > 0;
    }

    private static ByteBuffer incompleteMessage() {
        return ByteBuffer.allocate(Framing.PREFACE_BYTES + Framing.HEADER_BYTES + MESSAGE_BYTES - 1)
                .order(ByteOrder.LITTLE_ENDIAN)
                .put(Framing.preface(MESSAGE_BYTES))
                .putInt(MESSAGE_BYTES);
    }

    /** Writes bytes, tolerating that the server closes the connection. */
    private static void write(SocketChannel peer, ByteBuffer bytes) {
        try {
            while (bytes.hasRemaining()) {
                peer.write(bytes);
            }
        } catch (IOException e) {
            assertThat(peer.isConnected()).isTrue();
        }
    }

    private static SocketAddress socketAddress(Address address) {
        return address instanceof LocalPath local
                ? UnixDomainSocketAddress.of(local.path())
                : ((HostPort) address).resolve();
    }

    static Address address(FizeauProcess serve) {
        Matcher matcher = ADDRESS.matcher(serve.out());
        assertThat(matcher.find()).isTrue();
        return Address.parse(matcher.group(1));
    }
}
