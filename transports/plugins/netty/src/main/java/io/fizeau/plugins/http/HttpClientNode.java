package io.fizeau.plugins.http;

import io.fizeau.core.address.HostPort;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Listener;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.plugins.loop.LoopNode;
import io.fizeau.plugins.loop.LoopSettings;
import io.fizeau.transports.http.HttpUrl;
import java.net.InetSocketAddress;

/** A node whose connections are {@link ConnectionPool}s. */
final class HttpClientNode extends LoopNode {
    private final HttpUrl url;
    private final Settings options;

    HttpClientNode(final HttpUrl url, final LoopSettings settings, final Settings options, final NodeContext context) {
        super(settings, context);
        this.url = url;
        this.options = options;
    }

    @Override
    protected Listener bind(final InetSocketAddress address, final ConnectionHandler handler) {
        throw TransportException.badRequest("http is only a client: the echo servers are http1 and http2");
    }

    @Override
    protected Connection startConnect(final HostPort address, final ConnectionHandler handler) {
        final ConnectionPool pool =
                add(new ConnectionPool(this, address, handler, new RequestTemplate(url.at(address), options), options));
        pool.dispatchOpen();
        return pool;
    }
}
