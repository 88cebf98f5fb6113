package io.fizeau.plugins.http;

/** HTTP/1.1 on one persistent connection, without pipelining. Stateless. */
public final class Http1Transport extends HttpTransport {
    /** Creates the transport. Called by the service loader. */
    public Http1Transport() {
        super(false);
    }

    @Override
    public String name() {
        return "http1";
    }

    @Override
    public String description() {
        return "HTTP/1.1 over Netty: each message is one POST, with one in flight";
    }
}
