package io.fizeau.transports.link;

/** Where the link of a fan-out applies its impairment. The server and each receiver have their own path to one switch. */
public enum ImpairedHop {
    /** The server's path. A rate limits the sender, and all receivers miss a lost multicast packet. */
    SHARED,
    /** The path of each receiver, with independent random decisions. */
    EACH,
    /** The path of the last receiver. */
    ONE;

    /** Returns the index of the receiver whose packets a planted loss hits. With {@link #EACH}, it also hits all others. */
    public int observedReceiver(final int receiverCount) {
        return this == ONE ? receiverCount - 1 : 0;
    }
}
