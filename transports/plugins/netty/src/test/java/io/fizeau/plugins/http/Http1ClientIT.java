package io.fizeau.plugins.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.fizeau.core.settings.RequestOptions;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.Writer;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.Collectors;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the client against a server that writes given bytes. In a response, {@code ~} stands for CRLF. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class Http1ClientIT {
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final ServerSocket server;

    /** What the server does after its bytes. */
    enum Then {
        READ,
        CLOSE,
        RESET,
        RESET_AT_NEXT,
        START_NEXT_AND_RESET,
        FLOOD
    }

    Http1ClientIT() throws IOException {
        server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
        threads.shutdownNow();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "HTTP/1.1 200 OK~Content-Length: 5~~hello | READ | expectBody=ell | 0",
                "HTTP/1.1 200 OK~Transfer-Encoding: chunked~~2~he~3~llo~0~Trailer: 1~~ | READ | expectBody=ell | 0",
                "HTTP/1.1 103 Hints~~HTTP/1.1 200 OK~Content-Length: 0~~ | READ | method=GET | 0",
                "HTTP/1.1 200 OK~Content-Length: 5~~ | READ | method=HEAD | 0",
                "HTTP/1.1 304 Same~~ | READ | expectStatus=200%2c3xx | 0",
                "HTTP/1.1 204 None~Connection: close~~ | CLOSE | method=POST | 4",
                "HTTP/1.0 200 OK~~hello | CLOSE | expectBody=hello | 4"
            })
    void shouldAcceptEveryFramingAndCountTheReconnects(String response, Then then, String option, long reconnects) {
        Map<String, Long> counters = Requests.send(5, serve(bytes(response), then), "connections=1&" + option);

        assertThat(RequestOptions.failures(counters)).isEmpty();
        assertThat(counters)
                .containsAllEntriesOf(
                        Map.of("requests", 5L, "reconnects", reconnects, "receivedBytes", 5L * bytes(response).length));
        assertThat(requests).hasSize(5);
    }

    @Test
    void shouldAcceptLinesThatEndWithoutACarriageReturn() {
        assertThat(Requests.failures(
                        3, serve(bytes("HTTP/1.1 200 OK\nContent-Length: 2\n\nok"), Then.READ), "expectBody=ok"))
                .isEmpty();
    }

    @Test
    void shouldRepeatOnlyAnIdempotentRequestIfAReusedConnectionIsReset() {
        String url = serve(bytes("HTTP/1.1 204 None~~"), Then.RESET_AT_NEXT);

        Map<String, Long> counters = Requests.send(5, url, "connections=1");

        assertThat(RequestOptions.failures(counters)).isEmpty();
        assertThat(counters).containsEntry(RequestOptions.UNANSWERED, 4L);
        assertThat(Requests.failures(2, url, "connections=1&method=POST")).containsOnlyKeys(ClientChannel.CLOSED);
    }

    @Test
    void shouldNotRepeatARequestWhoseResponseHasBegun() {
        assertThat(Requests.failures(
                        2, serve(bytes("HTTP/1.1 204 None~~"), Then.START_NEXT_AND_RESET), "connections=1"))
                .hasSize(1);
    }

    /** The close races with the next request. If that was sent first, it is unanswered. */
    @Test
    void shouldCountEachUnannouncedCloseOnce() {
        Map<String, Long> counters = Requests.send(5, serve(bytes("HTTP/1.1 204 None~~"), Then.CLOSE), "connections=1");

        assertThat(RequestOptions.failures(counters)).isEmpty();
        assertThat(counters.get("reconnects") + counters.getOrDefault("unanswered", 0L))
                .isEqualTo(4);
        assertThat(requests).hasSize(5);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "HTTP/1.1 503 Busy~Content-Length: 2~~ok | READ | status 503",
                "HTTP/1.1 200 OK~Grpc-Status: 5~Content-Length: 2~~ok | READ | grpc-status 5 (NOT_FOUND)",
                "HTTP/1.1 200 OK~Transfer-Encoding: chunked~~2~ok~0~grpc-status: 5~~ | READ | grpc-status 5 (NOT_FOUND)",
                "HTTP/1.1 302 Found~Location: /other~Content-Length: 2~~ok | READ | status 302 redirects to /other (measure that URL, or the redirect with --expect-status 302)",
                "HTTP/1.1 301 Moved~Location: https://a:b@c/d?key=e~Content-Length: 0~~ | READ | status 301 redirects to https://c/d?... (measure that URL, or the redirect with --expect-status 301)",
                "HTTP/1.1 200 OK~Content-Length: 2~~no | READ | body without the expected text",
                "HTTP/1.1 200 OK~Content-Length: 9~~ok | CLOSE | truncated response",
                "HTTP/1.1 200 OK~Transfer-Encoding: chunked~~2~ok~ | CLOSE | truncated response",
                "HTTP/1.1 200 OK~Transfer-Encoding: chunked~~zz~ | READ | malformed response",
                "HTTP/1.1 200 OK~Content-Length: 2~~okHTTP/1.1 204 None~~ | READ | malformed response",
                "HTTP/1.1 200 OK~Name: | FLOOD | malformed response",
                "SSH-2.0-Server~ | READ | malformed response",
                "'' | CLOSE | connection closed without a response",
                "'' | RESET | connection reset",
                "HTTP/1.0 200 OK~~ok | RESET | connection reset",
                "'' | READ | timeout after 2s without a response",
                "HTTP/1.0 200 OK~~ok | FLOOD | timeout after 2s in a response that did not end"
            })
    void shouldCountAFailureByKindAndNotRepeatTheRequest(String response, Then then, String kind) {
        assertThat(Requests.failures(
                        1,
                        serve(bytes(response), then),
                        "expectBody=ok&requestTimeout=" + (kind.startsWith("timeout") ? "2s" : "30s")))
                .isEqualTo(Map.of(kind, 1L));
        assertThat(requests).hasSize(1);
    }

    @Test
    void shouldSendOnlyWhatTheOptionsDescribe(@TempDir Path directory) throws IOException {
        Path body = Files.writeString(directory.resolve("body"), "{}");
        Path secrets = Files.writeString(directory.resolve("secrets"), "Key=first\nKey\\:2=second");

        Requests.send(
                1,
                serve(bytes("HTTP/1.1 204 None~~"), Then.READ) + "a?b=1",
                "headers=Key:2&body=" + body + "&secretsFile=" + secrets);

        assertThat(requests)
                .containsExactly("POST /a?b=1 HTTP/1.1~Key: second~Host: 127.0.0.1:" + server.getLocalPort()
                        + "~Content-Length: 2~{}");
    }

    @Test
    void shouldSearchACompressedBody() throws IOException {
        ByteArrayOutputStream response = new ByteArrayOutputStream();
        response.write(bytes("HTTP/1.0 200 OK~Content-Encoding: gzip~~"));
        try (OutputStream gzip = new GZIPOutputStream(response)) {
            gzip.write(bytes("a".repeat(1 << 20) + "needle"));
        }

        assertThat(Requests.failures(2, serve(response.toByteArray(), Then.CLOSE), "expectBody=aaneedle"))
                .isEmpty();
    }

    @Test
    void shouldNameAServerThatCannotBeReachedOrHasAnotherProtocol() throws IOException {
        assertThat(Requests.failures(1, serve(bytes("HTTP/1.1 400 Bad~~"), Then.CLOSE), "http2=true"))
                .containsOnlyKeys("cannot connect: the server does not speak HTTP/2");
        // The port of a connected socket refuses connections on every system, in the language of the locale.
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (ServerSocket peer = new ServerSocket(0, 1, loopback);
                Socket bound = new Socket(loopback, peer.getLocalPort(), loopback, 0)) {
            String refused = catchThrowable(() -> new Socket(loopback, bound.getLocalPort()).close())
                    .getMessage();
            assertThat(Requests.failures(3, "http://127.0.0.1:" + bound.getLocalPort(), "connections=2"))
                    .isEqualTo(Map.of("cannot connect: " + refused, 3L));
        }
    }

    private static byte[] bytes(String response) {
        return response.replace("~", "\r\n").getBytes(StandardCharsets.US_ASCII);
    }

    private String serve(byte[] response, Then then) {
        threads.execute(() -> {
            try (Socket socket = server.accept()) {
                serve(response, then);
                respond(socket, response, then);
            } catch (IOException | RejectedExecutionException expected) {
                // The client or the test has ended.
            }
        });
        return "http://127.0.0.1:" + server.getLocalPort() + '/';
    }

    private void respond(Socket socket, byte[] response, Then then) throws IOException {
        BufferedReader in =
                new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII));
        do {
            String head = in.lines()
                    .takeWhile(line -> !line.isEmpty())
                    .map(line -> line + '~')
                    .collect(Collectors.joining());
            if (head.isEmpty()) {
                return;
            }
            requests.add(head.contains("Content-Length: 2") ? head + (char) in.read() + (char) in.read() : head);
            socket.getOutputStream().write(response);
        } while (then == Then.READ);
        while (then == Then.FLOOD) {
            socket.getOutputStream().write(bytes("a".repeat(1 << 16)));
        }
        if (then == Then.RESET_AT_NEXT || then == Then.START_NEXT_AND_RESET) {
            in.readLine();
            socket.getOutputStream().write(bytes(then == Then.RESET_AT_NEXT ? "" : "HTTP/1.1 2"));
            socket.setSoLinger(true, 0);
        } else if (then == Then.RESET) {
            socket.setSoLinger(true, 0);
        } else {
            socket.shutdownOutput();
            in.transferTo(Writer.nullWriter());
        }
    }
}
