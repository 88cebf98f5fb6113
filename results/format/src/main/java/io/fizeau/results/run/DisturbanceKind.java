package io.fizeau.results.run;

/** The events that a fork's timeline records next to its latencies. */
public enum DisturbanceKind {
    /** The client's or the server's measuring thread was runnable but had no CPU, outside the pauses of both JVMs. */
    HOST_STALL("hostStallNs", "host stall"),
    /** A stop-the-world pause of the client's garbage collector. */
    CLIENT_GC("clientGcNs", "client GC pause"),
    /** A stop-the-world pause of the garbage collector of a server process on the client's host. */
    SERVER_GC("serverGcNs", "server GC pause"),
    /** Any other safepoint of the client's JVM. */
    CLIENT_SAFEPOINT("clientSafepointNs", "client safepoint"),
    /** Any other safepoint of that server process. */
    SERVER_SAFEPOINT("serverSafepointNs", "server safepoint"),
    /** A link blackout or a cluster fault that the benchmark injected. */
    FAULT("faultNs", "injected fault");

    private final String column;
    private final String label;

    DisturbanceKind(final String column, final String label) {
        this.column = column;
        this.label = label;
    }

    /** Returns the name of the column in a timeline file. */
    public String column() {
        return column;
    }

    /** Returns the name in a chart's legend. */
    public String label() {
        return label;
    }
}
