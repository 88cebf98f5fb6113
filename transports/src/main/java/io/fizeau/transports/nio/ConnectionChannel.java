package io.fizeau.transports.nio;

import io.fizeau.transports.socket.PeerRejectedException;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * The byte stream of one connection over a non-blocking socket.
 *
 * <p><b>Thread safety.</b> {@link #handshake()}, {@link #read} and {@link #hasBufferedInput()} are called by the polling
 * thread. {@link #write} is called by one thread at a time, possibly concurrently with a read. {@link #wantsWrite()}
 * and {@link #close()} may be called by any thread.
 *
 * @implSpec {@code read} must not write to the socket. If the input requires a response, such as a TLS key update, the
 *     channel buffers it and returns true from {@link #wantsWrite()}; the connection then calls {@link #write}.
 *     Buffering is bounded in both directions. The steady state should not allocate.
 */
public interface ConnectionChannel {
    /** Returns an estimate of the heap bytes that the channel retains, for the memory budget. */
    default int retainedHeapBytes() {
        return 0;
    }

    /**
     * Advances the handshake without blocking. Called once the socket is connected, and then on each readiness event
     * until complete.
     *
     * @return true if the handshake is complete.
     * @throws PeerRejectedException if the peer violates the protocol or is not trusted.
     * @throws IOException if the connection failed.
     */
    boolean handshake() throws IOException;

    /**
     * Reads available bytes.
     *
     * @param target the destination, with at least one byte remaining.
     * @return the number of bytes read, possibly 0, or -1 after an orderly shutdown.
     * @throws PeerRejectedException if the peer violated the protocol.
     * @throws IOException if the connection failed or ended abruptly.
     */
    int read(ByteBuffer target) throws IOException;

    /**
     * Writes buffered output, then as much of the source as possible.
     *
     * @param source the bytes, possibly none. It is not consumed while buffered output remains.
     * @return the number of bytes consumed from the source.
     * @throws PeerRejectedException if earlier input from the peer made writing impossible. The connection then closes
     *     without waiting for end of stream.
     * @throws IOException if the connection failed.
     */
    int write(ByteBuffer source) throws IOException;

    /**
     * Returns whether input has already been read from the socket, so that {@link #read} or {@link #handshake()} must
     * be called again without waiting for the selector.
     */
    boolean hasBufferedInput();

    /** Returns whether output is buffered, so that {@link #write} must be called when the socket is writable. */
    boolean wantsWrite();

    /**
     * Half-closes the connection: the peer reads end of stream after the written data, and reading remains possible.
     * Called once by the writing thread after all data is written. Output that the socket does not accept immediately
     * is buffered.
     *
     * @throws IOException if the connection failed.
     */
    void shutdownOutput() throws IOException;

    /** Closes the socket after one non-blocking attempt to notify the peer. Idempotent. */
    void close() throws IOException;
}
