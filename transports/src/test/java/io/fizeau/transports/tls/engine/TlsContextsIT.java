package io.fizeau.transports.tls.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.core.settings.Settings;
import io.fizeau.transports.keys.TestKeys;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests handshakes between two engines on one thread. */
@Timeout(60)
@Tag("ci")
class TlsContextsIT {
    private static final int BUFFER_BYTES = 64 << 10;

    @ParameterizedTest
    @ValueSource(strings = {"jdk", "conscrypt"})
    void shouldSupportOnlyTls13(final String provider) throws SSLException {
        final TlsContexts contexts = contexts(TestKeys.directory(), Map.of("provider", provider));
        final SSLEngine client = contexts.newEngine(false);
        final SSLEngine server = contexts.newEngine(true);
        handshake(client, server);
        assertThat(client.getSession().getProtocol()).isEqualTo("TLSv1.3");
        assertThat(server.getSession().getCipherSuite()).isEqualTo("TLS_AES_128_GCM_SHA256");

        final SSLEngine tls12Client = contexts.newEngine(false);
        tls12Client.setEnabledProtocols(new String[] {"TLSv1.2"});
        tls12Client.setEnabledCipherSuites(new String[] {"TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256"});
        assertThatThrownBy(() -> handshake(tls12Client, contexts.newEngine(true)))
                .isInstanceOf(SSLException.class)
                .satisfies(e -> assertThat(TlsErrors.reason(e)).startsWith("it does not speak TLS 1.3"));
    }

    @Test
    void shouldInteroperateAcrossProviders() throws SSLException {
        final TlsContexts jdk = contexts(TestKeys.directory(), Map.of("clientAuth", "true"));
        final TlsContexts conscrypt =
                contexts(TestKeys.directory(), Map.of("provider", "conscrypt", "clientAuth", "true"));
        final SSLEngine jdkServer = jdk.newEngine(true);
        handshake(conscrypt.newEngine(false), jdkServer);
        final SSLEngine conscryptServer = conscrypt.newEngine(true);
        handshake(jdk.newEngine(false), conscryptServer);
        assertThat(jdkServer.getSession().getCipherSuite())
                .isEqualTo(conscryptServer.getSession().getCipherSuite())
                .isEqualTo("TLS_AES_128_GCM_SHA256");
    }

    @ParameterizedTest
    @ValueSource(strings = {"jdk", "conscrypt"})
    void shouldPerformFullHandshakeEachTime(final String provider) throws SSLException {
        final TlsContexts contexts = contexts(TestKeys.directory(), Map.of("provider", provider));
        final int first = handshake(contexts.newEngine(false), contexts.newEngine(true));
        final int second = handshake(contexts.newEngine(false), contexts.newEngine(true));
        assertThat(second)
                .as("bytes from the server, most of them its certificate")
                .isGreaterThan(first - 50);
    }

    @ParameterizedTest
    @CsvSource({"jdk,jdk", "jdk,conscrypt", "conscrypt,jdk", "conscrypt,conscrypt"})
    void shouldNotResumeSessions(final String provider, final String clientProvider) throws SSLException {
        final TlsContexts serverContexts =
                contexts(TestKeys.directory(), Map.of("provider", provider, "clientAuth", "true"));
        final TlsContexts clientContexts =
                contexts(TestKeys.directory(), Map.of("provider", clientProvider, "clientAuth", "true"));
        final List<Integer> sent = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            final SSLEngine client = clientContexts.clientContext().createSSLEngine("server.example", 443);
            client.setUseClientMode(true);
            client.setSSLParameters(clientContexts.clientParameters());
            final SSLEngine server = serverContexts.newEngine(true);
            sent.add(handshake(client, server));
            assertThat(server.getSession().getPeerCertificates()).hasSize(1);
        }
        assertThat(sent)
                .as("bytes from the server, most of them its certificate")
                .allSatisfy(bytes -> assertThat(bytes).isGreaterThan(sent.get(0) - 50));
    }

    @ParameterizedTest
    @ValueSource(strings = {"jdk", "conscrypt"})
    void shouldRefuseACertificateThatIsNotTrusted(final String provider) {
        assertRejected(provider, TestKeys.foreign(), "is not trusted");
    }

    @ParameterizedTest
    @ValueSource(strings = {"jdk", "conscrypt"})
    void shouldRefuseACertificateThatHasExpired(final String provider) {
        final TlsContexts expired = contexts(TestKeys.expired(), Map.of("provider", provider));
        assertThatThrownBy(() -> handshake(expired.newEngine(false), expired.newEngine(true)))
                .isInstanceOf(SSLException.class)
                .satisfies(e -> assertThat(TlsErrors.reason(e)).contains("expired on"));
        assertRejected(provider, TestKeys.notYetValid(), "is not valid before");
    }

    @ParameterizedTest
    @ValueSource(strings = {"jdk", "conscrypt"})
    void shouldVerifyClientUnderMutualTls(final String provider) throws SSLException {
        final TlsContexts mutual = contexts(TestKeys.directory(), Map.of("provider", provider, "clientAuth", "true"));
        final SSLEngine server = mutual.newEngine(true);
        handshake(mutual.newEngine(false), server);
        assertThat(server.getSession().getPeerCertificates()).hasSize(1);

        final TlsContexts withoutCertificate = contexts(TestKeys.directory(), Map.of("provider", provider));
        assertThatThrownBy(() -> handshake(withoutCertificate.newEngine(false), mutual.newEngine(true)))
                .isInstanceOf(SSLException.class)
                .satisfies(e -> assertThat(TlsErrors.reason(e)).contains("it presented no certificate"));
    }

    @ParameterizedTest
    @CsvSource({"jdk,true", "jdk,false", "conscrypt,true", "conscrypt,false"})
    void shouldCountAResumptionOnlyIfTheServerAcceptsIt(final String provider, final boolean accepts)
            throws SSLException {
        final TlsContexts client = contexts(TestKeys.directory(), Map.of("provider", provider, "resume", "true"));
        final TlsContexts server = contexts(TestKeys.directory(), Map.of("provider", provider, "resume", "" + accepts));
        int fullBytes = 0;
        for (int i = 0; i < TlsContexts.SESSION_COUNT; i++) {
            fullBytes = handshakeAndRespond(client.newEngine(false), server.newEngine(true));
        }
        final ResumptionCounts before = ResumptionCounts.current();

        final int bytes = handshake(client.newEngine(false), server.newEngine(true));

        assertThat(ResumptionCounts.current().resumedFractionSince(before)).isEqualTo(accepts ? 1 : 0);
        assertThat(bytes < fullBytes - 300)
                .as("the server omits its certificate")
                .isEqualTo(accepts);
    }

    /** BoringSSL sends its tickets with the first application data. */
    private static int handshakeAndRespond(final SSLEngine client, final SSLEngine server) throws SSLException {
        final int bytes = handshake(client, server);
        final ByteBuffer toClient = ByteBuffer.allocate(BUFFER_BYTES);
        server.wrap(ByteBuffer.allocate(1), toClient);
        step(client, toClient, ByteBuffer.allocate(BUFFER_BYTES));
        return bytes;
    }

    private static void assertRejected(final String provider, final Path keys, final String reason) {
        final TlsContexts local = contexts(TestKeys.directory(), Map.of("provider", provider));
        final TlsContexts remote = contexts(keys, Map.of("provider", provider));
        assertThatThrownBy(() -> handshake(local.newEngine(false), remote.newEngine(true)))
                .isInstanceOf(SSLException.class)
                .satisfies(e -> assertThat(TlsErrors.reason(e)).contains(reason).doesNotContain("\n"));
    }

    private static TlsContexts contexts(final Path keys, final Map<String, String> options) {
        final Map<String, String> values = new LinkedHashMap<>(options);
        values.put("keys", keys.toString());
        return TlsContexts.of(Settings.of("tls", TlsContexts.options(), values));
    }

    /** Returns how many bytes the server sent. */
    private static int handshake(final SSLEngine client, final SSLEngine server) throws SSLException {
        final ByteBuffer toServer = ByteBuffer.allocate(BUFFER_BYTES);
        final ByteBuffer toClient = ByteBuffer.allocate(BUFFER_BYTES);
        client.beginHandshake();
        server.beginHandshake();
        int sent = 0;
        for (int turn = 0; turn < 100; turn++) {
            step(client, toClient, toServer);
            step(server, toServer, toClient);
            sent += toClient.position();
            if (isDone(client) && isDone(server) && toClient.position() == 0 && toServer.position() == 0) {
                return sent;
            }
        }
        throw new AssertionError(
                "the handshake did not complete: " + client.getHandshakeStatus() + ", " + server.getHandshakeStatus());
    }

    private static boolean isDone(final SSLEngine engine) {
        return engine.getHandshakeStatus() == HandshakeStatus.NOT_HANDSHAKING;
    }

    private static void step(final SSLEngine engine, final ByteBuffer in, final ByteBuffer out) throws SSLException {
        final ByteBuffer application = ByteBuffer.allocate(BUFFER_BYTES);
        for (int i = 0; i < 100; i++) {
            final HandshakeStatus status = engine.getHandshakeStatus();
            if (status == HandshakeStatus.NEED_TASK) {
                engine.getDelegatedTask().run();
            } else if (status == HandshakeStatus.NEED_WRAP) {
                engine.wrap(ByteBuffer.allocate(0), out);
            } else {
                in.flip();
                final SSLEngineResult result = engine.unwrap(in, application);
                in.compact();
                if (result.bytesConsumed() == 0 && !hasPendingWork(engine)) {
                    return;
                }
            }
        }
    }

    private static boolean hasPendingWork(final SSLEngine engine) {
        final HandshakeStatus status = engine.getHandshakeStatus();
        return status == HandshakeStatus.NEED_TASK || status == HandshakeStatus.NEED_WRAP;
    }
}
