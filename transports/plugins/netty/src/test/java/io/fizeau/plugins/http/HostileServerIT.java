package io.fizeau.plugins.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.core.address.HostPort;
import io.fizeau.core.transport.CloseReason;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Verifies that a client closes the connection and reports an error when the server sends invalid responses. */
@Timeout(60)
@Tag("ci")
class HostileServerIT {
    static Stream<Arguments> responses() {
        return Stream.of(
                Arguments.of("status 404", "HTTP/1.1 404 Not Found\r\nContent-Length: 0\r\n\r\n"),
                Arguments.of("status 302", "HTTP/1.1 302 Found\r\nLocation: /\r\nContent-Length: 0\r\n\r\n"),
                Arguments.of("status 201", "HTTP/1.1 201 Created\r\nContent-Length: 3\r\n\r\nabc"),
                Arguments.of("status 500", "HTTP/1.1 500 Broken\r\nContent-Length: 0\r\n\r\n"),
                Arguments.of("malformed", "HTTP/1.1 200 OK\r\nContent-Length: x\r\n\r\n"),
                Arguments.of(
                        "maxMessage=", "HTTP/1.1 200 OK\r\nContent-Length: 90000000\r\n\r\n" + "\0".repeat(4 << 20)));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("responses")
    void shouldCloseOnInvalidResponse(final String reason, final String response) throws IOException {
        try (ServerSocket listener = listen();
                HttpEchoClient client = new HttpEchoClient("http1?tls=false", address(listener))) {
            final CompletableFuture<Void> server = respondOnce(listener, response);
            client.awaitOpen().send(1);
            client.assertRejects(reason);
            assertThat(client.receivedLengths).isEmpty();
            server.join();
        }
    }

    @Test
    void shouldRejectASecondResponse() throws IOException {
        try (ServerSocket listener = listen();
                HttpEchoClient client = new HttpEchoClient("http1?tls=false", address(listener))) {
            final CompletableFuture<Void> server =
                    respondOnce(listener, "HTTP/1.1 200 OK\r\nContent-Length: 1\r\n\r\na".repeat(2));
            client.awaitOpen().send(1);
            client.assertRejects("malformed");
            assertThat(client.receivedLengths).containsExactly(1);
            server.join();
        }
    }

    @Test
    void shouldRejectAServerThatDoesNotSpeakHttp2() throws IOException {
        try (ServerSocket listener = listen();
                HttpEchoClient client = new HttpEchoClient("http2?tls=false", address(listener))) {
            final CompletableFuture<Void> server = respondOnce(listener, "HTTP/1.1 400 Bad Request\r\n\r\n");
            client.assertRejects("does not speak HTTP/2");
            server.join();
        }
    }

    /** Cleartext HTTP/1.1 has no handshake besides TCP's. */
    @ParameterizedTest
    @ValueSource(strings = {"http1?tls=true", "http2?tls=false"})
    void shouldTimeOutWhenServerNeverResponds(final String spec) throws IOException {
        try (ServerSocket listener = listen();
                HttpEchoClient client = new HttpEchoClient(spec + "&connectTimeout=300ms", address(listener))) {
            assertThat(client.awaitClose()).isEqualTo(CloseReason.UNREACHABLE);
        }
    }

    private static ServerSocket listen() throws IOException {
        return new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
    }

    private static HostPort address(final ServerSocket listener) {
        return HostPort.of((InetSocketAddress) listener.getLocalSocketAddress());
    }

    /** Responds to the first byte of a connection, and completes when the client has closed it. */
    private static CompletableFuture<Void> respondOnce(final ServerSocket listener, final String response) {
        return CompletableFuture.runAsync(() -> {
            try (Socket peer = listener.accept()) {
                assertThat(peer.getInputStream().read()).isNotNegative();
                peer.getOutputStream().write(response.getBytes(ISO_8859_1));
                peer.getInputStream().readAllBytes();
            } catch (final SocketException expected) {
                // The client has reset the connection.
            } catch (final IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }
}
