package io.fizeau.transports.tls.engine;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.Availability;
import io.fizeau.transports.keys.KeyDirectory;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.Provider;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.conscrypt.Conscrypt;
import org.jspecify.annotations.Nullable;

/**
 * The TLS configuration shared by all transports: TLS 1.3 only, one {@link NamedGroup}, peer verification against the key directory, and
 * optional client authentication. By default, servers issue no session tickets and resume no sessions, so every handshake has the
 * same cost and no peer is accepted after its certificate has expired.
 *
 * <p>A transport adds {@link #options()} to its own options, delegates to {@link #availability(Settings)}, and creates
 * one instance per node, which loads the keys. Thread-safe.
 */
public final class TlsContexts {
    /** The JSSE provider. */
    public static final Option<TlsProvider> PROVIDER =
            Option.choice("provider", TlsProvider.class, TlsProvider.JDK, "JSSE provider: the JDK or Conscrypt");

    /** Whether clients must authenticate. */
    public static final Option<Boolean> CLIENT_AUTH = Option.flag(
            "clientAuth",
            false,
            "mutual TLS: the client presents a certificate, and the server requires a trusted one");

    /** Whether sessions are resumed. */
    public static final Option<Boolean> RESUME = Option.flag(
            "resume",
            false,
            "TLS session resumption with tickets, which saves the certificate's signature and its verification");

    /** A ticket serves once, and the JDK keeps one per peer. So that concurrent handshakes each have one, connections take this many sessions in turn. */
    static final int SESSION_COUNT = 256;

    /** Only a key of the session cache. Without a dot, it is not sent as a server name. */
    private static final String SESSION_HOST = "fizeau";

    private static final List<Option<?>> OPTIONS =
            List.of(KeyDirectory.KEYS, PROVIDER, CLIENT_AUTH, RESUME, NamedGroup.OPTION);
    private static final String PROTOCOL = "TLSv1.3";
    private static final int MAX_TICKET_LIFETIME_SECONDS = Math.toIntExact(TimeUnit.DAYS.toSeconds(7));
    /**
     * The cipher suites, hardware-accelerated ones first, so that both providers are compared on the same cipher.
     * Conscrypt uses this order for TLS 1.3 by default and does not allow configuring it: when restricted to these
     * suites, Conscrypt finds no matching certificate.
     */
    private static final String[] CIPHER_SUITES = {
        "TLS_AES_128_GCM_SHA256", "TLS_AES_256_GCM_SHA384", "TLS_CHACHA20_POLY1305_SHA256"
    };

    private final SSLContext serverContext;
    private final SSLContext clientContext;
    private final boolean needsClientAuth;
    private final boolean isJdkProvider;
    private final boolean resumes;
    private final NamedGroup group;
    private final AtomicInteger connectCount = new AtomicInteger();

    private TlsContexts(
            final SSLContext serverContext,
            final SSLContext clientContext,
            final boolean needsClientAuth,
            final boolean isJdkProvider,
            final boolean resumes,
            final NamedGroup group) {
        this.serverContext = resumes ? serverContext : withoutTickets(serverContext);
        this.clientContext = clientContext;
        this.needsClientAuth = needsClientAuth;
        this.isJdkProvider = isJdkProvider;
        this.resumes = resumes;
        this.group = group;
        clientContext
                .getClientSessionContext()
                .setSessionCacheSize(4 * SESSION_COUNT); // Conscrypt gets two tickets each time
    }

    /** Returns the options that a TLS transport adds to its own. */
    public static List<Option<?>> options() {
        return OPTIONS;
    }

    /** Checks that the keys are usable or can be created, and that the provider is available. */
    public static Availability availability(final Settings settings) {
        final Availability provider = settings.get(PROVIDER) == TlsProvider.CONSCRYPT
                ? ConscryptProvider.availability()
                : NamedGroupParameters.availabilityInJdk(settings.get(NamedGroup.OPTION));
        return provider.isAvailable() ? KeyDirectory.availability(settings) : provider;
    }

    /**
     * Loads the keys, creating them first if necessary.
     *
     * @throws TransportException if the keys cannot be created or used, or the provider is missing.
     */
    public static TlsContexts of(final Settings settings) {
        final NamedGroup group = settings.get(NamedGroup.OPTION);
        if (settings.get(PROVIDER) == TlsProvider.JDK) {
            NamedGroupParameters.prepareJdk(group);
        }
        final KeyDirectory keys = KeyDirectory.openOrCreate(settings);
        final boolean isMutual = settings.get(CLIENT_AUTH);
        final KeyManager[] keyManagers = keys.keyManagers();
        try {
            final TrustManager[] trustManagers = {KeyDirectoryTrustManager.of(keys.trustStore())};
            final Provider provider =
                    settings.get(PROVIDER) == TlsProvider.CONSCRYPT ? ConscryptProvider.create() : null;
            return new TlsContexts(
                    newContext(provider, keyManagers, trustManagers),
                    newContext(provider, isMutual ? keyManagers : new KeyManager[0], trustManagers),
                    isMutual,
                    provider == null,
                    settings.get(RESUME),
                    group);
        } catch (final GeneralSecurityException e) {
            throw TransportException.badRequest("TLS 1.3 cannot be set up from the " + keys + ": " + e.getMessage(), e);
        }
    }

    /** Returns the clients' context. Its trust manager does not verify host names. */
    SSLContext clientContext() {
        return clientContext;
    }

    /** Returns the context of one side, for a library that creates its own engines. It must apply the {@link #parameters}. */
    public SSLContext context(final boolean isAccepted) {
        return isAccepted ? serverContext : clientContext;
    }

    /** Returns new parameters for one side. Their cipher suites are null if the provider's defaults apply. */
    public SSLParameters parameters(final boolean isAccepted) {
        return isAccepted ? serverParameters() : clientParameters();
    }

    /** Returns new server parameters: TLS 1.3 only, with client authentication if {@link #CLIENT_AUTH} is set. */
    private SSLParameters serverParameters() {
        final SSLParameters parameters = restrict(new SSLParameters());
        parameters.setUseCipherSuitesOrder(true);
        if (needsClientAuth) {
            parameters.setNeedClientAuth(true);
        }
        return parameters;
    }

    /** Returns new client parameters: TLS 1.3 only, with one group. */
    SSLParameters clientParameters() {
        return restrict(new NamedGroupParameters(group));
    }

    private SSLParameters restrict(final SSLParameters parameters) {
        parameters.setCipherSuites(isJdkProvider ? CIPHER_SUITES : null);
        parameters.setProtocols(new String[] {PROTOCOL});
        return parameters;
    }

    /**
     * Creates an engine that has not started its handshake.
     *
     * @param isAccepted true for the server side.
     * @param applicationProtocols the protocols to negotiate with ALPN, if any.
     */
    public SSLEngine newEngine(final boolean isAccepted, final String... applicationProtocols) {
        final SSLEngine engine = resumes && !isAccepted
                ? clientContext.createSSLEngine(nextSessionHost(), 1)
                : context(isAccepted).createSSLEngine();
        if (resumes && !isJdkProvider) {
            ConscryptProvider.useTickets(engine);
        }
        engine.setUseClientMode(!isAccepted);
        final SSLParameters parameters = parameters(isAccepted);
        parameters.setApplicationProtocols(applicationProtocols);
        engine.setSSLParameters(parameters);
        return engine;
    }

    /**
     * Layers a TLS socket over a connected socket, and takes ownership of it. Does not start the handshake.
     *
     * @param isAccepted true for the server side.
     * @throws IOException if the socket is no longer connected.
     */
    public SSLSocket newSocket(final Socket socket, final boolean isAccepted) throws IOException {
        // A client looks up a cached session by host and port.
        final boolean mayResume = resumes && !isAccepted;
        if (context(isAccepted)
                        .getSocketFactory()
                        .createSocket(
                                socket, mayResume ? nextSessionHost() : null, mayResume ? socket.getPort() : -1, true)
                instanceof SSLSocket sslSocket) {
            sslSocket.setUseClientMode(!isAccepted);
            if (resumes && !isJdkProvider) {
                ConscryptProvider.useTickets(sslSocket);
            }
            sslSocket.setSSLParameters(parameters(isAccepted));
            return sslSocket;
        }
        throw new IOException("the provider's sockets are not TLS sockets");
    }

    private String nextSessionHost() {
        ResumptionCounts.onAttempt();
        return SESSION_HOST + Math.floorMod(connectCount.getAndIncrement(), SESSION_COUNT);
    }

    /** Returns whether the provider performs better with direct buffers than with heap buffers. */
    public boolean prefersNativeMemory() {
        return !isJdkProvider;
    }

    /**
     * Disables resumption. The JDK issues no ticket if the session timeout exceeds the standard's seven days, and
     * Conscrypt accepts none.
     */
    private static SSLContext withoutTickets(final SSLContext serverContext) {
        serverContext.getServerSessionContext().setSessionTimeout(MAX_TICKET_LIFETIME_SECONDS + 1);
        return serverContext;
    }

    private static SSLContext newContext(
            final @Nullable Provider provider, final KeyManager[] keyManagers, final TrustManager[] trustManagers)
            throws GeneralSecurityException {
        final SSLContext context =
                provider == null ? SSLContext.getInstance(PROTOCOL) : SSLContext.getInstance(PROTOCOL, provider);
        context.init(keyManagers, trustManagers, null);
        return context;
    }

    /** Isolates all references to Conscrypt, so that its jar is needed only if it is selected. Stateless. */
    private static final class ConscryptProvider {
        private static final String REMEDY =
                "put org.conscrypt:conscrypt-openjdk-uber on the class path, or omit provider=conscrypt";

        private ConscryptProvider() {}

        static void useTickets(final SSLEngine engine) {
            Conscrypt.setUseSessionTickets(engine, true);
        }

        static void useTickets(final SSLSocket socket) {
            Conscrypt.setUseSessionTickets(socket, true);
        }

        static Availability availability() {
            try {
                Conscrypt.checkAvailability();
                return Availability.available();
            } catch (final NoClassDefFoundError e) {
                return Availability.unavailable("Conscrypt is not installed: " + REMEDY);
            } catch (final LinkageError e) {
                return Availability.unavailable("Conscrypt has no native code for this system (" + e.getMessage()
                        + "): omit provider=conscrypt");
            }
        }

        /** Creates a provider instance that is not registered globally. */
        static Provider create() {
            final Availability availability = availability();
            if (!availability.isAvailable()) {
                throw TransportException.badRequest(availability.reason());
            }
            return Conscrypt.newProvider();
        }
    }

    /** A JSSE provider. */
    private enum TlsProvider {
        /** The running JDK's provider. */
        JDK,
        /** Conscrypt, a native provider based on BoringSSL. Its jar must be on the class path. */
        CONSCRYPT
    }
}
