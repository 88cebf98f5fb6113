package io.fizeau.core.layer;

import io.fizeau.core.memory.MemoryAccount;
import java.util.Optional;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * The encoder and decoder of a {@link TransformLayer}. Each side of each connection has its own instance, which may
 * hold state such as a compressor or a counter.
 *
 * <p><b>Thread safety.</b> The sending thread calls {@link #encode} and {@link #onAccepted}, and the delivering thread
 * calls {@link #decode}. These threads may run concurrently, so the two directions must not share mutable state. If
 * callbacks can send concurrently with another thread, the layer holds a lock while it encodes and sends a message.
 *
 * <p><b>Memory.</b> Neither direction allocates in steady state. A transform counts its buffers and native state in a
 * {@link MemoryAccount}, which it closes in {@link #close}. If {@link #encode} or {@link #decode} throws {@link
 * io.fizeau.core.memory.MemoryBudgetExceededException}, the connection is rejected. The constructor must not reserve
 * memory.
 */
public interface Transform extends AutoCloseable {
    /**
     * Encodes a message. If the connection does not accept the result, this method may be called again with the same or
     * another message. Advance per-message state, such as a counter, in {@link #onAccepted} instead.
     *
     * @param message the read-only buffer that contains the message.
     * @param offset the index of the message's first byte.
     * @param length the message length in bytes, which may be 0.
     * @param target an array-backed buffer, written from index 0, with room for {@code length} plus the layer's
     *     {@linkplain TransformLayer#maxOverheadBytes max overhead}.
     * @return the encoded length in bytes.
     */
    int encode(DirectBuffer message, int offset, int length, MutableDirectBuffer target);

    /**
     * Returns the trailer if {@link #encode} does nothing but append it. A connection with {@link TrailerOffload} then does that in
     * place of {@link #encode} and {@link #onAccepted}. The default is empty.
     */
    default Optional<Trailer> trailer() {
        return Optional.empty();
    }

    /** Signals that the connection accepted the most recently encoded message. */
    default void onAccepted() {}

    /**
     * Decodes a received message. Called once per message; a redelivery after a retry reuses the result.
     *
     * @param encoded the read-only buffer that contains the untrusted input. It is valid only during delivery.
     * @param offset the index of the first encoded byte.
     * @param length the encoded length in bytes, which may be 0.
     * @param message a flyweight to {@linkplain DirectBuffer#wrap(DirectBuffer, int, int) wrap} around the decoded
     *     message, either in place in {@code encoded} or in a buffer of the transform that stays unchanged until the
     *     next call.
     */
    DecodeResult decode(DirectBuffer encoded, int offset, int length, DirectBuffer message);

    /**
     * Releases off-heap resources after the connection has closed. May run concurrently with {@link #encode} or
     * {@link #decode}, whose output is then discarded. Must be idempotent.
     */
    @Override
    default void close() {}

    /**
     * Returns why {@link #decode} last dropped or rejected a message, as a phrase without a full stop. The reason is
     * passed to the error handler; drops are reported once per connection.
     */
    default String rejectionReason() {
        return "the message is not valid for this layer";
    }
}
