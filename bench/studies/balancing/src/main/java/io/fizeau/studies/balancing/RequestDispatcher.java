package io.fizeau.studies.balancing;

/** Sends the balancer's requests and cancellations to the servers. */
interface RequestDispatcher {
    void send(int server, long attemptId, boolean isTied, long serviceNs);

    void cancel(int server, long attemptId);

    /** Called on a request's first response. */
    default void onCompleted(final long requestId) {}
}
