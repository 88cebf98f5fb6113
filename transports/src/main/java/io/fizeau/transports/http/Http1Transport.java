package io.fizeau.transports.http;

import io.fizeau.core.settings.CommonOptions;
import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.settings.ThreadingChoice;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.IoModel;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.ThreadingSupport;
import io.fizeau.transports.nio.NioWaitStrategy;

/**
 * Carries messages in HTTP/1.1 request and response bodies, with a Jetty server and either the JDK client or a minimal
 * NIO client ({@code client=plain}). Each session has one request in flight; see
 * {@link io.fizeau.transports.http.HttpSessionProtocol}.
 *
 * <p>With the JDK client, one thread polls and another may send. The plain client has the threading of {@code tcp-nio}.
 */
public final class Http1Transport extends HttpTransport {
    /** The client implementation. */
    static final Option<ClientImplementation> CLIENT = Option.choice(
            "client",
            ClientImplementation.class,
            ClientImplementation.JDK,
            "client implementation: the JDK's HttpClient, or a minimal client on the NIO event loop");

    /** The wait strategy of the plain client. */
    static final Option<NioWaitStrategy> WAIT = Option.choice(
            "wait",
            NioWaitStrategy.class,
            NioWaitStrategy.SELECT,
            "wait strategy with client=plain: spin on read, spin on the selector, or block in the selector like the server");

    /** For the service loader. */
    public Http1Transport() {
        super("http1", "HTTP/1.1: Jetty's server, the JDK's client or a plain one", CLIENT, WAIT);
    }

    @Override
    public Guarantees guarantees(final Settings settings) {
        if (settings.get(CLIENT) == ClientImplementation.JDK) {
            return commonGuarantees(settings).with(IoModel.BLOCKING_CONCURRENT);
        }
        return commonGuarantees(settings)
                .with(settings.get(WAIT).ioModel(settings.get(CommonOptions.THREADING) == ThreadingChoice.INTERNAL));
    }

    @Override
    public ThreadingSupport threadingSupport(final Settings settings) {
        return settings.get(CLIENT) == ClientImplementation.JDK ? JDK_THREADING : PLAIN_THREADING;
    }

    @Override
    public Node open(final Settings settings, final NodeContext context) {
        final HttpOptions options = HttpOptions.of(name(), false, settings);
        return settings.get(CLIENT) == ClientImplementation.JDK
                ? openJdk(options, settings, context)
                : openPlain(options, settings, settings.get(WAIT), context);
    }

    /** An HTTP/1.1 client implementation. */
    private enum ClientImplementation {
        /** The JDK's {@code HttpClient}. */
        JDK,
        /** A minimal client on the NIO event loop, as a baseline for the overhead of the JDK client. */
        PLAIN
    }
}
