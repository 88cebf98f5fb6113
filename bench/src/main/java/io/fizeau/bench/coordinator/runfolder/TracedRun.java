package io.fizeau.bench.coordinator.runfolder;

import io.fizeau.core.error.TransportException;
import io.fizeau.results.run.ResultsException;
import io.fizeau.results.run.RunFile;
import io.fizeau.results.run.RunFiles;
import io.fizeau.transports.datagram.trace.Trace;
import io.fizeau.transports.datagram.trace.TraceFile;
import io.fizeau.transports.datagram.trace.TraceRole;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The traced connections of a run.
 *
 * @param connections sorted by fork, then by start time.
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
     * @throws TransportException if the run does not exist, has no traces, or has an unreadable trace.
     */
    public static TracedRun read(final Path run, final Consumer<String> warnings) {
        final List<TracedConnection> connections = new ArrayList<>();
        try {
            final RunFiles files = RunFiles.open(run);
            files.warnings().forEach(warnings);
            tracesByFork(files).forEach((fork, traces) -> connections.addAll(connectionsOfFork(fork, traces)));
        } catch (final ResultsException e) {
            throw TransportException.badRequest(String.valueOf(e.getMessage()), e);
        }
        if (connections.isEmpty()) {
            throw TransportException.badRequest(
                    run + " has no traces: run with --trace, and with udp or an arq transport");
        }
        return new TracedRun(connections);
    }

    private static Map<String, List<Trace>> tracesByFork(final RunFiles files) {
        final Map<String, List<Trace>> traces = new TreeMap<>();
        for (final RunFile file : files.list(RunFolder.TRACES_DIRECTORY + '/')) {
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

    private static List<TracedConnection> connectionsOfFork(final String fork, final List<Trace> forkTraces) {
        final Map<Long, List<Trace>> traces = new LinkedHashMap<>();
        for (final Trace trace : forkTraces) {
            traces.computeIfAbsent(trace.header().connectionId(), id -> new ArrayList<>())
                    .add(trace);
        }
        return traces.values().stream()
                .map(connectionTraces -> new TracedConnection(
                        fork,
                        findByRole(connectionTraces, TraceRole.CLIENT),
                        findByRole(connectionTraces, TraceRole.SERVER)))
                .sorted(Comparator.comparingLong(TracedConnection::startNs))
                .toList();
    }

    private static Optional<Trace> findByRole(final List<Trace> traces, final TraceRole role) {
        return traces.stream().filter(trace -> trace.header().role() == role).findFirst();
    }
}
