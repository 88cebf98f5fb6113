package io.fizeau.plugins.grpc;

import io.fizeau.core.address.Address;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.plugins.loop.LoopConnection;

/**
 * The base class of the gRPC connections. gRPC queues each write and flushes the queue in one task of the event loop, so a
 * batch consists of the messages that are sent before the loop runs its tasks.
 */
abstract class GrpcConnection extends LoopConnection {
    GrpcConnection(
            final GrpcNode node,
            final Address remoteAddress,
            final ConnectionHandler handler,
            final boolean isAccepted) {
        super(node, remoteAddress, handler, isAccepted);
    }

    @Override
    protected final void transmit() {
        driver.runTasks();
    }
}
