package io.fizeau.bench.runner;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fizeau.bench.plan.BenchmarkCatalog.BenchmarkEntries;
import io.fizeau.bench.plan.JmhArguments;
import io.fizeau.bench.plan.Row;
import io.fizeau.bench.runfolder.ForkFiles;
import io.fizeau.bench.runfolder.JmhJson;
import io.fizeau.bench.settings.BenchProperties;
import io.fizeau.bench.settings.BenchmarkJvm;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.host.HostFiles;
import io.fizeau.core.registry.PluginLoader;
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
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.profile.ProfilerException;
import org.openjdk.jmh.profile.ProfilerFactory;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.BenchmarkListEntry;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.ProfilerConfig;
import org.openjdk.jmh.util.Utils;

/**
 * The JVM that the forks run in, and its final flags. A fork's flags are not ours, and a fork is not to be disturbed by questions:
 * a third JVM, started with the same arguments, is asked.
 */
public final class ForkJvm {
    /** A line of -XX:+PrintFlagsFinal: type, name, value, kind, origin. */
    private static final Pattern FLAG =
            Pattern.compile("\\s*\\S+\\s+(\\w+)\\s*=\\s*(.*?)\\s+\\{[^}]*}\\s*\\{([^}]*)}\\s*");

    private static final Pattern COLLECTOR = Pattern.compile("Use(\\w+)GC");
    private static final Set<String> ALWAYS = Set.of(
            "MaxHeapSize", "InitialHeapSize", "MaxDirectMemorySize", "AlwaysPreTouch", "UseTransparentHugePages");

    private ForkJvm() {}

    /**
     * Checks whether forks will start with what a user gave JMH. Starts a JVM for each set of arguments that benchmarks have, which
     * takes a fraction of a second.
     *
     * @param rows what will be measured.
     * @param jmh what the user gave.
     * @throws TransportException if a JVM does not start or a profiler cannot be used; the message has its reason.
     */
    public static void check(final Collection<Row> rows, final JmhArguments jmh) {
        final Options given = jmh.options();
        for (final ProfilerConfig profiler : given.getProfilers()) {
            try {
                ProfilerFactory.getProfilerOrException(profiler);
            } catch (final ProfilerException e) {
                throw TransportException.badRequest(
                        "-prof " + profiler.getKlass() + " cannot be used here: " + e.getMessage(), e);
            }
        }
        final Map<String, BenchmarkListEntry> entries = BenchmarkEntries.installed();
        final Set<List<String>> different = new LinkedHashSet<>();
        for (final Row row : rows) {
            final BenchmarkListEntry entry = entries.get(row.benchmark());
            if (entry != null) {
                final List<String> command = new ArrayList<>(
                        List.of(given.getJvm().orElse(entry.getJvm().orElse(Utils.getCurrentJvm()))));
                command.addAll(given.getJvmArgsPrepend()
                        .orElse(entry.getJvmArgsPrepend().orElse(List.of())));
                command.addAll(given.getJvmArgs().orElse(entry.getJvmArgs().orElse(List.of())));
                command.addAll(
                        given.getJvmArgsAppend().orElse(entry.getJvmArgsAppend().orElse(List.of())));
                different.add(command);
            }
        }
        different.forEach(ForkJvm::requireStart);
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
        throw TransportException.badRequest("the JVM of a fork does not start with '" + String.join(" ", jvm) + "': "
                + reason + BenchmarkJvm.optionsFromOutside());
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
        facts.put("collector", HostFiles.UNAVAILABLE + "no flag names one");
        lines.stream().map(FLAG::matcher).filter(Matcher::matches).forEach(flag -> {
            final String name = flag.group(1);
            final String value = flag.group(2);
            final Matcher collector = COLLECTOR.matcher(name);
            if (collector.matches() && value.equals("true")) {
                facts.put("collector", collector.group(1));
            }
            if (!name.equals("PrintFlagsFinal")
                    && (ALWAYS.contains(name) || !flag.group(3).startsWith("default"))) {
                facts.put("flag." + name, value);
            }
        });
    }

    /**
     * Whose classes a fork has, and its server, which the fork starts from its own class path. Immutable.
     *
     * <p>JMH in this process chooses and times the iterations of any fork, reads its results and speaks with it over a socket, all with
     * the classes of this build. So a fork of another build must know the same benchmarks and the same form of results.
     *
     * @param classPath the class path, or empty for that of this process.
     * @param jvmArguments benchmark to the flags of its JVM, as its annotations have them; of a benchmark that is not in here, those of
     *     this build hold.
     * @param plugins the class paths of its plug-ins, see {@link PluginLoader}.
     */
    public record ForkBuild(String classPath, Map<String, List<String>> jvmArguments, String plugins) {
        private static final String CLASS_PATH = "java.class.path";

        /** Makes the map unmodifiable. */
        public ForkBuild {
            jvmArguments = Collections.unmodifiableMap(new LinkedHashMap<>(jvmArguments));
        }

        /** This process's own. */
        public static ForkBuild ours() {
            return new ForkBuild("", Map.of(), PluginLoader.installed());
        }

        /**
         * The flags of a benchmark's JVM.
         *
         * @param benchmark its full name.
         * @return flags, maybe none; empty if those of this build hold.
         */
        Optional<List<String>> jvmArguments(final String benchmark) {
            return Optional.ofNullable(jvmArguments.get(benchmark));
        }

        /** Runs JMH, which starts its fork with what is in this property at that time. */
        RunResult call(final Forking forking) throws RunnerException {
            if (classPath.isEmpty()) {
                return forking.run();
            }
            final String ours = System.getProperty(CLASS_PATH);
            System.setProperty(CLASS_PATH, classPath);
            try {
                return forking.run();
            } finally {
                System.setProperty(CLASS_PATH, ours);
            }
        }

        /** What starts a fork and waits for its end. */
        interface Forking {
            /** Runs it. */
            RunResult run() throws RunnerException;
        }
    }

    /**
     * What a fork tells of how it was set up: where its threads are pinned, how they wait. The fork writes it to a file whose name it
     * gets as a property; a benchmark that is not ours writes none.
     */
    static final class ForkNotes implements AutoCloseable {
        private static final ObjectMapper JSON = new ObjectMapper();

        private final Path directory;
        private final Path file;

        ForkNotes() {
            try {
                this.directory = ScratchDirectory.create("fizeau-notes");
            } catch (final IOException e) {
                throw TransportException.badRequest("no room for a temporary directory: " + e.getMessage(), e);
            }
            this.file = directory.resolve("notes.json");
        }

        /** For what else belongs to this run alone. */
        Path directory() {
            return directory;
        }

        /** The argument that the fork's JVM needs. */
        String jvmArgument() {
            return "-D" + BenchProperties.NOTES + '=' + file;
        }

        /** What the fork that has just ended told; the next one starts with nothing. */
        Map<String, String> take() {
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
        JsonNode takeNoise() {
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
                return Files.exists(ForkFiles.server(file))
                        ? JSON.readValue(
                                Files.readString(ForkFiles.server(file)),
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
