package io.fizeau.transports.link.relay;

import io.fizeau.transports.link.impair.ImpairedPath;
import io.fizeau.transports.link.impair.Impairment;
import io.fizeau.transports.link.impair.LinkDirection;
import io.fizeau.transports.link.impair.PathImpairment;
import io.fizeau.transports.link.impair.PathLimits;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * All impaired paths of a link. The paths are confined to the relay thread.
 *
 * @param impairment the impairment that they apply.
 * @param toServer the client-to-server path.
 * @param toClient the server-to-client path.
 * @param nodeCount the number of cluster nodes that also use the link.
 * @param interNodePaths one path for each ordered pair of nodes.
 */
public record LinkPaths(
        Impairment impairment,
        ImpairedPath toServer,
        ImpairedPath toClient,
        int nodeCount,
        List<ImpairedPath> interNodePaths) {
    /** The node ID that stands for the client of a cluster. Its packets take the paths between client and server. */
    public static final int CLIENT_ID = 15;

    private static final int PACKET_BYTES = 2048;
    private static final int MIN_CAPACITY_PACKETS = 8192;
    private static final int MIN_SHARE_PACKETS = 1024;
    private static final int MAX_CAPACITY_PACKETS = 1 << 15;
    private static final long EXPECTED_MAX_PACKETS_PER_SECOND = 100_000;
    private static final long NS_PER_SECOND = 1_000_000_000L;
    private static final int SMALL_PACKET_BYTES = 64;
    private static final int INTER_NODE_CAPACITY_PACKETS = 2048;

    /** Copies the list. */
    public LinkPaths {
        interNodePaths = List.copyOf(interNodePaths);
    }

    /**
     * Creates paths with enough capacity for a fast sender.
     *
     * @param protectedBytes the number of leading bytes of a packet that are never corrupted.
     * @param framingBytes the per-packet overhead on the wire.
     */
    public static LinkPaths of(final Impairment impairment, final int protectedBytes, final int framingBytes) {
        return new LinkPaths(
                impairment,
                path(impairment, LinkDirection.TO_SERVER, 1, protectedBytes, framingBytes),
                path(impairment, LinkDirection.TO_CLIENT, 1, protectedBytes, framingBytes),
                0,
                List.of());
    }

    /** Returns a copy with new paths between the given number of cluster nodes. */
    public LinkPaths withNodes(final int count, final int protectedBytes, final int framingBytes) {
        final PathLimits limits =
                new PathLimits(INTER_NODE_CAPACITY_PACKETS, PACKET_BYTES, protectedBytes, framingBytes);
        final List<ImpairedPath> paths = new ArrayList<>();
        for (int senderId = 0; senderId < count; senderId++) {
            for (int receiverId = 0; receiverId < count; receiverId++) {
                if (senderId != receiverId) {
                    paths.add(impairment.newPath(senderId, receiverId, limits));
                }
            }
        }
        return new LinkPaths(impairment, toServer, toClient, count, paths);
    }

    /** Returns the path from one node to another, or null if there is no such pair. */
    public @Nullable ImpairedPath pathBetween(final int senderId, final int receiverId) {
        if (senderId == CLIENT_ID || receiverId == CLIENT_ID) {
            return senderId == CLIENT_ID ? toServer : toClient;
        }
        return senderId < 0
                        || senderId >= nodeCount
                        || receiverId < 0
                        || receiverId >= nodeCount
                        || senderId == receiverId
                ? null
                : interNodePaths.get(
                        senderId * (nodeCount - 1) + (receiverId < senderId ? receiverId : receiverId - 1));
    }

    /** Returns the path of a direction. */
    public ImpairedPath path(final LinkDirection direction) {
        return direction == LinkDirection.TO_SERVER ? toServer : toClient;
    }

    /** Returns the earliest release time across all paths. */
    public long nextReleaseNs(final long nowNs) {
        long earliestNs = earliest(nowNs, toServer.nextReleaseNs(), toClient.nextReleaseNs());
        for (int i = 0; i < interNodePaths.size(); i++) {
            earliestNs = earliest(nowNs, earliestNs, interNodePaths.get(i).nextReleaseNs());
        }
        return earliestNs;
    }

    /** Returns the earlier of two release times, each of which may be {@link Long#MAX_VALUE} for none. */
    public static long earliest(final long nowNs, final long firstNs, final long secondNs) {
        if (firstNs == Long.MAX_VALUE || secondNs == Long.MAX_VALUE) {
            return Math.min(firstNs, secondNs);
        }
        return firstNs - nowNs < secondNs - nowNs ? firstNs : secondNs;
    }

    /** Creates one of {@code pathCount} paths that share the relay's packet rate. */
    public static ImpairedPath path(
            final Impairment impairment,
            final LinkDirection direction,
            final int pathCount,
            final int protectedBytes,
            final int framingBytes) {
        final PathImpairment pathImpairment = impairment.direction(direction);
        final long maxDelayNs = pathImpairment.delayNs() + pathImpairment.jitterNs() + pathImpairment.reorderHoldNs();
        final long queuedPackets = pathImpairment.queueBytes() / SMALL_PACKET_BYTES;
        final long capacity = Math.max(
                        MIN_SHARE_PACKETS,
                        (MIN_CAPACITY_PACKETS + maxDelayNs * EXPECTED_MAX_PACKETS_PER_SECOND / NS_PER_SECOND)
                                / pathCount)
                + queuedPackets;
        return impairment.newPath(
                direction,
                new PathLimits(
                        (int) Math.min(MAX_CAPACITY_PACKETS, capacity), PACKET_BYTES, protectedBytes, framingBytes));
    }
}
