package io.fizeau.studies.balancing;

/** Receives the events of a server queue. */
interface ServerQueueListener {
    /** Called when the server starts a tied request. */
    void onStarted(long attemptId);

    /** Called when a request has completed. The completion time may be in the past. */
    void onCompleted(long attemptId, long completionNs);
}
