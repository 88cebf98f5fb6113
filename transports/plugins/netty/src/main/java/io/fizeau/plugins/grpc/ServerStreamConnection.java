package io.fizeau.plugins.grpc;

import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.ConnectionHandler;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import org.agrona.DirectBuffer;

/**
 * The server side of a bidirectional stream. The status OK confirms that the handler has consumed all of the client's
 * messages; any other close has the status ABORTED.
 */
final class ServerStreamConnection extends StreamConnection {
    private final ServerCall<DirectBuffer, DirectBuffer> call;

    ServerStreamConnection(
            final GrpcNode node, final ServerCall<DirectBuffer, DirectBuffer> call, final ConnectionHandler handler) {
        super(node, UnaryAcceptor.peerOf(call.getAttributes()), handler, true);
        this.call = call;
    }

    /** Opens the connection, and returns the listener of its call. */
    ServerCall.Listener<DirectBuffer> start() {
        if (!lifecycle.isClosed()) {
            call.setOnReadyThreshold(READY_THRESHOLD_BYTES);
            call.sendHeaders(new Metadata());
            dispatchOpen();
            call.request(1);
        }
        return new CallListener();
    }

    @Override
    boolean isReady() {
        return call.isReady();
    }

    @Override
    void sendMessage(final DirectBuffer message) {
        call.sendMessage(message);
    }

    @Override
    void requestMessage() {
        call.request(1);
    }

    @Override
    void endStream() {
        call.close(closeReason() == CloseReason.PEER_CLOSED ? Status.OK : Status.ABORTED, new Metadata());
    }

    @Override
    protected void closeChannel() {
        endOutput();
    }

    private final class CallListener extends ServerCall.Listener<DirectBuffer> {
        @Override
        public void onMessage(final DirectBuffer message) {
            onStreamMessage(message);
        }

        @Override
        public void onHalfClose() {
            dispatchClose(CloseReason.PEER_CLOSED);
        }

        @Override
        public void onComplete() {
            onCallEnded(true);
            dispatchClose(CloseReason.PEER_CLOSED);
        }

        @Override
        public void onCancel() {
            onCallEnded(false);
            dispatchClose(CloseReason.PEER_LOST);
        }
    }
}
