package io.fizeau.plugins.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpResponseStatus;

/** The POST of one message. It buffers the response, and aborts the channel if that is invalid. Confined to the event loop. */
final class MessageExchange extends Exchange {
    /** On the heap, so it needs no release. */
    final ByteBuf content;

    private final ClientChannel<?> channel;
    private boolean hasSucceeded;

    MessageExchange(final ClientChannel<?> channel, final int maxMessageBytes) {
        this.channel = channel;
        this.content = Unpooled.buffer(0, maxMessageBytes);
    }

    @Override
    void onContent(final ByteBuf chunk) {
        if (chunk.readableBytes() > content.maxWritableBytes()) {
            channel.abort("its response exceeds maxMessage=" + content.maxCapacity() + " bytes");
        } else {
            content.writeBytes(chunk, chunk.readerIndex(), chunk.readableBytes());
        }
    }

    void onComplete() {
        if (status() != HttpResponseStatus.OK.code() && status() != HttpResponseStatus.NO_CONTENT.code()) {
            channel.abort("it responded with status " + status());
        }
        hasSucceeded = !channel.hasFailed();
    }

    boolean hasSucceeded() {
        return hasSucceeded;
    }
}
