package io.fizeau.transports.http;

import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.IoModel;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.ThreadingSupport;

/**
 * Carries messages in HTTP/2 request and response bodies, with a Jetty server and the JDK client. All sessions with a
 * peer share one connection, and each has one request in flight; see {@link io.fizeau.transports.http.HttpSessionProtocol}. One
 * thread polls and another may send.
 */
public final class Http2Transport extends HttpTransport {
    /** For the service loader. */
    public Http2Transport() {
        super("http2", "HTTP/2: Jetty's server and the JDK's client");
    }

    @Override
    public Guarantees guarantees(final Settings settings) {
        return commonGuarantees(settings).with(IoModel.BLOCKING_CONCURRENT);
    }

    @Override
    public ThreadingSupport threadingSupport(final Settings settings) {
        return JDK_THREADING;
    }

    @Override
    public Node open(final Settings settings, final NodeContext context) {
        return openJdk(HttpOptions.of(name(), true, settings), settings, context);
    }
}
