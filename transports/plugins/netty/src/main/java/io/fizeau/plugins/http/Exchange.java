package io.fizeau.plugins.http;

import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http.HttpStatusClass;

/** One request of a client, which receives its response. Confined to the event loop. */
abstract class Exchange {
    // Written as the response arrives.
    private int status;
    private boolean awaitsContent;

    /** Starts the response, unless the status is that of an interim response. */
    final void onStatus(final int code) {
        if (!HttpStatusClass.INFORMATIONAL.contains(code)) {
            status = code;
            onResponseStart();
        }
    }

    /** Called when the head of the final response has arrived. */
    void onResponseStart() {}

    /** Receives the header {@code Location} of a redirect. */
    void onRedirect(final String location) {}

    /** Receives the field {@code grpc-status} of the headers or of the trailers. */
    void onGrpcStatus(final CharSequence code) {}

    /** Called if the response is that of a gRPC call, which must have a {@code grpc-status}. */
    void onGrpcResponse() {}

    /** Returns whether the response has announced content, of which nothing has arrived. Only HTTP/2 sets it. */
    final boolean awaitsContent() {
        return awaitsContent;
    }

    final void setAwaitsContent(final boolean value) {
        awaitsContent = value;
    }

    final boolean isRedirect() {
        return HttpStatusClass.REDIRECTION.contains(status);
    }

    /** Receives a chunk of the response's content. The caller keeps ownership of the buffer. */
    abstract void onContent(ByteBuf content);

    final boolean hasStatus() {
        return status != 0;
    }

    final int status() {
        return status;
    }
}
