package io.fizeau.bench.coordinator.runner;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fizeau.bench.common.settings.BenchmarkJvm;
import io.fizeau.bench.coordinator.plan.BenchmarkCatalog.BenchmarkEntries;
import io.fizeau.bench.coordinator.runfolder.BuildFacts;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.host.HostFiles;
import io.fizeau.core.registry.PluginLoader;
import io.fizeau.results.file.ScratchDirectory;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.runner.BenchmarkListEntry;

/**
 * Another build of the benchmarks, as a jar. Immutable.
 *
 * @param asked what the user calls it.
 * @param jar its {@code benchmarks.jar}.
 * @param facts which build it is.
 * @param benchmarks full name to what JMH's generator wrote down of it.
 */
public record OtherBuild(String asked, Path jar, BuildFacts facts, Map<String, BenchmarkListEntry> benchmarks) {
    /** What JMH in this process has a fork load; the rest a fork needs follows from the benchmark. */
    private static final List<String> NEEDED = List.of(
            "io.fizeau.bench.jmh.LatencyProfiler",
            "io.fizeau.bench.jmh.NoiseProfiler",
            "io.fizeau.bench.jmh.ServerProfiler");

    private static final String JMH = "jmh";

    /** Makes the map unmodifiable. */
    public OtherBuild {
        benchmarks = Collections.unmodifiableMap(new LinkedHashMap<>(benchmarks));
    }

    /**
     * A jar that somebody has.
     *
     * @param asked what the user calls it.
     * @param jar the file.
     * @return the build; of its commit nothing is known.
     * @throws TransportException if it is not there, or is no benchmarks jar that forks of this build's JMH can have.
     */
    public static OtherBuild ofJar(final String asked, final Path jar) {
        final String why = HostFiles.UNAVAILABLE + "a jar does not tell";
        return of(asked, jar, why, why);
    }

    /**
     * A jar whose sources are known.
     *
     * @param asked what the user calls it.
     * @param jar the file.
     * @param gitCommit the commit that it was built from, or why that is not known.
     * @param gitDirty whether its sources differed from that commit, or why that is not known.
     * @throws TransportException if it is not there, or is no benchmarks jar that forks of this build's JMH can have.
     */
    static OtherBuild of(final String asked, final Path jar, final String gitCommit, final String gitDirty) {
        final Path absolute = jar.toAbsolutePath().normalize();
        if (!Files.isRegularFile(absolute)) {
            throw refuse(asked, "is not there: " + absolute + " is no file");
        }
        try {
            final Map<String, BenchmarkListEntry> benchmarks = BenchmarkEntries.of(absolute);
            if (benchmarks.isEmpty()) {
                throw refuse(
                        asked,
                        "is no benchmarks jar: it lists no benchmarks of JMH; such a jar is"
                                + " bench/target/benchmarks.jar");
            }
            final BuildFacts facts = BuildFacts.ofJar(absolute, gitCommit, gitDirty);
            for (final String name : NEEDED) {
                if (!has(absolute, name)) {
                    throw refuse(asked, "is older than what it would be compared with can measure: it has no " + name);
                }
            }
            return new OtherBuild(asked, absolute, facts, benchmarks);
        } catch (final IOException e) {
            throw refuse(asked, "is not a whole jar: " + e.getMessage(), e);
        }
    }

    /**
     * Compares what it is made of with this build.
     *
     * @param ours this build's facts.
     * @throws TransportException if its JMH is another one, so that the two would not understand each other.
     */
    public void requireSameJmh(final BuildFacts ours) {
        final String here = ours.dependencies().getOrDefault(JMH, "");
        final String there = facts.dependencies().getOrDefault(JMH, "");
        if (!here.equals(there)) {
            throw refuse(asked, "has JMH " + there + " and this build JMH " + here + ": they do not go together");
        }
    }

    private static boolean has(final Path jar, final String className) throws IOException {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            return zip.getEntry(className.replace('.', '/') + ".class") != null;
        }
    }

    static TransportException refuse(final String asked, final String why) {
        return refuse(asked, why, null);
    }

    static TransportException refuse(final String asked, final String why, final @Nullable Throwable cause) {
        return TransportException.badRequest("--against " + asked + ' ' + why, cause);
    }

    /**
     * Asks another build about itself, in a process that has its classes and, behind them, {@link BuildStatement} of this build. Used by one
     * thread.
     *
     * @param asked what the user calls the build.
     * @param plugins the class paths of its plug-ins.
     */
    record BuildQuestion(String asked, String classPath, String plugins) {
        private static final long POLL_MS = 100;
        private static final String STATEMENT = '/' + BuildStatement.class.getSimpleName() + ".class";
        private static final ObjectMapper JSON = new ObjectMapper();

        /**
         * Asks.
         *
         * @param timeoutS how long it may take.
         * @param onTest is given the name of each test that ends, where the question makes tests run.
         * @param question as {@link BuildStatement#main} takes it.
         * @return the answer's fields.
         * @throws TransportException if there is none; the message says what the other build said instead.
         */
        Map<String, Object> ask(final long timeoutS, final Consumer<String> onTest, final List<String> question) {
            try (TemporaryTree tree = new TemporaryTree(ScratchDirectory.create("fizeau-question"))) {
                final Path errors = tree.root().resolve("errors.txt");
                copyStatement(tree.root());
                // Through a file, so that nothing that the other build started can hold this thread in a read.
                final Path output = Files.createFile(tree.root().resolve("output.txt"));
                final Process process = tree.start(new ProcessBuilder(command(tree.root(), question))
                        .redirectOutput(output.toFile())
                        .redirectError(errors.toFile()));
                final String answer = read(process, output, timeoutS, onTest);
                if (answer.isEmpty()) {
                    throw OtherBuild.refuse(
                            asked,
                            "does not go with this build (asked for its " + question.get(0) + " it "
                                    + saidInstead(errors)
                                    + "): measure each with its own tree, and compare several sessions of both");
                }
                return JSON.readValue(answer, new TypeReference<Map<String, Object>>() {});
            } catch (final IOException e) {
                throw OtherBuild.refuse(asked, "cannot be asked: " + e.getMessage(), e);
            } catch (final InterruptedException e) {
                throw TransportException.interrupted(e);
            }
        }

        private List<String> command(final Path directory, final List<String> question) throws IOException {
            final List<String> command = new ArrayList<>();
            command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
            command.addAll(List.of(BenchmarkJvm.ADD_OPENS, BenchmarkJvm.NATIVE_ACCESS));
            command.addAll(PluginLoader.jvmArguments(plugins));
            command.add("-cp");
            command.add(classPath + File.pathSeparatorChar + directory);
            command.add(statement());
            command.addAll(question);
            return command;
        }

        /** The class that knows the other build: its own, whatever its package was then, or else that of this build. */
        private String statement() throws IOException {
            final Path jar = Path.of(classPath.split(File.pathSeparator, 2)[0]);
            if (Files.isRegularFile(jar)) {
                try (ZipFile zip = new ZipFile(jar.toFile())) {
                    return zip.stream()
                            .map(ZipEntry::getName)
                            .filter(name -> name.endsWith(STATEMENT))
                            .findFirst()
                            .map(name -> name.replace('/', '.').substring(0, name.length() - ".class".length()))
                            .orElse(BuildStatement.class.getName());
                }
            }
            return BuildStatement.class.getName();
        }

        /** Until the process ends, or has taken too long. */
        private static String read(
                final Process process, final Path output, final long timeoutS, final Consumer<String> onTest)
                throws IOException, InterruptedException {
            final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(timeoutS);
            String answer = "";
            String rest = "";
            try (InputStream written = Files.newInputStream(output)) {
                for (boolean goesOn = true; goesOn; ) {
                    goesOn = !process.waitFor(POLL_MS, TimeUnit.MILLISECONDS) && System.nanoTime() - deadlineNs < 0;
                    // Of single bytes, so that a character that is written in two parts stays whole.
                    rest += new String(written.readAllBytes(), StandardCharsets.ISO_8859_1);
                    final int end = rest.lastIndexOf('\n') + 1;
                    for (final String line :
                            text(rest.substring(0, end)).lines().toList()) {
                        if (line.startsWith(BuildStatement.ANSWER)) {
                            answer = line.substring(BuildStatement.ANSWER.length());
                        } else if (line.startsWith(BuildStatement.TEST)) {
                            onTest.accept(line.substring(BuildStatement.TEST.length()));
                        }
                    }
                    rest = rest.substring(end);
                }
            }
            return answer;
        }

        private static String text(final String bytes) {
            return new String(bytes.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
        }

        /** Alone, so that nothing else of this build gets onto the other one's class path. */
        private static void copyStatement(final Path directory) throws IOException {
            final String name = BuildStatement.class.getName().replace('.', '/') + ".class";
            final Path copy = directory.resolve(name);
            Files.createDirectories(copy.getParent());
            try (InputStream in = BuildStatement.class.getClassLoader().getResourceAsStream(name)) {
                if (in == null) {
                    throw new IOException(name + " is missing in this build");
                }
                Files.copy(in, copy);
            }
        }

        private static String saidInstead(final Path errors) throws IOException {
            return Files.readAllLines(errors, StandardCharsets.UTF_8).stream()
                    .filter(line -> BenchmarkJvm.saysSomething(line) && !line.startsWith("WARNING"))
                    .findFirst()
                    .map(line -> "said: "
                            + line.replaceFirst("^Exception in thread \"\\w+\" (java\\.lang\\.)?", "")
                                    .strip())
                    .orElse("gave no answer");
        }
    }
}
