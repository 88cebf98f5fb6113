package io.fizeau.transports.datagram.session;

/** Creates the trace of each connection. Each session calls the factory once when it opens, from any thread. */
@FunctionalInterface
public interface DatagramTraceFactory {
    /** A factory that disables tracing. */
    DatagramTraceFactory NONE = (connectionId, isClient) -> DatagramTrace.NONE;

    /** Returns the trace for one side of a newly opened connection. */
    DatagramTrace open(long connectionId, boolean isClient);
}
