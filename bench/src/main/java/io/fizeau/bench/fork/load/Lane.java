package io.fizeau.bench.fork.load;

import io.fizeau.bench.fork.load.ControlChannel.Delivering;
import io.fizeau.core.message.BenchmarkFrame;
import io.fizeau.core.message.ControlFrame;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Delivery;
import java.util.Objects;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * One connection of a load, on which its messages come back. Used by the loop's thread; its callbacks run on whichever thread delivers.
 */
public abstract class Lane implements ConnectionHandler {
    /** The number that tells this load's messages from those of others. */
    protected final int run;

    /** The length of each message. */
    protected final int messageBytes;

    private final ClientEnd end;
    private volatile @Nullable ControlChannel link; // once, by the loop's thread

    /**
     * A connection to be.
     *
     * @param end where it starts from.
     */
    protected Lane(final ClientEnd end) {
        this.end = end;
        this.run = end.run();
        this.messageBytes = end.settings().messageBytes();
    }

    /**
     * Connects it.
     *
     * @param delivering whose thread delivers from then on.
     * @throws io.fizeau.core.error.TransportException if there is no connection in time.
     */
    public final void connect(final Delivering delivering) {
        link = ControlChannel.connect(end, this, delivering);
    }

    /** {@return the way to the far end, once it is connected} */
    public final ControlChannel link() {
        return Objects.requireNonNull(link, "not connected");
    }

    /** {@return the connection, open or closed} */
    public final Connection connection() {
        return link().connection();
    }

    /** Closes the connection, if there is one. */
    public final void close() {
        final ControlChannel connected = link;
        if (connected != null) {
            connected.connection().close();
        }
    }

    @Override
    public final Delivery onMessage(
            final Connection from, final DirectBuffer buffer, final int offset, final int length) {
        if (length == messageBytes
                && BenchmarkFrame.run(buffer, offset) == run
                && BenchmarkFrame.messageBytes(buffer, offset) == length) {
            return onAnswer(buffer, offset, length);
        }
        if (ControlFrame.isControl(buffer, offset, length)) {
            final ControlChannel connected = link;
            if (connected != null) {
                connected.onControl(buffer, offset);
            }
        } else {
            onWrong();
        }
        return Delivery.CONSUMED;
    }

    /** A message of this run has come; of which phase is not checked. */
    protected abstract Delivery onAnswer(DirectBuffer buffer, int offset, int length);

    /** Something came that is no message of this run. */
    protected abstract void onWrong();
}
