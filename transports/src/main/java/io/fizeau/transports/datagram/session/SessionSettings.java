package io.fizeau.transports.datagram.session;

import io.fizeau.core.memory.MemoryBudget;
import java.util.concurrent.TimeUnit;
import org.agrona.BitUtil;

/**
 * The settings shared by the sessions of a node.
 *
 * @param protocolFactory the factory of the reliability protocol.
 * @param maxMessageBytes the maximum message length; must match the peer.
 * @param maxDatagramBytes the maximum datagram length, including the header; must match the peer.
 * @param windowDatagrams the receive window in data datagrams; must match the peer.
 * @param isBatched whether messages are batched until a flush.
 * @param isDirect whether buffers are off-heap, for sockets.
 * @param connectTimeoutNs the handshake timeout.
 * @param idleTimeoutNs the time without a received datagram after which the peer is considered lost.
 */
public record SessionSettings(
        ReliabilityProtocolFactory protocolFactory,
        int maxMessageBytes,
        int maxDatagramBytes,
        int windowDatagrams,
        boolean isBatched,
        boolean isDirect,
        long connectTimeoutNs,
        long idleTimeoutNs) {
    /** The time for which a cookie is valid, and for which the ID of a closed connection is retained. */
    public static final long COOKIE_LIFETIME_NS = TimeUnit.SECONDS.toNanos(3);

    /** The initial retransmission interval of OPEN. It doubles up to {@link #MAX_OPEN_RETRY_NS}. */
    static final long INITIAL_OPEN_RETRY_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** The maximum retransmission interval of OPEN. */
    static final long MAX_OPEN_RETRY_NS = TimeUnit.MILLISECONDS.toNanos(400);

    /** The RTT that is assumed until the first sample. RFC 9002 section 6.2.2 uses 333 ms for the Internet. */
    static final long DEFAULT_RTT_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final int KEEP_ALIVES_PER_TIMEOUT = 4;
    private static final int PINGS_PER_KEEP_ALIVE = 4;

    /** Returns the calculated heap size of one session's receive buffers. */
    public long receiveMemoryBytes() {
        return (long) protocolFactory.receiveBufferWindows()
                        * BitUtil.findNextPositivePowerOfTwo(windowDatagrams)
                        * maxDatagramBytes
                + (protocolFactory.supportsFragmentation() ? MemoryBudget.arrayBytes(maxMessageBytes) : 0);
    }

    /** Returns the calculated size of one session's send buffers. */
    public long sendMemoryBytes() {
        if (!protocolFactory.supportsFragmentation()) {
            return maxDatagramBytes;
        }
        final int segmentsPerMessage = maxMessageBytes / (maxDatagramBytes - protocolFactory.overheadBytes()) + 2;
        return (long) BitUtil.findNextPositivePowerOfTwo(Math.max(windowDatagrams, segmentsPerMessage))
                * maxDatagramBytes;
    }

    /** Returns the idle time before the first keep-alive PING. */
    long keepAliveNs() {
        return idleTimeoutNs / KEEP_ALIVES_PER_TIMEOUT;
    }

    /** Returns the interval between PINGs. It is short because an impaired link also loses PINGs and PONGs. */
    long pingIntervalNs() {
        return keepAliveNs() / PINGS_PER_KEEP_ALIVE;
    }

    ProtocolSettings protocolSettings(
            final long initialSendSequence, final long initialReceiveSequence, final long initialRttNs) {
        return new ProtocolSettings(
                maxMessageBytes,
                maxDatagramBytes,
                windowDatagrams,
                isBatched,
                isDirect,
                initialSendSequence,
                initialReceiveSequence,
                initialRttNs);
    }
}
