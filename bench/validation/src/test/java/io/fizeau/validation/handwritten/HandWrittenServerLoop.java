package io.fizeau.validation.handwritten;

import io.fizeau.core.address.Address;
import java.io.IOException;

/**
 * The server side of a hand-written loop. The starting thread opens and closes it; in between, it is confined to the serving
 * thread.
 */
interface HandWrittenServerLoop extends AutoCloseable {
    /** Returns the address that the client connects to. */
    Address address();

    /** Serves one client until it disconnects or the server is stopped. */
    void serve(HandWrittenServerContext context) throws IOException;

    @Override
    void close();
}
