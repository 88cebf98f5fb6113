package io.fizeau.transports.nio;

import io.fizeau.core.settings.CommonOptions;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.transports.framing.StreamFraming;
import io.fizeau.transports.loop.BaseTransport;
import io.fizeau.transports.socket.SocketOptions;

/**
 * The components and settings of an NIO node.
 *
 * @param transportName the transport name, for error messages.
 * @param family the socket family.
 * @param channelFactory the factory for plain or TLS channels.
 * @param framing the message framing.
 * @param waitStrategy how the node waits for input.
 * @param threadingMode the threading mode.
 * @param maxMessageBytes the maximum message length.
 * @param batchBytes the send batch size, or 0 to write each message immediately.
 * @param openTimeoutNs the timeout for connect, handshake and preface, of both outbound and inbound connections.
 * @param messageTimeoutNs how long a partial message on an inbound connection may make no progress.
 */
public record NioStack(
        String transportName,
        SocketFamily family,
        ChannelFactory channelFactory,
        StreamFraming framing,
        NioWaitStrategy waitStrategy,
        ThreadingMode threadingMode,
        int maxMessageBytes,
        int batchBytes,
        long openTimeoutNs,
        long messageTimeoutNs) {
    /**
     * Creates a stack over TCP.
     *
     * @param settings values for the socket options, {@link NioWaitStrategy#OPTION} and the common options.
     */
    public static NioStack overTcp(
            final String transportName,
            final Settings settings,
            final ThreadingMode threadingMode,
            final ChannelFactory channelFactory,
            final StreamFraming framing) {
        final SocketOptions options = SocketOptions.of(settings);
        return new NioStack(
                transportName,
                new InetFamily(transportName, options),
                channelFactory,
                framing,
                settings.get(NioWaitStrategy.OPTION),
                threadingMode,
                options.maxMessageBytes(),
                options.batchBytes(),
                options.connectTimeoutNs(),
                settings.get(SocketOptions.MESSAGE_TIMEOUT).toNanos());
    }

    /**
     * Returns the guarantees common to all NIO transports.
     *
     * @param livenessTimeoutNs the maximum time to detect a dead peer.
     */
    public static Guarantees guarantees(
            final int maxMessageBytes,
            final long livenessTimeoutNs,
            final NioWaitStrategy waitStrategy,
            final ThreadingMode threadingMode) {
        return BaseTransport.reliableGuarantees(
                        maxMessageBytes,
                        livenessTimeoutNs,
                        Guarantee.DUPLEX,
                        Guarantee.CROSSES_PROCESSES,
                        Guarantee.REJECTS_GARBAGE)
                .with(waitStrategy.ioModel(threadingMode == ThreadingMode.INTERNAL));
    }

    /** Opens a node, which the caller must close. */
    public Node open(final Settings settings, final NodeContext context) {
        return NioNode.open(this, settings.get(CommonOptions.IDLE).newStrategy(), context);
    }
}
