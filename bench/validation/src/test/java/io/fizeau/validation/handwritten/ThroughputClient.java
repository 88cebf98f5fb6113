package io.fizeau.validation.handwritten;

/** The client of a throughput loop. A fork loads only one implementation, so calls are monomorphic. */
public interface ThroughputClient extends AutoCloseable {
    /**
     * Raises the target count by the given number of messages, and sends until the server has acknowledged that many.
     *
     * @return the total number of acknowledged messages.
     */
    long advance(long messageCount);

    /** Waits until all sent messages are acknowledged, and resets the target of {@link #advance} to that count. */
    void drain();

    @Override
    void close();
}
