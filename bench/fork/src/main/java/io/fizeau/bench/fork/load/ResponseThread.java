package io.fizeau.bench.fork.load;

/** The thread that receives the responses of an open loop. */
public enum ResponseThread {
    /** The sending thread, between sends. */
    SENDER,
    /** A receiver thread for the node, or one per connection if connections must be polled individually. */
    RECEIVER,
    /** The transport's internal threads. */
    TRANSPORT
}
