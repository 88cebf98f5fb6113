package io.fizeau.bench.fork.load;

import io.fizeau.bench.protocol.MessageCheck;

/**
 * A load whose caller decides when to send and when to wait, as a planted loss requires. Confined to the thread that polls the node.
 * Every method that sends or waits throws a {@code TransportException} if a connection closes or the server does not respond.
 */
public interface ScheduledLoad {
    /** Returns the mean offered rate in messages per second. */
    double ratePerSecond();

    /** Between two phases, makes the transport forget what it has learnt about the path. The delivery log may be detached. */
    void reconnect();

    /** Records the arrival time of each message into a log, starting with the next phase. */
    void logDeliveriesInto(DeliveryLog log);

    /** Starts a phase, in which each message is validated at least as given. */
    void begin(MessageCheck check);

    /** Returns the intended send time of the next {@link #sendNext()}. Starts or resumes the schedule. */
    long nextIntendedNs();

    /** Sends a message at its intended send time, and returns its sequence number. */
    long sendNext();

    /** Sends a message as soon as fewer than {@code window} are in flight, and returns its sequence number. */
    long sendWindowed(int window);

    /** Pauses the schedule, and returns whether all messages arrive within the deadline. Sends nothing. */
    boolean drain();

    /** Fails with a delivery fault if a message that has missed its deadline is provably lost. The phase cannot continue. */
    void checkLoss();

    /** Ends the phase. */
    void finish();
}
