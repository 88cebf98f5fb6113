package io.fizeau.bench.server;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fizeau.bench.common.stall.StallLog;
import io.fizeau.bench.server.ServerSettings.TraceFolder;
import io.fizeau.bench.server.ServerStatistics.ServerNoise;
import io.fizeau.core.host.JvmManifest;
import io.fizeau.core.host.ProcessMemory;
import io.fizeau.transports.datagram.node.CountsDatagrams;
import io.fizeau.transports.datagram.trace.NodeTraces;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/**
 * The child's end of the line between a benchmark and its server process: lines on standard output that start with a mark, so
 * that whatever a plug-in prints does no harm, and commands on standard input, whose end means that the parent is gone.
 */
public final class ControlLine {
    static final String MARK = "@fizeau ";
    static final String LISTENING = "listening ";
    static final String NOTE = "note ";
    static final String READY = "ready";
    static final String FAILED = "failed ";
    /** The parent's questions. The answer begins with the question. */
    static final String STATS = "stats";

    static final String NOISE_BEGIN = "noise-begin";
    static final String NOISE_END = "noise-end";
    static final String MANIFEST = "manifest";
    static final String COUNTERS = "counters";
    static final String TRACES = "traces";
    static final String STALLS = "stalls";
    static final String NOTES = "notes";
    static final String BEGIN_WARM_UP = "begin-warm-up";
    static final String END_WARM_UP = "end-warm-up";
    static final String MEMORY = "memory";
    private static final String HEAP = "heapBytes";
    private static final String OUTSIDE = "outsideBytes";

    private ControlLine() {}

    /**
     * Tells where the server listens, and answers until the input ends.
     *
     * @param server the running server.
     * @param in what the parent writes.
     * @param out what the parent reads.
     * @throws IOException if the line breaks.
     */
    public static void serve(final Server server, final InputStream in, final PrintStream out) throws IOException {
        say(out, LISTENING + server.address().text());
        server.notes().forEach((name, value) -> say(out, NOTE + name + '=' + value));
        say(out, READY);
        final ServerNoise noise = new ServerNoise();
        final BufferedReader commands = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8));
        for (String question = commands.readLine(); question != null; question = commands.readLine()) {
            say(out, question + ' ' + answer(question, server, noise));
        }
    }

    private static String answer(final String question, final Server server, final ServerNoise noise) {
        return switch (question) {
            case STATS -> server.statistics().map(ServerStatistics::line).orElse("");
            case NOISE_BEGIN -> {
                noise.begin();
                yield "";
            }
            case NOISE_END -> noise.end();
            case NOTES -> JsonLine.of(server.notes());
            case MANIFEST -> JsonLine.of(JvmManifest.read());
            case COUNTERS -> text(CountsDatagrams.ofThisProcess());
            case BEGIN_WARM_UP, END_WARM_UP -> {
                server.setWarmingUp(question.equals(BEGIN_WARM_UP));
                yield "";
            }
            case STALLS -> server.drainStalls().map(StallLog::encode).orElse("");
            case MEMORY -> text(ProcessMemory.afterCollection());
            case TRACES -> TraceFolder.leave(NodeTraces.ofThisProcess());
            default -> ""; // a younger parent's question
        };
    }

    private static String text(final ProcessMemory memory) {
        final Map<String, Long> figures = new LinkedHashMap<>();
        figures.put(HEAP, memory.heapBytes());
        memory.outsideBytes().ifPresent(bytes -> figures.put(OUTSIDE, bytes));
        return text(figures);
    }

    static Optional<ProcessMemory> parseMemory(final String line) {
        final Map<String, Long> figures = parseCounters(line);
        final Long heap = figures.get(HEAP);
        final Long outside = figures.get(OUTSIDE);
        return heap == null
                ? Optional.empty()
                : Optional.of(
                        new ProcessMemory(heap, outside == null ? OptionalLong.empty() : OptionalLong.of(outside)));
    }

    private static String text(final Map<String, Long> counters) {
        return counters.entrySet().stream()
                .map(entry -> entry.getKey() + '=' + entry.getValue())
                .collect(Collectors.joining(" "));
    }

    static Map<String, Long> parseCounters(final String line) {
        final Map<String, Long> counters = new LinkedHashMap<>();
        for (final String pair : line.strip().split(" ", -1)) {
            final int equals = pair.indexOf('=');
            if (equals > 0) {
                counters.put(pair.substring(0, equals), Long.parseLong(pair.substring(equals + 1)));
            }
        }
        return counters;
    }

    /**
     * Tells the parent why there is no server.
     *
     * @param out what the parent reads.
     * @param reason one line.
     */
    public static void fail(final PrintStream out, final String reason) {
        say(out, FAILED + reason.replace('\n', ' '));
    }

    private static void say(final PrintStream out, final String text) {
        out.println(MARK + text);
        out.flush();
    }

    /** Names and texts as one line of JSON, for the way from the server's process. Stateless and thread-safe. */
    public static final class JsonLine {
        private static final ObjectMapper JSON = new ObjectMapper();

        private JsonLine() {}

        /** Returns the map as a JSON object without line breaks. */
        public static String of(final Map<String, String> texts) {
            try {
                return JSON.writeValueAsString(texts);
            } catch (final JsonProcessingException e) {
                throw new IllegalStateException("names and texts always become JSON", e);
            }
        }

        /** Empty if the line is no such thing. */
        public static Map<String, String> parse(final String line) {
            try {
                return JSON.readValue(line, new TypeReference<LinkedHashMap<String, String>>() {});
            } catch (final JsonProcessingException e) {
                return Map.of();
            }
        }
    }
}
