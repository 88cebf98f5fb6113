package io.fizeau.plugins.http;

import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.settings.ThreadingMode;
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
        return new ProcessListener(HostPort.of(address));
    }

    @Override
    protected Connection startConnect(final HostPort address, final ConnectionHandler handler) {
        final ConnectionPool pool =
                add(new ConnectionPool(this, address, handler, new RequestTemplate(url.at(address), options), options));
        pool.dispatchOpen();
        return pool;
    }

    /** Stands for the socket of the managed process. */
    private record ProcessListener(Address address) implements Listener {
        @Override
        public ThreadingMode threadingMode() {
            return ThreadingMode.INTERNAL;
        }

        @Override
        public long acceptedCount() {
            return 0;
        }

        @Override
        public long rejectedCount() {
            return 0;
        }

        @Override
        public void close() {}
    }
}
