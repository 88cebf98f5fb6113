package io.fizeau.plugins.grpc;

import io.fizeau.core.address.Address;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.ConnectionHandler;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import org.agrona.DirectBuffer;

/** The client side of a bidirectional stream. It opens when the call is ready, a round trip before the server's headers. */
final class ClientStreamConnection extends StreamConnection {
    private final ManagedChannel channel;
    private final ClientCall<DirectBuffer, DirectBuffer> call;

    ClientStreamConnection(
            final GrpcNode node,
            final ManagedChannel channel,
            final Address remoteAddress,
            final ConnectionHandler handler) {
        super(node, remoteAddress, handler, false);
        this.channel = channel;
        this.call =
                channel.newCall(EchoService.STREAM, CallOptions.DEFAULT.withOnReadyThreshold(READY_THRESHOLD_BYTES));
    }

    /** Starts the call, and returns this connection. */
    ClientStreamConnection start() {
        call.start(new CallListener(), new Metadata());
        call.request(1);
        return this;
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
        call.halfClose();
    }

    @Override
    protected void closeChannel() {
        channel.shutdownNow();
    }

    private final class CallListener extends ClientCall.Listener<DirectBuffer> {
        private boolean hasOpened;

        @Override
        public void onReady() {
            if (!hasOpened) {
                hasOpened = true;
                dispatchOpen();
            }
        }

        @Override
        public void onMessage(final DirectBuffer message) {
            onStreamMessage(message);
        }

        @Override
        public void onClose(final Status status, final Metadata trailers) {
            onCallEnded(status.isOk());
            if (hasOpened && (status.isOk() || status.getCode() == Status.Code.ABORTED)) {
                dispatchClose(CloseReason.PEER_CLOSED);
            } else {
                reportFailure(status);
                dispatchClose(hasOpened ? CloseReason.PEER_LOST : CloseReason.UNREACHABLE);
            }
        }
    }
}
