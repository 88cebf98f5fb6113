package io.fizeau.bench.coordinator.runfolder;

import io.fizeau.bench.fork.timeline.TracedDirection;
import io.fizeau.transports.datagram.trace.Trace;
import io.fizeau.transports.datagram.trace.TraceHeader;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The client and server traces of a connection, one of which may be missing. Immutable.
 *
 * @param forkPrefix the fork's position in execution order; empty if unknown.
 * @param client the client's trace.
 * @param server the server's trace.
 */
public record TracedConnection(String forkPrefix, Optional<Trace> client, Optional<Trace> server) {

    /** Returns the messages that one side sent; empty if that side has no trace. */
    public Optional<TracedDirection> direction(final TraceSide sender) {
        return sender == TraceSide.CLIENT
                ? client.map(trace -> TracedDirection.of(trace, server))
                : server.map(trace -> TracedDirection.of(trace, client));
    }

    /** Returns a description with the transport, connection ID, fork and process IDs. */
    public String description() {
        final TraceHeader header = anyTrace().header();
        return header.transportName()
                + String.format(Locale.ROOT, ", connection %016x", header.connectionId())
                + (forkPrefix.isEmpty() ? "" : ", fork " + forkPrefix)
                + client.map(trace -> ", client in process " + trace.header().pid())
                        .orElse("")
                + server.map(trace -> ", server in process " + trace.header().pid())
                        .orElse("");
    }

    /** Returns the limitations of the traces as sentences; empty if there are none. */
    public List<String> warnings() {
        final List<String> warnings = new ArrayList<>();
        if (client.isEmpty() || server.isEmpty()) {
            warnings.add("only the " + (client.isPresent() ? "client" : "server")
                    + " has a trace: events at its peer are unknown");
        } else if (!TracedDirection.isSameClock(client.get(), server.get())) {
            warnings.add("client and server ran on different hosts or boots, so their times are not comparable:"
                    + " each side's times are relative to its own first event");
        }
        if (client.isPresent()
                && server.isPresent()
                && !(TracedDirection.hasSequenceNumbers(client.get())
                        && TracedDirection.hasSequenceNumbers(server.get()))) {
            warnings.add("datagrams of " + anyTrace().header().transportName()
                    + " have no sequence numbers: received datagrams cannot be matched with sent ones");
        }
        client.ifPresent(trace -> addOverflowWarning(warnings, "client", trace));
        server.ifPresent(trace -> addOverflowWarning(warnings, "server", trace));
        return warnings;
    }

    private static void addOverflowWarning(final List<String> warnings, final String side, final Trace trace) {
        if (trace.droppedCount() > 0) {
            warnings.add("the " + side + "'s trace was full after " + trace.size() + " records; " + trace.droppedCount()
                    + " later ones were dropped");
        }
    }

    private Trace anyTrace() {
        return client.or(() -> server).orElseThrow();
    }

    long startNs() {
        final Trace trace = anyTrace();
        return trace.size() == 0 ? Long.MAX_VALUE : trace.timestampNs(0);
    }
}
