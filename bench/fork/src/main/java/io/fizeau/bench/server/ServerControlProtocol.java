package io.fizeau.bench.server;

import io.fizeau.bench.common.counters.NamespaceCounters;
import io.fizeau.bench.common.host.ChildProcessCpu;
import io.fizeau.bench.common.host.HeapWarmUp;
import io.fizeau.bench.common.host.JvmPauses;
import io.fizeau.bench.common.host.ProcessMemory;
import io.fizeau.bench.common.profile.ProcessProfiler;
import io.fizeau.bench.common.settings.JvmManifest;
import io.fizeau.bench.common.stall.SafepointLog;
import io.fizeau.bench.common.stall.StallLog;
import io.fizeau.bench.protocol.JsonLine;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.process.OutputQuote;
import io.fizeau.results.run.Note;
import io.fizeau.transports.datagram.node.DatagramCounterSource;
import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * The server side of the control protocol between a benchmark and its server process. Responses are lines on standard
 * output with a prefix that distinguishes them from plug-in output. Commands are lines on standard input; EOF means
 * that the parent has exited.
 */
public final class ServerControlProtocol {
    static final String PREFIX = "@fizeau ";
    static final String LISTENING = "listening ";
    static final String NOTE = "note ";
    static final String READY = "ready";
    static final String FAILED = "failed ";
    /** Commands from the parent. Each response starts with its command. */
    static final String STATS = "stats";

    static final String PAUSES = "pauses";
    static final String MANIFEST = "manifest";
    static final String COUNTERS = "counters";
    static final String STALLS = "stalls";
    static final String SAFEPOINTS = "safepoints";
    static final String CHILD_CPU = "child-cpu";
    static final String HAS_CHILDREN = "has-children";
    static final String CLOCK = "clock";
    static final String TRAFFIC = "traffic";
    static final String TRAFFIC_AND_SOCKETS = "traffic-and-sockets";
    static final String TRAFFIC_CLEAR = "traffic-clear";
    static final String TRAFFIC_RESUME = "traffic-resume";
    static final String TRAFFIC_PAUSE = "traffic-pause";
    static final String NOTES = "notes";
    static final String POLL_MODE = "poll-mode=";
    static final String OBSERVE_HEAP = "observe-heap";
    static final String WARM_UP_HEAP = "warm-up-heap";
    static final String MEMORY = "memory";
    static final String PROFILE_RESUME = "profile-resume";
    static final String PROFILE_PAUSE = "profile-pause";
    static final String PROFILE = "profile";
    private static final String HEAP_KEY = "heapBytes";
    private static final String OFF_HEAP_KEY = "offHeapBytes";

    /** The prefix of the line on standard error that states why the server exits. */
    static final String FATAL_ERROR = "fatal server error: ";

    /** The prefix of a managed process's output on standard error. The fork repeats such lines, so JMH's log has them. */
    static final String PROCESS_OUTPUT = OutputQuote.LINE.of("");

    /** JMH redirects a fork's {@code System.err} to the user's terminal, but the file descriptor to its log. */
    private static final PrintStream LOG =
            new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8);

    private ServerControlProtocol() {}

    static void log(final String line) {
        LOG.println(line);
    }

    /**
     * Reports the server's address, then responds to commands until EOF.
     *
     * @param in the commands from the parent.
     * @param out the responses to the parent.
     * @throws IOException if reading a command fails.
     */
    public static void serve(final BenchmarkServer server, final InputStream in, final PrintStream out)
            throws IOException {
        final Optional<ProcessProfiler> profiler = ProcessProfiler.startIfEnabled();
        writeLine(out, LISTENING + server.address().text());
        server.notes().forEach((note, value) -> writeLine(out, NOTE + note.name() + '=' + value));
        writeLine(out, READY);
        final HeapWarmUp heap = new HeapWarmUp();
        final BufferedReader reader = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8));
        try (NamespaceCounters namespace = new NamespaceCounters()) {
            for (String command = reader.readLine(); command != null; command = reader.readLine()) {
                if (!command.isEmpty()) { // an empty line is a heartbeat of a remote parent
                    writeLine(out, command + ' ' + respond(command, server, heap, namespace, profiler));
                }
            }
        }
    }

    private static String respond(
            final String command,
            final BenchmarkServer server,
            final HeapWarmUp heap,
            final NamespaceCounters namespace,
            final Optional<ProcessProfiler> profiler) {
        if (command.startsWith(POLL_MODE)) {
            server.setPollMode(PollMode.valueOf(command.substring(POLL_MODE.length())));
            return "";
        }
        return switch (command) {
            case STATS -> server.statistics().map(ServerStatistics::format).orElse("");
            case PAUSES -> JvmPauses.read().format();
            case CHILD_CPU ->
                Double.toString(ChildProcessCpu.scan(Set.of(), List.of()).totalNs());
            case HAS_CHILDREN ->
                Boolean.toString(ProcessHandle.current().children().findAny().isPresent());
            case CLOCK -> Long.toString(System.nanoTime());
            case TRAFFIC, TRAFFIC_AND_SOCKETS ->
                HostTrafficLine.read(namespace, server.address(), command.equals(TRAFFIC_AND_SOCKETS));
            case TRAFFIC_CLEAR -> {
                namespace.clear();
                yield "";
            }
            case TRAFFIC_RESUME, TRAFFIC_PAUSE -> {
                namespace.setRunning(command.equals(TRAFFIC_RESUME));
                yield "";
            }
            case NOTES -> JsonLine.format(Note.encode(server.notes()));
            case MANIFEST -> JsonLine.format(JvmManifest.read());
            case COUNTERS -> CounterLine.format(DatagramCounterSource.processTotals());

            case OBSERVE_HEAP -> {
                heap.observe();
                yield "";
            }
            case WARM_UP_HEAP -> Boolean.toString(heap.step());
            case STALLS -> server.drainStalls().map(StallLog::encode).orElse("");
            case SAFEPOINTS -> SafepointLog.drain().encode();
            case MEMORY -> format(ProcessMemory.afterCollection());
            case PROFILE_RESUME, PROFILE_PAUSE -> {
                profiler.ifPresent(command.equals(PROFILE_RESUME) ? ProcessProfiler::resume : ProcessProfiler::pause);
                yield "";
            }
            case PROFILE -> profiler.map(ServerControlProtocol::finish).orElse("it was not profiled");
            default -> ""; // unknown command from a newer parent
        };
    }

    /** Returns the profile, or the reason why there is none. */
    private static String finish(final ProcessProfiler profiler) {
        try {
            return profiler.finish().format();
        } catch (final TransportException e) {
            return TransportException.messageOf(e).replace('\n', ' ');
        }
    }

    private static String format(final ProcessMemory memory) {
        final Map<String, Long> values = new LinkedHashMap<>();
        values.put(HEAP_KEY, memory.heapBytes());
        memory.offHeapBytes().ifPresent(bytes -> values.put(OFF_HEAP_KEY, bytes));
        return CounterLine.format(values);
    }

    static Optional<ProcessMemory> parseMemory(final String line) {
        final Map<String, Long> values = CounterLine.parse(line);
        final Long heapBytes = values.get(HEAP_KEY);
        final Long offHeapBytes = values.get(OFF_HEAP_KEY);
        return heapBytes == null
                ? Optional.empty()
                : Optional.of(new ProcessMemory(
                        heapBytes, offHeapBytes == null ? OptionalLong.empty() : OptionalLong.of(offHeapBytes)));
    }

    /** Reports a startup failure to the parent. Line breaks in the reason are replaced with spaces. */
    public static void reportFailure(final PrintStream out, final String reason) {
        writeLine(out, FAILED + reason.replace('\n', ' '));
    }

    private static void writeLine(final PrintStream out, final String line) {
        out.println(PREFIX + line);
        out.flush();
    }
}
