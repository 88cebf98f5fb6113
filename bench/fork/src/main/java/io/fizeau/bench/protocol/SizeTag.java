package io.fizeau.bench.protocol;

import io.fizeau.results.suite.SizeClass;

/**
 * The header tag of a message in a workload with several sizes: the response length in the low 28 bits, and the
 * {@link SizeClass} in the high 4 bits. The response repeats the request's tag, so neither side keeps state per message.
 * Stateless.
 */
public final class SizeTag {
    private static final int LENGTH_BITS = 28;

    private SizeTag() {}

    /** Returns the tag of a request and its response, whose lengths are at most {@link SizeClass#MAX_BYTES}. */
    public static int of(final int requestBytes, final int responseBytes) {
        return (SizeClass.of(requestBytes, responseBytes).index() << LENGTH_BITS) | responseBytes;
    }

    /** Returns the length of the response. */
    public static int responseBytes(final int tag) {
        return tag & ((1 << LENGTH_BITS) - 1);
    }

    /** Returns the index of the size class, from 0 to 15. A corrupt tag may name no class. */
    public static int classIndex(final int tag) {
        return tag >>> LENGTH_BITS;
    }
}
