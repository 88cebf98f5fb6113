package io.fizeau.transports.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.core.address.HostPort;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.transports.tls.RejectedClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Verifies that a client closes the connection and reports an error when the server sends invalid responses. */
@Timeout(60)
@Tag("ci")
class HostileServerIT {
    private static final int READ_TIMEOUT_MS = 3_000;
    private static final String SESSION_ID = "AAAAAAAAAAAAAAAAAAAAAA";
    private static final String OPEN_RESPONSE = "HTTP/1.1 201 Created\r\nContent-Length: 22\r\n\r\n" + SESSION_ID;

    static Stream<Arguments> answers() {
        return Stream.of("http1?client=plain", "http1")
                .flatMap(spec -> Stream.of(
                        Arguments.of(spec, "HTTP/1.1 404 Not Found\r\nContent-Length: 0\r\n\r\n", ""),
                        Arguments.of(spec, "HTTP/1.1 302 Found\r\nLocation: /\r\nContent-Length: 0\r\n\r\n", ""),
                        Arguments.of(spec, "HTTP/1.1 201 Created\r\nContent-Length: 3\r\n\r\nabc", ""),
                        Arguments.of(spec, OPEN_RESPONSE, "HTTP/1.1 500 Broken\r\nContent-Length: 0\r\n\r\n"),
                        Arguments.of(
                                spec,
                                OPEN_RESPONSE,
                                "HTTP/1.1 200 OK\r\nContent-Length: 8\r\n\r\n\u00ff\u00ff\u00ff\u007fabcd"),
                        Arguments.of(
                                spec,
                                OPEN_RESPONSE,
                                "HTTP/1.1 200 OK\r\nContent-Length: 90000000\r\n\r\n" + "\0".repeat(4 << 20))));
    }

    @ParameterizedTest
    @MethodSource("answers")
    void shouldCloseOnInvalidResponse(final String spec, final String first, final String second) throws Exception {
        final Thread server;
        try (ServerSocket listener = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            server = new Thread(() -> serve(listener, first, second));
            server.start();
            try (RejectedClient client =
                    new RejectedClient(spec, HostPort.of((InetSocketAddress) listener.getLocalSocketAddress()))) {
                assertThat(client.awaitClose()).isEqualTo(CloseReason.PROTOCOL_ERROR);
                assertThat(client.errorMessages())
                        .singleElement()
                        .satisfies(line -> assertThat(line)
                                .contains("http1 refused 127.0.0.1:")
                                .doesNotContain("\n"));
            }
        }
        server.join();
    }

    @ParameterizedTest
    @ValueSource(strings = {"http1?client=plain&connectTimeout=300ms", "http1?connectTimeout=300ms"})
    void shouldTimeOutWhenServerNeverResponds(final String spec) throws Exception {
        try (ServerSocket listener = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
                RejectedClient client =
                        new RejectedClient(spec, HostPort.of((InetSocketAddress) listener.getLocalSocketAddress()))) {
            assertThat(client.awaitClose()).isEqualTo(CloseReason.UNREACHABLE);
        }
    }

    /** Responds to the first request with {@code first} and to all later ones with {@code second}. */
    private static void serve(final ServerSocket listener, final String first, final String second) {
        String response = first;
        while (!listener.isClosed()) {
            try (Socket peer = listener.accept()) {
                // The JDK 17 client leaves a connection open if it does not read the response completely.
                peer.setSoTimeout(READ_TIMEOUT_MS);
                final byte[] request = new byte[64 << 10];
                while (peer.getInputStream().read(request) > 0) {
                    peer.getOutputStream().write(response.getBytes(ISO_8859_1));
                    response = second;
                }
            } catch (final SocketException | SocketTimeoutException expected) {
                // The peer has disconnected, or the test is over.
            } catch (final IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
