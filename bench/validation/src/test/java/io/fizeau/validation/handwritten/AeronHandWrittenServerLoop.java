package io.fizeau.validation.handwritten;

import io.fizeau.core.address.Address;
import java.util.function.BiConsumer;

/**
 * The server side of an Aeron loop.
 *
 * @param endpoint the server's endpoint.
 * @param clientAddress the client's address.
 * @param loop the loop that runs on the connected streams.
 */
record AeronHandWrittenServerLoop(
        AeronHandWrittenEndpoint endpoint,
        Address clientAddress,
        BiConsumer<AeronHandWrittenStreams, HandWrittenServerContext> loop)
        implements HandWrittenServerLoop {
    @Override
    public Address address() {
        return endpoint.address();
    }

    @Override
    public void serve(final HandWrittenServerContext context) {
        final AeronHandWrittenStreams streams = endpoint.connect(clientAddress, context::isRunning);
        if (streams != null) {
            loop.accept(streams, context);
        }
    }

    @Override
    public void close() {
        endpoint.close();
    }
}
