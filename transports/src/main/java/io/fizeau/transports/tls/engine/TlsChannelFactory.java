package io.fizeau.transports.tls.engine;

import io.fizeau.core.address.Address;
import io.fizeau.transports.nio.ChannelFactory;
import io.fizeau.transports.nio.ConnectionChannel;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;

/**
 * Creates the TLS channels of a node. They share this factory's scratch buffers, so a connection holds only leftover
 * bytes. If other threads send, each connection gets its own output buffer after the handshake. Confined to the polling
 * thread.
 */
public final class TlsChannelFactory implements ChannelFactory {
    /** The buffer size: four records of the maximum size, which one system call can transfer. */
    private static final int BUFFER_BYTES = 4 * (17 << 10);

    private final TlsContexts contexts;
    private final boolean isSingleThreaded;
    private final ByteBuffer networkIn;
    private final ByteBuffer networkOut;
    private final ByteBuffer plaintext;

    /**
     * Creates the factory for a node.
     *
     * @param contexts the keys and trust anchors.
     * @param isSingleThreaded whether the polling thread is also the only sending thread.
     */
    public TlsChannelFactory(final TlsContexts contexts, final boolean isSingleThreaded) {
        this.contexts = contexts;
        this.isSingleThreaded = isSingleThreaded;
        this.networkIn = allocate();
        this.networkOut = allocate();
        this.plaintext = allocate();
    }

    @Override
    public ConnectionChannel newChannel(
            final SocketChannel socket, final Address remoteAddress, final boolean isAccepted) {
        return new TlsChannel(
                socket, contexts.newEngine(isAccepted), networkIn, plaintext, networkOut, isSingleThreaded);
    }

    private ByteBuffer allocate() {
        return contexts.prefersNativeMemory()
                ? ByteBuffer.allocateDirect(BUFFER_BYTES)
                : ByteBuffer.allocate(BUFFER_BYTES);
    }
}
