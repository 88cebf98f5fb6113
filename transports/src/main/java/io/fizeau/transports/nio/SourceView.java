package io.fizeau.transports.nio;

import io.fizeau.core.layer.Trailer;
import io.fizeau.transports.framing.FrameWriter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.SocketChannel;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A thread's view of the off-heap buffer from which it keeps sending. A socket needs a {@link ByteBuffer} whose position it may
 * move, which the caller's is not. One view per thread, and not per connection, bounds the memory that views retain.
 */
final class SourceView {
    /** Creating a view allocates, so a thread that alternates between buffers must not replace it each time. */
    private static final int SENDS_PER_NEW_VIEW = 256;

    private static final ThreadLocal<SourceView> VIEWS = ThreadLocal.withInitial(SourceView::new);

    private final ByteBuffer[] parts = new ByteBuffer[3];
    private final ByteBuffer trailer = ByteBuffer.allocateDirect(Trailer.BYTES).order(ByteOrder.LITTLE_ENDIAN);
    private @Nullable ByteBuffer viewed; // written by the owning thread, as is missesUntilNewView
    private int missesUntilNewView;

    private SourceView() {}

    /** Returns the calling thread's view, set to a message; null if the message must be copied. */
    static @Nullable SourceView of(final DirectBuffer buffer, final int offset, final int length) {
        final ByteBuffer source = buffer.byteBuffer();
        if (source == null || !source.isDirect()) {
            return null;
        }
        buffer.boundsCheck(offset, length);
        final SourceView view = VIEWS.get();
        return view.select(source, buffer.wrapAdjustment() + offset, length) ? view : null;
    }

    @SuppressWarnings("ReferenceEquality") // equals compares the content
    private boolean select(final ByteBuffer source, final int start, final int length) {
        if (source != viewed) {
            if (--missesUntilNewView > 0) {
                return false;
            }
            viewed = source;
            parts[1] = source.duplicate();
        }
        missesUntilNewView = SENDS_PER_NEW_VIEW;
        parts[1].limit(start + length).position(start);
        return true;
    }

    /** Writes the message, framed by a writer, with one gathering write, and returns the bytes that the socket has taken. */
    int write(final SocketChannel socket, final FrameWriter writer) throws IOException {
        parts[0] = writer.prefix(parts[1].remaining());
        if (!writer.hasTrailer()) {
            return (int) socket.write(parts, 0, 2);
        }
        parts[2] = trailer.clear().putInt(0, writer.trailerOf(parts[1]));
        return (int) socket.write(parts);
    }
}
