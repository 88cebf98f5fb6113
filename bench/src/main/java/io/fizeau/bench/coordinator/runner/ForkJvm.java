package io.fizeau.bench.coordinator.runner;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fizeau.bench.common.settings.BenchmarkJvm;
import io.fizeau.bench.coordinator.plan.JmhArguments;
import io.fizeau.bench.coordinator.plan.Row;
import io.fizeau.bench.coordinator.runfolder.JmhJson;
import io.fizeau.bench.protocol.ForkFiles;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.host.HostFiles;
import io.fizeau.core.host.JvmManifest;
import io.fizeau.results.file.ScratchDirectory;
import io.fizeau.transports.link.namespace.Command;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.profile.ProfilerException;
import org.openjdk.jmh.profile.ProfilerFactory;
import org.openjdk.jmh.runner.options.ProfilerConfig;

/**
 * The JVM that the forks run in, and its final flags. A fork's flags are not ours, and a fork is not to be disturbed by questions:
 * a third JVM, started with the same arguments, is asked.
 */
public final class ForkJvm {
    /** A line of -XX:+PrintFlagsFinal: type, name, value, kind, origin. */
    private static final Pattern FLAG =
            Pattern.compile("\\s*\\S+\\s+(\\w+)\\s*=\\s*(.*?)\\s+\\{[^}]*}\\s*\\{([^}]*)}\\s*");

    private static final Set<String> ALWAYS = Set.of(
            "MaxHeapSize", "InitialHeapSize", "MaxDirectMemorySize", "AlwaysPreTouch", "UseTransparentHugePages");

    private ForkJvm() {}

    /** Throws a {@link TransportException} if one of the user's JMH profilers is not available. */
    public static void checkProfilers(final JmhArguments jmh) {
        for (final ProfilerConfig profiler : jmh.options().getProfilers()) {
            try {
                ProfilerFactory.getProfilerOrException(profiler);
            } catch (final ProfilerException e) {
                throw TransportException.badRequest(
                        "-prof " + profiler.getKlass() + " cannot be used here: " + e.getMessage(), e);
            }
        }
    }

    /** Starts each distinct JVM of the rows once, and throws a {@link TransportException} with its error if it fails. */
    public static void checkStart(final Collection<Row> rows, final ForkLaunch launch) {
        rows.stream()
                .map(row -> Stream.concat(
                                Stream.of(launch.java(row.benchmark())), launch.jvmArgs(row.benchmark()).stream())
                        .toList())
                .distinct()
                .forEach(ForkJvm::requireStart);
    }

    private static void requireStart(final List<String> jvm) {
        final List<String> command = new ArrayList<>(jvm);
        command.add("-version");
        String reason;
        try {
            final Process process =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            process.getOutputStream().close();
            final List<String> lines = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(BenchmarkJvm::saysSomething)
                    .toList();
            if (process.waitFor() == 0) {
                return;
            }
            reason = String.join(": ", lines.subList(0, Math.min(2, lines.size())));
        } catch (final IOException e) {
            reason = String.valueOf(e.getMessage());
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            reason = "interrupted";
        }
        throw TransportException.badRequest(
                "the JVM " + jvm.get(0) + " does not start: " + reason + BenchmarkJvm.optionsFromOutside());
    }

    static Map<String, String> describe(final BenchmarkParams params) {
        final Map<String, String> facts = new LinkedHashMap<>();
        facts.put("executable", params.getJvm());
        facts.put("arguments", String.join(" ", JmhJson.comparable(params).getJvmArgs()));
        facts.put("javaVersion", params.getJdkVersion());
        facts.put("vmName", params.getVmName());
        facts.put("vmVersion", params.getVmVersion());
        final List<String> command = new ArrayList<>(List.of(params.getJvm()));
        command.addAll(JmhJson.comparable(params).getJvmArgs());
        command.addAll(List.of("-XX:+PrintFlagsFinal", "-version"));
        try {
            addFlags(facts, Command.run(command, "").output().lines().toList());
        } catch (final TransportException e) {
            facts.put("flags", HostFiles.UNAVAILABLE + e.getMessage());
        }
        return Collections.unmodifiableMap(facts);
    }

    /** The collector, the heap, and whatever is not as it comes. */
    static void addFlags(final Map<String, String> facts, final List<String> lines) {
        lines.stream().map(FLAG::matcher).filter(Matcher::matches).forEach(flag -> {
            final String name = flag.group(1);
            final String value = flag.group(2);
            if (!name.equals("PrintFlagsFinal")
                    && (ALWAYS.contains(name) || !flag.group(3).startsWith("default"))) {
                facts.put("flag." + name, value);
            }
        });
        JvmManifest.addCollector(facts);
    }

    /**
     * What a fork tells of how it was set up: where its threads are pinned, how they wait. The fork writes it to a file whose name it
     * gets as a property; a benchmark that is not ours writes none.
     */
    static final class ForkNotes implements AutoCloseable {
        private static final ObjectMapper JSON = new ObjectMapper();

        private final Path directory;

        ForkNotes() {
            try {
                this.directory = ScratchDirectory.create("fizeau-notes");
            } catch (final IOException e) {
                throw TransportException.badRequest("no room for a temporary directory: " + e.getMessage(), e);
            }
        }

        /** For what else belongs to this run alone. */
        Path directory() {
            return directory;
        }

        /** Returns the notes file of a fork that runs alone. Older builds put their other files beside it under fixed names. */
        Path file() {
            return directory.resolve("notes.json");
        }

        /** Returns the notes file of a fork that runs together with others. */
        Path file(final int index) {
            return directory.resolve("notes-" + index + ".json");
        }

        /** Reads and deletes the notes of a fork that has ended. */
        static Map<String, String> take(final Path file) {
            if (!Files.exists(file)) {
                return Map.of();
            }
            try {
                final Map<String, String> notes =
                        JSON.readValue(Files.readString(file), new TypeReference<TreeMap<String, String>>() {});
                Files.delete(file);
                return notes;
            } catch (final IOException e) {
                return Map.of("notes", "unavailable: " + e.getMessage());
            }
        }

        /** What disturbed each measured iteration of the fork that has just ended: an array, empty if it told nothing. */
        static JsonNode takeNoise(final Path file) {
            final Path noise = ForkFiles.noise(file);
            try {
                final JsonNode iterations = JSON.readTree(Files.readString(noise));
                Files.delete(noise);
                return iterations;
            } catch (final IOException e) {
                // Not there, or cut off with its fork: the reader sees that there are no figures.
                return JSON.createArrayNode();
            }
        }

        /** What the first server that was asked told of its JVM; empty if none was. Stays, so that no other fork asks again. */
        Map<String, String> server() {
            try {
                return Files.exists(ForkFiles.server(file()))
                        ? JSON.readValue(
                                Files.readString(ForkFiles.server(file())),
                                new TypeReference<LinkedHashMap<String, String>>() {})
                        : Map.of();
            } catch (final IOException e) {
                return Map.of("server", "unavailable: " + e.getMessage());
            }
        }

        @Override
        public void close() {
            try {
                ScratchDirectory.delete(directory);
            } catch (final IOException ignored) {
                // Some small files among the temporary ones.
            }
        }
    }
}
