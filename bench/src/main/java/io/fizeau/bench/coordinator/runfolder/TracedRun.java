package io.fizeau.bench.coordinator.runfolder;

import io.fizeau.bench.fork.timeline.TracedWay;
import io.fizeau.core.error.TransportException;
import io.fizeau.results.run.ResultsException;
import io.fizeau.results.run.RunFile;
import io.fizeau.results.run.RunFiles;
import io.fizeau.transports.datagram.trace.Trace;
import io.fizeau.transports.datagram.trace.TraceFile;
import io.fizeau.transports.datagram.trace.TraceHeader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The traced connections of a run.
 *
 * @param connections by fork, and within one in the order in which they began.
 */
public record TracedRun(List<TracedConnection> connections) {
    /** Copies the list. */
    public TracedRun {
        connections = List.copyOf(connections);
    }

    /**
     * Reads the traces of a run.
     *
     * @param run a run folder or a packed run.
     * @param warnings receives one line for each kind of entry that is ignored.
     * @return the connections, at least one.
     * @throws TransportException if there is no such run, it has no traces, or one of them cannot be read; one line.
     */
    public static TracedRun read(final Path run, final Consumer<String> warnings) {
        final List<TracedConnection> connections = new ArrayList<>();
        try {
            final RunFiles files = RunFiles.open(run);
            files.warnings().forEach(warnings);
            tracesByFork(files).forEach((fork, traces) -> connections.addAll(ofFork(fork, traces)));
        } catch (final ResultsException e) {
            throw TransportException.badRequest(String.valueOf(e.getMessage()), e);
        }
        if (connections.isEmpty()) {
            throw TransportException.badRequest(
                    run
                            + " has no traces: make the run with --trace, with udp, one of the arq transports or a group such as tcp-nio+raft");
        }
        return new TracedRun(connections);
    }

    private static Map<String, List<Trace>> tracesByFork(final RunFiles files) {
        final Map<String, List<Trace>> traces = new TreeMap<>();
        for (final RunFile file : files.list(RunFolder.TRACES + '/')) {
            final String[] segments = file.name().split("/", -1);
            if (segments.length == 3 && file.name().endsWith(TraceFile.SUFFIX)) {
                try {
                    traces.computeIfAbsent(segments[1], fork -> new ArrayList<>())
                            .add(TraceFile.parse(file.toString(), file.readAllBytes()));
                } catch (final IOException e) {
                    throw TransportException.badRequest("cannot read " + file + ": " + e.getMessage(), e);
                }
            }
        }
        return traces;
    }

    private static List<TracedConnection> ofFork(final String fork, final List<Trace> ofFork) {
        final Map<Long, List<Trace>> traces = new LinkedHashMap<>();
        for (final Trace trace : ofFork) {
            traces.computeIfAbsent(trace.header().connectionId(), id -> new ArrayList<>())
                    .add(trace);
        }
        return traces.values().stream()
                .map(ends -> new TracedConnection(
                        fork, of(ends, TraceHeader.Role.CLIENT), of(ends, TraceHeader.Role.SERVER)))
                .sorted(Comparator.comparingLong(TracedConnection::beganNs))
                .toList();
    }

    private static Optional<Trace> of(final List<Trace> traces, final TraceHeader.Role role) {
        return traces.stream().filter(trace -> trace.header().role() == role).findFirst();
    }

    /**
     * The traces of a connection's two ends, of which one may be missing. Immutable.
     *
     * @param fork the fork it was of: its place in the order run; empty if it is not known.
     * @param client the trace of the end that connected.
     * @param server the trace of the end that accepted.
     */
    public record TracedConnection(String fork, Optional<Trace> client, Optional<Trace> server) {
        /** Who sends. */
        public enum End {
            /** The one that connected. */
            CLIENT,
            /** The one that accepted. */
            SERVER
        }

        /**
         * The messages of one direction.
         *
         * @param from who sends them.
         * @return the way, or empty if that end has left no trace.
         */
        public Optional<TracedWay> way(final End from) {
            return from == End.CLIENT
                    ? client.map(trace -> TracedWay.of(trace, server))
                    : server.map(trace -> TracedWay.of(trace, client));
        }

        /**
         * What it is.
         *
         * @return transport, processes and fork.
         */
        public String name() {
            final TraceHeader header = any().header();
            if (header.isOfGroup()) {
                return header.transport()
                        + String.format(Locale.ROOT, ", client %016x", header.connectionId())
                        + (fork.isEmpty() ? "" : ", fork " + fork);
            }
            return header.transport()
                    + String.format(Locale.ROOT, ", connection %016x", header.connectionId())
                    + (fork.isEmpty() ? "" : ", fork " + fork)
                    + client.map(trace ->
                                    ", client in process " + trace.header().pid())
                            .orElse("")
                    + server.map(trace ->
                                    ", server in process " + trace.header().pid())
                            .orElse("");
        }

        /**
         * What a reader has to know before believing it.
         *
         * @return sentences; empty if all is well.
         */
        public List<String> remarks() {
            final List<String> remarks = new ArrayList<>();
            if (client.isEmpty() || server.isEmpty()) {
                remarks.add("only the " + (client.isPresent() ? "client" : "server")
                        + " has left a trace: what happened at the other end is not known");
            } else if (!TracedWay.isSameClock(client.get(), server.get())) {
                remarks.add("the ends ran on different hosts or boots, so their times are not comparable:"
                        + " each end's are counted from its own first step");
            }
            if (client.isPresent()
                    && server.isPresent()
                    && !(TracedWay.isNumbered(client.get()) && TracedWay.isNumbered(server.get()))) {
                remarks.add("datagrams of " + any().header().transport()
                        + " carry no numbers: what came cannot be laid beside what was sent");
            }
            client.ifPresent(trace -> addNotKept(remarks, "client", trace));
            server.ifPresent(trace -> addNotKept(remarks, "server", trace));
            return remarks;
        }

        private static void addNotKept(final List<String> remarks, final String end, final Trace trace) {
            if (trace.notKept() > 0) {
                remarks.add("the " + end + "'s trace was full after " + trace.size() + " records; " + trace.notKept()
                        + " later ones were not kept");
            }
        }

        private Trace any() {
            return client.or(() -> server).orElseThrow();
        }

        /** When it began. */
        long beganNs() {
            final Trace trace = any();
            return trace.size() == 0 ? Long.MAX_VALUE : trace.nowNs(0);
        }
    }
}
