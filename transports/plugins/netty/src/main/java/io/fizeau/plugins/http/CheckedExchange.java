package io.fizeau.plugins.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.search.SearchProcessor;
import org.jspecify.annotations.Nullable;

/** A fixed request and the check of its response, which is not buffered. Confined to the event loop. */
final class CheckedExchange extends Exchange {
    final byte[] message;

    private final long sendNs;
    private final long deadlineNs;
    private final RequestTemplate template;
    // Written as the response arrives.
    private @Nullable SearchProcessor unfinishedSearch;
    private long firstByteNs;
    private String location = "";
    private boolean wasRefused;
    private boolean needsGrpcStatus;
    private long contentBytes;
    private @Nullable String grpcFailure; // null until a status arrives

    CheckedExchange(final RequestTemplate template, final byte[] message, final long sendNs, final long timeoutNs) {
        this.template = template;
        this.message = message;
        this.needsGrpcStatus = template.url.isGrpc();
        this.sendNs = sendNs;
        this.deadlineNs = sendNs + timeoutNs;
        this.unfinishedSearch = template.expectedText == null ? null : template.expectedText.newSearchProcessor();
    }

    @Override
    void onResponseStart() {
        firstByteNs = System.nanoTime() - sendNs;
    }

    @Override
    void onRedirect(final String target) {
        location = target;
    }

    @Override
    void onGrpcStatus(final CharSequence code) {
        if (grpcFailure == null || grpcFailure.isEmpty()) {
            grpcFailure = GrpcCall.failure(code);
        }
    }

    @Override
    void onGrpcResponse() {
        needsGrpcStatus = true;
    }

    void onRefused() {
        wasRefused = true;
    }

    boolean wasRefused() {
        return wasRefused;
    }

    /** Returns the time from the send to the head of the response; 0 without one. */
    long firstByteNs() {
        return firstByteNs;
    }

    /** Returns the target of a redirect that is not expected; empty for any other response. */
    String unexpectedLocation() {
        return template.expects(status()) ? "" : location;
    }

    @Override
    void onContent(final ByteBuf content) {
        contentBytes += content.readableBytes();
        if (unfinishedSearch != null && content.forEachByte(unfinishedSearch) >= 0) {
            unfinishedSearch = null;
        }
    }

    boolean isOverdue(final long nowNs) {
        return nowNs - deadlineNs > 0;
    }

    /** Returns what is wrong with the complete response; empty if nothing is. */
    String mismatch() {
        if (!template.expects(status())) {
            return "status " + status();
        }
        if (grpcFailure == null && needsGrpcStatus) {
            return GrpcCall.NO_STATUS;
        }
        if (grpcFailure != null && !grpcFailure.isEmpty()) {
            return grpcFailure;
        }
        if (template.url.isGrpc() && contentBytes < GrpcCall.PREFIX_BYTES) {
            return "gRPC response without a message";
        }
        return unfinishedSearch == null ? "" : "body without the expected text";
    }
}
