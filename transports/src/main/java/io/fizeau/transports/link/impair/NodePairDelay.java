package io.fizeau.transports.link.impair;

import io.fizeau.core.settings.Quantity;
import java.util.List;
import java.util.stream.Stream;

/**
 * The delay between two cluster nodes.
 *
 * @param firstNode a zero-based node ID.
 * @param secondNode another node ID.
 * @param delayNs the one-way delay in either direction.
 */
public record NodePairDelay(int firstNode, int secondNode, long delayNs) {
    private static final int MAX_NODES = 31;
    private static final long MAX_DELAY_NS = 10_000_000_000L;

    boolean connects(final int senderId, final int receiverId) {
        return (senderId == firstNode && receiverId == secondNode)
                || (senderId == secondNode && receiverId == firstNode);
    }

    String text() {
        return firstNode + "-" + secondNode + "/" + Quantity.DURATION.format(delayNs);
    }

    static List<NodePairDelay> parse(final ImpairmentParameter parameter) {
        return Stream.of(parameter.value().split(";", -1))
                .map(item -> item.split("[-/]", -1))
                .map(parts -> parse(parameter, parts))
                .toList();
    }

    private static NodePairDelay parse(final ImpairmentParameter parameter, final String[] parts) {
        if (parts.length != 3 || parts[0].equals(parts[1])) {
            throw parameter.invalid("must list pairs of distinct nodes with a delay, such as 0-1/1ms;0-2/5ms");
        }
        return new NodePairDelay(
                parseNodeId(parameter, parts[0]),
                parseNodeId(parameter, parts[1]),
                new ImpairmentParameter(parameter.name(), parts[2]).timeNs(0, MAX_DELAY_NS));
    }

    private static int parseNodeId(final ImpairmentParameter parameter, final String text) {
        return (int) new ImpairmentParameter(parameter.name(), text).integer(0, MAX_NODES - 1);
    }
}
