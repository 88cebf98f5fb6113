package io.fizeau.transports.http;

import io.fizeau.transports.framing.ReceiveBuffer;
import java.net.ProtocolException;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.function.Consumer;

/** Copies a response body into a buffer and reports a body that exceeds the limit. Not thread-safe. */
final class BoundedBodySubscriber implements HttpResponse.BodySubscriber<Boolean> {
    private final ReceiveBuffer target;
    private final int limitBytes;
    private final Consumer<ProtocolException> onTooLong;
    private final CompletableFuture<Boolean> completion = new CompletableFuture<>();
    private boolean isTooLong;

    BoundedBodySubscriber(
            final ReceiveBuffer target, final int limitBytes, final Consumer<ProtocolException> onTooLong) {
        this.onTooLong = onTooLong;
        this.target = target;
        this.limitBytes = limitBytes;
    }

    @Override
    public CompletionStage<Boolean> getBody() {
        return completion;
    }

    @Override
    public void onSubscribe(final Flow.Subscription newSubscription) {
        newSubscription.request(Long.MAX_VALUE);
    }

    @Override
    public void onNext(final List<ByteBuffer> chunks) {
        if (isTooLong) {
            return;
        }
        for (final ByteBuffer chunk : chunks) {
            final int count = chunk.remaining();
            if (count > limitBytes - target.available()) {
                isTooLong = true;
                onTooLong.accept(new ProtocolException("the response body exceeds " + limitBytes + " bytes"));
                return;
            }
            if (count > 0) {
                target.ensureWritable(count);
                target.writableBuffer().put(chunk);
                target.advanceWriterIndex(count);
            }
        }
    }

    @Override
    public void onError(final Throwable cause) {
        completion.completeExceptionally(cause);
    }

    @Override
    public void onComplete() {
        completion.complete(Boolean.TRUE);
    }
}
