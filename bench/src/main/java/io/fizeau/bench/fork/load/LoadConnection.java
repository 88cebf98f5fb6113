package io.fizeau.bench.fork.load;

import io.fizeau.bench.protocol.ControlFrame;
import io.fizeau.core.message.BenchmarkFrame;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Delivery;
import java.util.Objects;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * One connection of a load generator, and the handler of its responses. Used by the load generator's thread; callbacks
 * run on the delivering thread.
 */
public abstract class LoadConnection implements ConnectionHandler {
    /** The ID that distinguishes this load's messages from those of other runs. */
    protected final int runId;

    /** The length of each message. */
    protected final int messageBytes;

    private final ClientContext context;
    private volatile @Nullable ControlChannel controlChannel; // written once, by the load generator's thread

    /** Creates an unconnected instance. */
    protected LoadConnection(final ClientContext context) {
        this.context = context;
        this.runId = context.runId();
        this.messageBytes = context.settings().messageBytes();
    }

    /**
     * Connects to the server.
     *
     * @param deliveryThread the thread that delivers afterwards.
     * @throws io.fizeau.core.error.TransportException if the connection times out.
     */
    public final void connect(final DeliveryThread deliveryThread) {
        controlChannel = ControlChannel.connect(context, this, deliveryThread);
    }

    /** Returns the control channel; available after {@link #connect}. */
    public final ControlChannel controlChannel() {
        return Objects.requireNonNull(controlChannel, "not connected");
    }

    /** Returns the connection, which may be closed. */
    public final Connection connection() {
        return controlChannel().connection();
    }

    /** Closes the connection, if there is one. */
    public final void close() {
        final ControlChannel channel = controlChannel;
        if (channel != null) {
            channel.connection().close();
        }
    }

    @Override
    public final Delivery onMessage(
            final Connection sourceConnection, final DirectBuffer buffer, final int offset, final int length) {
        if (length == messageBytes
                && BenchmarkFrame.runId(buffer, offset) == runId
                && BenchmarkFrame.messageBytes(buffer, offset) == length) {
            return onResponse(buffer, offset, length);
        }
        if (ControlFrame.isControl(buffer, offset, length)) {
            final ControlChannel channel = controlChannel;
            if (channel != null) {
                channel.onControl(buffer, offset);
            }
        } else {
            onCorrupt();
        }
        return Delivery.CONSUMED;
    }

    /** Handles a response of this run. The phase has not been checked. */
    protected abstract Delivery onResponse(DirectBuffer buffer, int offset, int length);

    /** Handles a message that is neither a response of this run nor a control frame. */
    protected abstract void onCorrupt();
}
