package io.fizeau.plugins.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.search.SearchProcessor;
import org.jspecify.annotations.Nullable;

/** A fixed request and the check of its response, which is not buffered. Confined to the event loop. */
final class CheckedExchange extends Exchange {
    final byte[] message;
    final long deadlineNs;

    private final RequestTemplate template;
    // Written as the response arrives.
    private @Nullable SearchProcessor unfinishedSearch;

    CheckedExchange(final RequestTemplate template, final byte[] message, final long deadlineNs) {
        this.template = template;
        this.message = message;
        this.deadlineNs = deadlineNs;
        this.unfinishedSearch = template.expectedText == null ? null : template.expectedText.newSearchProcessor();
    }

    @Override
    void onContent(final ByteBuf content) {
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
        return unfinishedSearch == null ? "" : "body without the expected text";
    }
}
