package io.fizeau.bench.fork.load;

/** The thread that delivers messages once a load generator's connection is open. */
public enum DeliveryThread {
    /** The load generator's thread, or the transport's internal threads. */
    LOOP,
    /** A separate receiver thread, which also polls while the load generator waits for a control response. */
    RECEIVER
}
