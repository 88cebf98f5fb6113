package io.fizeau.plugins.http;

/** HTTP/2 on one connection: by ALPN with TLS, and with prior knowledge otherwise. Stateless. */
public final class Http2Transport extends HttpTransport {
    /** Creates the transport. Called by the service loader. */
    public Http2Transport() {
        super(true);
    }

    @Override
    public String name() {
        return "http2";
    }

    @Override
    public String description() {
        return "HTTP/2 over Netty: each message is one POST on its own stream";
    }
}
