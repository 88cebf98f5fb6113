package io.fizeau.plugins.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.core.registry.Transports;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.SendStatus;
import io.fizeau.transports.keys.KeyDirectory;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.GeneralSecurityException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Verifies that the servers answer a client that knows only HTTP. */
@Timeout(60)
class PlainHttpClientIT {
    @ParameterizedTest
    @CsvSource({"http1?tls=false, http, HTTP_1_1", "http1?tls=true, https, HTTP_1_1", "http2?tls=true, https, HTTP_2"})
    void shouldRespondToEachPostWithAtMostOneMessage(String spec, String scheme, HttpClient.Version version)
            throws Exception {
        try (HttpEchoServer server = new HttpEchoServer(spec)) {
            HttpClient client = HttpClient.newBuilder().sslContext(trusting()).build();
            URI uri = URI.create(scheme + "://" + server.address().text() + "/any/path");

            HttpResponse<String> echo = post(client, uri, "hello");
            HttpResponse<String> empty = post(client, uri, "");
            HttpResponse<String> none = post(client, uri, "#hello");

            assertThat(echo.version()).isEqualTo(version);
            assertThat(echo.statusCode()).isEqualTo(200);
            assertThat(echo.body()).isEqualTo("hello");
            assertThat(empty.statusCode()).isEqualTo(200);
            assertThat(empty.body()).isEmpty();
            assertThat(none.statusCode()).isEqualTo(204);
            assertThat(server.secondSends).containsExactly(SendStatus.BACK_PRESSURED, SendStatus.BACK_PRESSURED);
            assertThat(server.errors).isEmpty();
        }
    }

    @Test
    void shouldSpeakHttp2WithPriorKnowledge() throws IOException {
        try (HttpEchoServer server = new HttpEchoServer("http2?tls=false");
                RawHttp2Client client = new RawHttp2Client(server.address())) {
            int stream = client.request("POST", "hello".getBytes(US_ASCII));

            assertThat(client.awaitContent(stream)).isEqualTo("hello");
        }
    }

    @Test
    void shouldContinueAChunkedRequestAndCloseOnRequest() throws IOException {
        try (HttpEchoServer server = new HttpEchoServer("http1?tls=false");
                RawHttpClient client = new RawHttpClient(server.address())) {
            client.send(RawHttpClient.POST
                    + "Expect: 100-continue\r\nConnection: close\r\nTransfer-Encoding: chunked\r\n\r\n");
            assertThat(client.readResponse()).startsWith("HTTP/1.1 100");

            client.send("2\r\nhe\r\n3\r\nllo\r\n0\r\n\r\n");

            assertThat(client.readResponse()).startsWith("HTTP/1.1 200").endsWith("\r\n\r\nhello");
            assertThat(client.awaitEndOfStream()).isTrue();
            assertThat(server.errors).isEmpty();
        }
    }

    /** The TCK skips what a transport does not declare, so it cannot detect a missing declaration. */
    @ParameterizedTest
    @ValueSource(strings = {"http1?tls=true", "http2?tls=true&ordered=true"})
    void shouldDeclareEverythingButDuplex(String spec) {
        assertThat(Transports.installed().resolve(spec).availability().isAvailable())
                .isTrue();
        assertThat(Transports.installed().resolve(spec).guarantees().all())
                .contains(
                        Guarantee.RELIABLE,
                        Guarantee.ORDERED,
                        Guarantee.CONNECTED,
                        Guarantee.FLOW_CONTROLLED,
                        Guarantee.KEEPS_BOUNDARIES,
                        Guarantee.CROSSES_PROCESSES,
                        Guarantee.REJECTS_GARBAGE,
                        Guarantee.ENCRYPTED)
                .doesNotContain(Guarantee.DUPLEX);
    }

    private static HttpResponse<String> post(HttpClient client, URI uri, String body) throws Exception {
        return client.send(
                HttpRequest.newBuilder(uri)
                        .POST(HttpRequest.BodyPublishers.ofString(body))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    private static SSLContext trusting() throws GeneralSecurityException {
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(KeyDirectory.openOrCreate(
                        Transports.installed().resolve("http1").settings())
                .trustStore());
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context;
    }
}
