package io.fizeau.plugins.http;

import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http.HttpStatusClass;

/** One request of a client, which receives its response. Confined to the event loop. */
abstract class Exchange {
    private int status; // written as the response arrives

    /** Starts the response, unless the status is that of an interim response. */
    final void onStatus(final int code) {
        if (!HttpStatusClass.INFORMATIONAL.contains(code)) {
            status = code;
        }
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
