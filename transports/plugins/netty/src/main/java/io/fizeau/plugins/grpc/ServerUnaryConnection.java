package io.fizeau.plugins.grpc;

import com.google.common.util.concurrent.MoreExecutors;
import io.fizeau.core.address.Address;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.ConcurrentHandler;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.SendStatus;
import io.fizeau.plugins.loop.RespondingConnection;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/** The server side of a client's unary calls. It delivers each request when it is complete, or else in call order. */
final class ServerUnaryConnection extends RespondingConnection {
    private static final DirectBuffer EMPTY = new UnsafeBuffer(new byte[0]);

    /** Runs the dispatches one at a time. If calls overlap, it adds no hand-off: a call's thread dispatches, unless another does already. */
    final Executor executor;

    private final Channel channel;
    private final boolean isOrdered;
    private final @Nullable ConcurrentHandler concurrentHandler; // null unless calls overlap
    /** Confined to the executor. A call joins when its request is complete, or in the ordered mode when it starts. */
    private final Queue<UnaryCall> waitingCalls = new ArrayDeque<>();

    private final Queue<UnaryCall> dispatchedCalls = new ConcurrentLinkedQueue<>(); // the event loop delivers a backlog
    private volatile boolean isPaused; // written by the thread that dispatches or delivers

    ServerUnaryConnection(
            final GrpcNode node, final Channel channel, final Address remoteAddress, final ConnectionHandler handler) {
        super(node, remoteAddress, handler);
        this.channel = channel;
        this.isOrdered = node.ordersCalls();
        this.executor = node.overlapsCalls()
                ? MoreExecutors.newSequentialExecutor(MoreExecutors.directExecutor())
                : node.newSequentialExecutor();
        this.concurrentHandler =
                node.overlapsCalls() && handler instanceof ConcurrentHandler concurrent ? concurrent : null;
    }

    ServerCall.Listener<DirectBuffer> startCall(final ServerCall<DirectBuffer, DirectBuffer> call) {
        final UnaryCall unaryCall = new UnaryCall(call);
        if (isOrdered) {
            waitingCalls.add(unaryCall);
        }
        call.request(1);
        return unaryCall;
    }

    @Override
    protected void respond(final DirectBuffer buffer, final int offset, final int length) {
        dispatchedCalls.remove().respond(new UnsafeBuffer(buffer, offset, length), new Metadata());
    }

    @Override
    protected Responder takeRequest() {
        final UnaryCall call = dispatchedCalls.remove();
        return (buffer, offset, length) -> call.respond(new UnsafeBuffer(buffer, offset, length), new Metadata());
    }

    @Override
    protected void respondWithoutMessage() {
        final Metadata trailers = new Metadata();
        trailers.put(EchoService.NO_RESPONSE, "");
        dispatchedCalls.remove().respond(EMPTY, trailers);
    }

    @Override
    protected void transmit() {
        driver.runTasks();
    }

    @Override
    protected SendStatus flushStatus() {
        return channel.isWritable() ? SendStatus.ACCEPTED : SendStatus.BACK_PRESSURED;
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // the acceptor listens for the close
    protected void closeChannel() {
        // From the head of the pipeline, because gRPC's handler would first wait for the calls in flight.
        channel.eventLoop().execute(() -> {
            final ChannelHandlerContext first = channel.pipeline().firstContext();
            if (first != null) {
                first.close();
            }
        });
    }

    @Override
    protected void pauseReading() {
        isPaused = true;
    }

    @Override
    protected void resumeReading() {
        isPaused = false;
        executor.execute(this::dispatchRequests);
    }

    private void dispatchRequests() {
        for (UnaryCall head = waitingCalls.peek();
                !isPaused && head != null && head.request != null;
                head = waitingCalls.peek()) {
            dispatchedCalls.add(waitingCalls.remove());
            dispatchMessage(head.request.byteArray());
        }
    }

    /** The listener of one call. */
    private final class UnaryCall extends ServerCall.Listener<DirectBuffer> {
        private final ServerCall<DirectBuffer, DirectBuffer> call;
        private @Nullable DirectBuffer receivedMessage;
        private @Nullable DirectBuffer request;

        UnaryCall(final ServerCall<DirectBuffer, DirectBuffer> call) {
            this.call = call;
        }

        @Override
        public void onMessage(final DirectBuffer message) {
            receivedMessage = message;
        }

        /** Releases the request, at the same point at which gRPC's stubs invoke a unary method. */
        @Override
        public void onHalfClose() {
            if (concurrentHandler != null && receivedMessage != null) {
                concurrentHandler.process(ServerUnaryConnection.this, receivedMessage, 0, receivedMessage.capacity());
            }
            if (isOrdered) {
                release(); // the call already runs on the executor
            } else {
                executor.execute(this::release);
            }
        }

        private void release() {
            request = receivedMessage;
            if (request == null) {
                dispatchClose(CloseReason.PROTOCOL_ERROR);
            } else if (!isOrdered) {
                waitingCalls.add(this);
            }
            dispatchRequests();
        }

        @Override
        public void onCancel() {
            dispatchClose(CloseReason.PEER_LOST);
        }

        void respond(final DirectBuffer message, final Metadata trailers) {
            call.sendHeaders(new Metadata());
            call.sendMessage(message);
            call.close(Status.OK, trailers);
        }
    }
}
