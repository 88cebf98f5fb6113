package io.fizeau.bench.fork.load;

import io.fizeau.bench.protocol.ControlFrame;
import io.fizeau.bench.protocol.MessageCheck;
import io.fizeau.bench.protocol.ServerRole;
import io.fizeau.bench.protocol.SizeTag;
import io.fizeau.core.message.BenchmarkFrame;
import io.fizeau.core.message.MessageContent;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Delivery;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * One connection of a load generator, and the handler of its responses. Used by the load generator's thread; callbacks
 * run on the delivering thread.
 */
public abstract class LoadConnection implements ConnectionHandler {
    /** The ID that distinguishes this load's messages from those of other runs. */
    protected final int runId;

    /** The length of each message, or of the largest one if the workload has several sizes. */
    protected final int messageBytes;

    private final ClientContext context;
    private final boolean hasSizeTags;
    private volatile @Nullable ControlChannel controlChannel; // written by the load generator's thread

    /** Creates an unconnected instance. */
    protected LoadConnection(final ClientContext context) {
        this.context = context;
        this.runId = context.runId();
        this.messageBytes = context.settings().messageBytes();
        this.hasSizeTags = context.settings().workload().sizes().isPresent();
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

    /**
     * Like {@link #connect}, for connections of one context. Up to {@link ClientContext#concurrentConnects} handshakes overlap.
     *
     * @throws io.fizeau.core.error.TransportException if a connection times out; the caller must close all.
     */
    public static void connectAll(
            final List<? extends LoadConnection> connections, final DeliveryThread deliveryThread) {
        int from = 0;
        while (from < connections.size()) {
            final LoadConnection first = connections.get(from);
            final List<? extends LoadConnection> batch =
                    connections.subList(from, Math.min(connections.size(), from + first.context.concurrentConnects()));
            final List<ControlChannel> channels = ControlChannel.connectAll(first.context, batch, deliveryThread);
            for (int i = 0; i < batch.size(); i++) {
                final LoadConnection connection = batch.get(i);
                connection.controlChannel = channels.get(i);
                channels.get(i).pollNodePeriodically(++from);
            }
        }
    }

    /**
     * Starts an echo phase on all connections, and blocks for one round trip. See {@link ControlChannel#begin}.
     *
     * @throws io.fizeau.core.error.TransportException if the server does not respond in time.
     */
    public static void beginAll(
            final List<? extends LoadConnection> connections, final MessageCheck check, final int phase) {
        forEachChannel(
                connections, channel -> channel.sendBegin(ServerRole.ECHO, check, connections.get(0).runId, phase, 0));
        forEachChannel(connections, ControlChannel::awaitBegin);
    }

    /**
     * Returns the server's counters for each connection, and blocks for one round trip.
     *
     * @throws io.fizeau.core.error.TransportException if the server does not respond in time.
     */
    public static List<ServerProgress> requestProgress(final List<? extends LoadConnection> connections) {
        final List<ServerProgress> progress = new ArrayList<>(connections.size());
        forEachChannel(connections, ControlChannel::sendProgressRequest);
        forEachChannel(connections, channel -> progress.add(channel.awaitProgress()));
        return progress;
    }

    private static void forEachChannel(
            final List<? extends LoadConnection> connections, final Consumer<ControlChannel> action) {
        for (int i = 0; i < connections.size(); i++) {
            final ControlChannel channel = connections.get(i).controlChannel();
            action.accept(channel);
            channel.pollNodePeriodically(i + 1);
        }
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
        return dispatch(buffer, offset, length);
    }

    /** Passes a message to the method for its type. */
    protected final Delivery dispatch(final DirectBuffer buffer, final int offset, final int length) {
        if ((hasSizeTags ? hasTaggedLength(buffer, offset, length) : length == messageBytes)
                && BenchmarkFrame.runId(buffer, offset) == runId
                && BenchmarkFrame.messageBytes(buffer, offset) == length) {
            return onResponse(buffer, offset, length);
        }
        if (ControlFrame.isControl(buffer, offset, length)) {
            onControl(buffer, offset);
        } else {
            onCorrupt();
        }
        return Delivery.CONSUMED;
    }

    /** Handles a control frame. An override must call this method. */
    protected void onControl(final DirectBuffer buffer, final int offset) {
        final ControlChannel channel = controlChannel;
        if (channel != null) {
            channel.onControl(buffer, offset);
        }
    }

    private static boolean hasTaggedLength(final DirectBuffer buffer, final int offset, final int length) {
        return length >= BenchmarkFrame.HEADER_BYTES
                && SizeTag.responseBytes(BenchmarkFrame.tag(buffer, offset)) == length;
    }

    /** Returns whether every byte of a response in a verification phase is correct. */
    final boolean isIntact(
            final MessageContent content, final DirectBuffer buffer, final int offset, final int length) {
        return hasSizeTags ? content.isPayloadIntact(buffer, offset, length) : content.isIntact(buffer, offset, length);
    }

    /** Handles a response of this run. The phase has not been checked. */
    protected abstract Delivery onResponse(DirectBuffer buffer, int offset, int length);

    /** Handles a message that is neither a response of this run nor a control frame. */
    protected abstract void onCorrupt();
}
