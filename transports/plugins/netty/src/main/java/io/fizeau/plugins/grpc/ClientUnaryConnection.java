package io.fizeau.plugins.grpc;

import io.fizeau.core.address.Address;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.SendStatus;
import io.fizeau.plugins.loop.PendingBytes;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A client that makes one unary call per message, with many calls in flight on one HTTP/2 connection. It delivers each
 * response when its call has completed. In the ordered mode, it first waits for the earlier calls.
 */
final class ClientUnaryConnection extends GrpcConnection {
    /** The limits of the calls in flight. A unary call has no other flow control. */
    private static final int MAX_CALLS = 4_096;

    private static final int MAX_REQUEST_BYTES = 8 << 20;

    private final ManagedChannel channel;
    private final boolean isOrdered;
    private final Queue<UnaryCall> orderedCalls = new ConcurrentLinkedQueue<>();
    private final AtomicInteger callCount = new AtomicInteger();
    private final PendingBytes requests;
    private volatile boolean isPaused; // written by the event loop, as are hasOpened and hasFailed
    private volatile boolean hasOpened;
    private volatile boolean hasFailed;

    ClientUnaryConnection(
            final GrpcNode node,
            final ManagedChannel channel,
            final Address remoteAddress,
            final ConnectionHandler handler) {
        super(node, remoteAddress, handler, false);
        this.channel = channel;
        this.isOrdered = node.ordersCalls();
        this.requests = new PendingBytes(MAX_REQUEST_BYTES, isOrdered);
    }

    /** Starts to connect, and returns this connection. */
    ClientUnaryConnection start() {
        driver.eventLoop().execute(() -> watch(channel.getState(true)));
        return this;
    }

    private void watch(final ConnectivityState previousState) {
        channel.notifyWhenStateChanged(previousState, () -> {
            final ConnectivityState state = channel.getState(false);
            if (state == ConnectivityState.READY && !hasOpened) {
                hasOpened = true;
                watch(state);
                dispatchOpen();
            } else if (state == ConnectivityState.CONNECTING && !hasOpened) {
                watch(state);
            } else {
                fail(); // gRPC would reconnect, but that would be another connection
            }
        });
    }

    private void fail() {
        hasFailed = true;
        dispatchClose(hasOpened ? CloseReason.PEER_LOST : CloseReason.UNREACHABLE);
    }

    @Override
    protected SendStatus writability() {
        if (hasFailed) {
            return SendStatus.CLOSED;
        }
        return isPaused || callCount.get() >= MAX_CALLS || requests.isFull()
                ? SendStatus.BACK_PRESSURED
                : SendStatus.ACCEPTED;
    }

    @Override
    protected void append(final DirectBuffer buffer, final int offset, final int length) {
        final UnaryCall listener = new UnaryCall(length);
        callCount.incrementAndGet();
        requests.add(length);
        if (isOrdered) {
            orderedCalls.add(listener);
        }
        final ClientCall<DirectBuffer, DirectBuffer> call = channel.newCall(EchoService.UNARY, CallOptions.DEFAULT);
        call.start(listener, new Metadata());
        call.request(1);
        // A new call serialises later if its channel has just lost the connection.
        final byte[] request = new byte[length];
        buffer.getBytes(offset, request);
        call.sendMessage(new UnsafeBuffer(request));
        call.halfClose();
    }

    /** gRPC does not report when a request has been written, so only its completion shows that. */
    @Override
    protected SendStatus flushStatus() {
        if (callCount.get() == 0) {
            return SendStatus.ACCEPTED;
        }
        return hasFailed || lifecycle.isClosed() ? SendStatus.CLOSED : SendStatus.BACK_PRESSURED;
    }

    @Override
    protected SendStatus halfClose() {
        return flushStatus();
    }

    @Override
    protected void closeChannel() {
        channel.shutdownNow();
    }

    @Override
    protected void pauseReading() {
        isPaused = true;
    }

    @Override
    protected void resumeReading() {
        isPaused = false;
    }

    /** The listener of one call. Confined to the event loop, unless the call fails. */
    private final class UnaryCall extends ClientCall.Listener<DirectBuffer> {
        private final int length;
        private @Nullable DirectBuffer response;
        private boolean isComplete;

        UnaryCall(final int length) {
            this.length = length;
        }

        @Override
        public void onMessage(final DirectBuffer message) {
            response = message;
        }

        @Override
        public void onClose(final Status status, final Metadata trailers) {
            if (!status.isOk()) {
                if (!hasFailed) {
                    reportFailure(status);
                }
                fail();
                return;
            }
            if (trailers.containsKey(EchoService.NO_RESPONSE)) {
                response = null;
            }
            if (!isOrdered) {
                deliver();
                return;
            }
            isComplete = true;
            for (UnaryCall head = orderedCalls.peek(); head != null && head.isComplete; head = orderedCalls.peek()) {
                orderedCalls.remove().deliver();
            }
        }

        private void deliver() {
            requests.remove(length);
            callCount.decrementAndGet();
            if (response != null) {
                dispatchMessage(response.byteArray());
            }
        }
    }
}
