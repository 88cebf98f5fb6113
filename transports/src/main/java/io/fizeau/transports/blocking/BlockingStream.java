package io.fizeau.transports.blocking;

import io.fizeau.core.address.Address;
import io.fizeau.transports.framing.FrameWriter;
import io.fizeau.transports.framing.ReceiveBuffer;
import io.fizeau.transports.socket.PeerRejectedException;
import java.io.IOException;

/**
 * The duplex byte stream of one connection over a blocking socket.
 *
 * <p><b>Thread safety.</b> The delivering thread calls {@link #connect()}, {@link #accept()} and {@link #read}. One
 * thread at a time calls {@link #write}, possibly concurrently with a read. Any thread may call {@link #close()} at any
 * time, which unblocks all other calls.
 *
 * @implSpec Reads and writes should not allocate in the steady state.
 */
public interface BlockingStream {
    /** Returns an estimate of the heap bytes that the stream retains in addition to a socket, for the memory budget. */
    default int estimatedHeapBytes() {
        return 0;
    }

    /**
     * Connects and performs the client handshake, if any. Blocks for at most the connect timeout. Called once, on a
     * client stream.
     *
     * @throws PeerRejectedException if the peer violates the protocol or is not trusted.
     * @throws IOException if the connect is refused or times out.
     */
    void connect() throws IOException;

    /**
     * Performs the server handshake, if any. Blocks; the listener closes the stream on timeout. Called once, on an
     * accepted stream, by the connection's thread.
     *
     * @throws PeerRejectedException if the peer violates the protocol or is not trusted.
     * @throws IOException if the connection is broken.
     */
    void accept() throws IOException;

    /**
     * Performs one blocking read.
     *
     * @param in a buffer from {@link #newReceiveBuffer} with free space.
     * @return the number of bytes read, 0 on timeout, or -1 at EOF.
     * @throws PeerRejectedException if the peer violates the protocol.
     * @throws IOException if the connection is broken.
     */
    int read(ReceiveBuffer in) throws IOException;

    /**
     * Writes all pending bytes, blocking as needed.
     *
     * @param out a writer from {@link #newFrameWriter}. Only its buffer's position and limit may change.
     * @throws IOException if the connection is broken. No further write is possible.
     */
    void write(FrameWriter out) throws IOException;

    /**
     * Half-closes the stream: the peer reads EOF after the written bytes and can still send. Called once, by the
     * writing thread. If the socket has no read timeout and supports one, this method sets it.
     *
     * @throws IOException if the connection is broken.
     */
    void shutdownOutput() throws IOException;

    /** Closes the stream, gracefully if that is possible without waiting. Idempotent. */
    void close();

    /**
     * Aborts the stream without notifying the peer or blocking, and unblocks a pending {@link #close()}. Idempotent.
     *
     * @implSpec The default calls {@link #close()}, which suits streams whose close never blocks.
     */
    default void abort() {
        close();
    }

    /** Returns the peer's address. */
    Address remoteAddress();

    /**
     * Creates an empty buffer for {@link #read}. The default is array-backed.
     *
     * @param capacityBytes the initial capacity.
     */
    default ReceiveBuffer newReceiveBuffer(final int capacityBytes) {
        return ReceiveBuffer.onHeap(capacityBytes);
    }

    /**
     * Creates an empty writer for {@link #write}. The default is array-backed.
     *
     * @param batchBytes the size to which its buffer may grow before it must be written.
     */
    default FrameWriter newFrameWriter(final int batchBytes) {
        return FrameWriter.onHeap(batchBytes);
    }
}
