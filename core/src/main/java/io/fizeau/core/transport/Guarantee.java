package io.fizeau.core.transport;

/**
 * A property that a transport declares in its {@link Guarantees}. Most constants are guarantees, which the TCK verifies
 * for each transport that declares them. The other constants describe behaviour that matters when results are compared.
 * Reports show both kinds, and the harness uses them to select the transports for a benchmark.
 */
public enum Guarantee {
    /** Every accepted message is delivered exactly once, as long as the connection stays open. */
    RELIABLE("reliable"),
    /** Messages are delivered in the order in which they were sent. */
    ORDERED("ordered"),
    /** Message boundaries are preserved: messages are neither split nor coalesced on delivery. */
    KEEPS_BOUNDARIES("boundaries"),
    /** Each side detects within {@link Guarantees#livenessNs()} that its peer has closed, died or is unreachable. */
    CONNECTED("connected"),
    /**
     * Full duplex: either side may send at any time. Without it, each message of the client is a request. The server may send
     * one message while it handles a request, and any other send is back-pressured.
     */
    DUPLEX("duplex"),
    /** A receiver that stops reading blocks or back-pressures the sender. Memory use is bounded on both sides. */
    FLOW_CONTROLLED("flow-controlled"),
    /** Messages are confidential: an on-path observer cannot read them. */
    ENCRYPTED("encrypted"),
    /** A message that was modified or forged in transit is never delivered. */
    AUTHENTICATED("authenticated"),
    /** Client and server may run in different processes. */
    CROSSES_PROCESSES("cross-process"),
    /** Client and server may run on different hosts. */
    CROSSES_HOSTS("cross-host"),
    /**
     * The transport is only the client of a request and response protocol. Its server is not Fizeau's, and answers each
     * message with the same bytes.
     */
    CLIENT_ONLY("client-only"),

    /**
     * The transport is {@link #CLIENT_ONLY}, and its options describe a request. It sends that request in place of each message, and
     * delivers the message when the request has ended. {@link io.fizeau.core.settings.RequestOptions} has the contract. The TCK does not apply.
     */
    FIXED_REQUEST("fixed-request"),
    /** A peer that violates the protocol is disconnected and counted in {@link Listener#rejectedCount()}. */
    REJECTS_GARBAGE("rejects-garbage"),
    /**
     * An underlying library, such as a cipher or an HTTP server, allocates a bounded, documented amount per message.
     */
    ALLOCATES("allocates"),
    /**
     * Messages are never compressed or deduplicated, so the load generator may repeat one random payload instead of writing a
     * new one for each message. A stack keeps it only if no layer {@linkplain Layer#mayCompress() may compress}.
     */
    UNCOMPRESSED("uncompressed");

    private final String label;

    Guarantee(final String label) {
        this.label = label;
    }

    /** Returns the name used in reports and result files, which consists of lower-case letters and hyphens. */
    public String label() {
        return label;
    }
}
