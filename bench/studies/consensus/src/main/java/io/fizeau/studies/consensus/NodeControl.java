package io.fizeau.studies.consensus;

/**
 * The lines that a fork and a cluster node exchange over the node's standard input and output. Each is a keyword and its
 * arguments, separated by spaces. Other output of the node is diagnostic text.
 */
public final class NodeControl {
    /** From the node: its first port, its CPU count, the description of its JVM, and after a tab its JVM options. */
    public static final String RESERVED = "fizeau-reserved";
    /** To the node: the first port of every node. */
    public static final String START = "start";
    /** From the node: it has recovered its log and listens. */
    public static final String READY = "fizeau-ready";
    /** To the node: a sequence number. The node reports when it has applied this command or a later one. */
    public static final String AWAIT = "await";
    /** From the node: the awaited sequence number, and the checksum of its store. */
    public static final String APPLIED = "fizeau-applied";

    /** From the node: an error that it survives. */
    public static final String ERROR = "fizeau-error";

    /** From the node: the error because of which it exits. */
    public static final String FAILED = "fizeau-failed";

    private NodeControl() {}
}
