package io.fizeau.validation.handwritten;

/**
 * The client of a hand-written loop with one message in flight. A fork loads only one implementation, so calls are
 * monomorphic.
 */
public interface RoundTripClient extends AutoCloseable {
    /** Sends one message, waits for the response, and returns its sequence number. */
    long roundTrip();

    @Override
    void close();
}
