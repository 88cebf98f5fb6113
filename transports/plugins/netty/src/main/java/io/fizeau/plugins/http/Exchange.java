package io.fizeau.plugins.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.search.SearchProcessor;
import io.netty.handler.codec.http.HttpStatusClass;
import org.jspecify.annotations.Nullable;

/** One request and the check of its response, which is not buffered. Confined to the event loop. */
final class Exchange {
    final byte[] message;
    final long deadlineNs;

    private final RequestTemplate template;
    // Written as the response arrives.
    private int status;
    private @Nullable SearchProcessor unfinishedSearch;

    Exchange(final RequestTemplate template, final byte[] message, final long deadlineNs) {
        this.template = template;
        this.message = message;
        this.deadlineNs = deadlineNs;
    }

    /** Starts the response, unless the status is that of an interim response. */
    void onStatus(final int code) {
        if (!HttpStatusClass.INFORMATIONAL.contains(code)) {
            status = code;
            unfinishedSearch = template.expectedText == null ? null : template.expectedText.newSearchProcessor();
        }
    }

    void onContent(final ByteBuf content) {
        if (unfinishedSearch != null && content.forEachByte(unfinishedSearch) >= 0) {
            unfinishedSearch = null;
        }
    }

    boolean hasStatus() {
        return status != 0;
    }

    boolean isOverdue(final long nowNs) {
        return nowNs - deadlineNs > 0;
    }

    /** Returns what is wrong with the complete response; empty if nothing is. */
    String mismatch() {
        if (!template.expects(status)) {
            return "status " + status;
        }
        return unfinishedSearch == null ? "" : "body without the expected text";
    }
}
