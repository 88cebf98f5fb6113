package io.fizeau.plugins.grpc;

import io.fizeau.core.address.Address;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.plugins.loop.LoopConnection;
import io.grpc.Status;
import org.agrona.ErrorHandler;

/**
 * The base class of the gRPC connections. gRPC queues each write and flushes the queue in one task of the event loop, so a
 * batch consists of the messages that are sent before the loop runs its tasks.
 */
abstract class GrpcConnection extends LoopConnection {
    private static final int MAX_DESCRIPTION_CHARS = 200;

    private final ErrorHandler errors;

    GrpcConnection(
            final GrpcNode node,
            final Address remoteAddress,
            final ConnectionHandler handler,
            final boolean isAccepted) {
        super(node, remoteAddress, handler, isAccepted);
        this.errors = node.context().errors();
    }

    @Override
    protected final void transmit() {
        driver.runTasks();
    }

    /** Reports the status of a failed call, unless this side has closed the connection and so cancelled the call. */
    final void reportFailure(final Status status) {
        if (!lifecycle.isClosed()) {
            errors.onError(new TransportException(
                    RecoveryAction.CONTINUE,
                    "a call to " + remoteAddress().text() + " failed with the gRPC status " + status.getCode()
                            + (status.getDescription() == null ? "" : ": " + printable(status.getDescription()))));
        }
    }

    /** The peer chooses a description, so it must not control the terminal or fill it. */
    private static String printable(final String description) {
        return description
                .substring(0, Math.min(description.length(), MAX_DESCRIPTION_CHARS))
                .replaceAll("[^ -~]", "?");
    }
}
