package io.fizeau.validation.baseline;

import io.fizeau.core.address.Address;
import java.util.function.BiConsumer;

/**
 * The server side of an Aeron baseline.
 *
 * @param endpoint the server's endpoint.
 * @param clientAddress the client's address.
 * @param loop the loop that runs on the connected streams.
 */
record AeronBaselineServerLoop(
        AeronBaselineEndpoint endpoint,
        Address clientAddress,
        BiConsumer<AeronBaselineStreams, BaselineServerContext> loop)
        implements BaselineServerLoop {
    @Override
    public Address address() {
        return endpoint.address();
    }

    @Override
    public void serve(final BaselineServerContext context) {
        final AeronBaselineStreams streams = endpoint.connect(clientAddress, context::isRunning);
        if (streams != null) {
            loop.accept(streams, context);
        }
    }

    @Override
    public void close() {
        endpoint.close();
    }
}
