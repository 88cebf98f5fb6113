package io.fizeau.plugins;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.core.address.HostPort;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.transports.tls.engine.TlsContexts;
import java.io.ByteArrayInputStream;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import javax.net.ssl.SSLEngine;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads the group of the key exchange from the wire. 23 is secp256r1, 24 secp384r1, 29 X25519, and 4588 X25519MLKEM768. */
@Timeout(60)
@Tag("ci")
@SuppressWarnings("try") // a connection acts by being open
class NamedGroupIT {
    @TempDir
    static Path directory;

    @ParameterizedTest
    @CsvSource({
        "tls-nio?provider=jdk,29",
        "tls-nio?provider=conscrypt,29",
        "tls-nio?provider=conscrypt&resume=true&namedGroup=secp384r1,24",
        "tls-blocking?provider=jdk,29",
        "tls-blocking?provider=conscrypt,29",
        "tls-blocking?provider=conscrypt&namedGroup=secp256r1,23",
        "netty?tls=true,29",
        "netty?tls=true&provider=conscrypt,29",
        "http1?tls=true,29",
        "http2?tls=true&provider=conscrypt,29",
        "grpc?tls=true,29",
        "grpc?tls=true&provider=conscrypt,29",
        "grpc?tls=true&provider=conscrypt&namedGroup=secp256r1,23"
    })
    void shouldOfferOneGroupOverTcp(final String spec, final int group) throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThat(helloOf(spec, server.getLocalSocketAddress(), () -> {
                        try (Socket socket = server.accept()) {
                            return TlsHello.read(socket.getInputStream());
                        }
                    }))
                    .isEqualTo(new TlsHello(List.of(group), List.of(group)));
        }
    }

    @ParameterizedTest
    @CsvSource({"quic?streams=1,29", "quic?namedGroup=secp256r1,23", "quic?namedGroup=x25519mlkem768,4588"})
    void shouldOfferOneGroupOverQuic(final String spec, final int group) throws Exception {
        try (DatagramSocket server = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            assertThat(helloOf(spec, server.getLocalSocketAddress(), () -> TlsHello.receive(server)))
                    .isEqualTo(new TlsHello(List.of(group), List.of(group)));
        }
    }

    @ParameterizedTest
    @CsvSource({"jdk,conscrypt", "conscrypt,jdk", "jdk,jdk", "conscrypt,conscrypt"})
    void shouldSelectX25519WithEveryProvider(final String clientProvider, final String serverProvider)
            throws Exception {
        final SSLEngine server = engine(serverProvider, true);
        final ByteBuffer wire = ByteBuffer.allocate(64 << 10);
        final ByteBuffer plain = ByteBuffer.allocate(64 << 10);
        engine(clientProvider, false).wrap(ByteBuffer.allocate(0), wire);
        server.unwrap(wire.flip(), plain);
        for (Runnable task = server.getDelegatedTask(); task != null; task = server.getDelegatedTask()) {
            task.run();
        }
        server.wrap(ByteBuffer.allocate(0), wire.clear());

        assertThat(TlsHello.read(new ByteArrayInputStream(wire.array())).keyShares())
                .containsExactly(29);
    }

    private static SSLEngine engine(final String provider, final boolean isServer) {
        return TlsContexts.of(resolve("tls-nio?provider=" + provider).settings())
                .newEngine(isServer);
    }

    private static TlsHello helloOf(final String spec, final SocketAddress server, final Callable<TlsHello> reader)
            throws Exception {
        final FutureTask<TlsHello> hello = new FutureTask<>(reader);
        new Thread(hello).start();
        try (Node node = resolve(spec).open(NodeContext.named("client", error -> {}));
                Connection unused = node.connect(
                        HostPort.of((InetSocketAddress) server),
                        (source, buffer, offset, length) -> Delivery.CONSUMED)) {
            while (!hello.isDone() && !Thread.currentThread().isInterrupted()) {
                node.poll(1);
                LockSupport.parkNanos(100_000);
            }
        }
        return hello.get();
    }

    private static ConfiguredTransport resolve(final String spec) {
        return Transports.installed().resolve(spec + "&keys=" + directory.resolve("keys"));
    }
}
