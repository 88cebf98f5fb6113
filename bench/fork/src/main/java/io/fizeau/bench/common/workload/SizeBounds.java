package io.fizeau.bench.common.workload;

import io.fizeau.results.suite.SizeClass;
import java.util.List;

/**
 * The bounds of a workload's message lengths, in bytes including the header. Immutable.
 *
 * @param isEcho whether every response is as long as its request, so that the server can echo the request.
 * @param isConstant whether all requests have one length, and all responses have one length.
 * @param classes the size classes that occur, in ascending order.
 */
public record SizeBounds(
        int maxRequestBytes, int maxResponseBytes, boolean isEcho, boolean isConstant, List<SizeClass> classes) {
    /** Copies the list. */
    public SizeBounds {
        classes = List.copyOf(classes);
    }

    /** Returns the length of the largest request or response. */
    public int maxBytes() {
        return Math.max(maxRequestBytes, maxResponseBytes);
    }

    /** Returns the classes whose latency is reported separately: none if all messages are in one class. */
    public List<SizeClass> reportedClasses() {
        return classes.size() > 1 ? classes : List.of();
    }
}
