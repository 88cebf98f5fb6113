package io.fizeau.bench.coordinator.jar;

import io.fizeau.bench.agent.BackgroundCpu;
import io.fizeau.bench.agent.BenchmarkListMain;
import io.fizeau.bench.agent.BriefRunMain;
import io.fizeau.bench.agent.ClockAgent;
import io.fizeau.bench.agent.ClockCalls;
import io.fizeau.bench.agent.CpuThrottling;
import io.fizeau.bench.agent.ForkExit;
import io.fizeau.bench.agent.ForkFile;
import io.fizeau.bench.agent.HotSpotPerfCounters;
import io.fizeau.bench.agent.IterationFields;
import io.fizeau.bench.agent.JitCompilers;
import io.fizeau.bench.agent.JmhMain;
import io.fizeau.bench.agent.JvmThreadKind;
import io.fizeau.bench.agent.PortableCompilers;
import io.fizeau.bench.agent.ProfileWindow;
import io.fizeau.bench.agent.SliceChannel;
import io.fizeau.bench.agent.SliceClock;
import io.fizeau.bench.agent.SliceExecutor;
import io.fizeau.bench.agent.SliceGate;
import io.fizeau.bench.agent.SliceLengths;
import io.fizeau.bench.agent.SliceReady;
import io.fizeau.bench.agent.SliceSum;
import io.fizeau.bench.agent.SliceTurn;
import io.fizeau.bench.agent.SteadyState;
import io.fizeau.bench.agent.TimerThreads;
import io.fizeau.bench.agent.WarmUpMonitor;
import io.fizeau.bench.coordinator.source.TemporaryWorkspace;
import io.fizeau.results.file.ScratchDirectory;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;

/** A temporary directory with the agent's jar, and a directory for each process that uses it. Used by one thread. */
final class AgentWorkspace implements AutoCloseable {
    private static final List<Class<?>> AGENT_CLASSES = List.of(
            BackgroundCpu.class,
            BenchmarkListMain.class,
            BriefRunMain.class,
            CpuThrottling.class,
            ForkExit.class,
            ForkFile.class,
            HotSpotPerfCounters.class,
            IterationFields.class,
            JitCompilers.class,
            JmhMain.class,
            JvmThreadKind.class,
            PortableCompilers.class,
            ProfileWindow.class,
            SliceChannel.class,
            SliceClock.class, // for an unsliced fork, which lacks the boot class path
            SliceExecutor.class,
            SliceGate.class,
            SliceLengths.class,
            SliceReady.class,
            SliceSum.class,
            SliceTurn.class,
            SteadyState.class,
            TimerThreads.class,
            WarmUpMonitor.class);

    private static final List<Class<?>> BOOT_CLASSES = List.of(ClockAgent.class, ClockCalls.class, SliceClock.class);
    private static final String BOOT_JAR = "clock.jar";

    private final TemporaryWorkspace workspace;
    private final Path agentJar;
    private int directoryCount;

    /** Creates the directory. */
    AgentWorkspace() throws IOException {
        workspace = new TemporaryWorkspace(ScratchDirectory.create("fizeau-jar"));
        agentJar = workspace.root().resolve("agent.jar");
        final Manifest manifest = new Manifest();
        final Attributes attributes = manifest.getMainAttributes();
        attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
        attributes.putValue("Premain-Class", ClockAgent.class.getName());
        attributes.putValue("Boot-Class-Path", BOOT_JAR);
        attributes.putValue("Can-Retransform-Classes", "true");
        write(AGENT_CLASSES, new JarOutputStream(Files.newOutputStream(agentJar), manifest));
        // A manifest on the boot class path would hide that of the user's jar.
        write(BOOT_CLASSES, new JarOutputStream(Files.newOutputStream(agentJar.resolveSibling(BOOT_JAR))));
    }

    private static void write(final List<Class<?>> classes, final JarOutputStream out) throws IOException {
        try (out) {
            for (final Class<?> type : classes.stream()
                    .flatMap(host -> Stream.of(host.getNestMembers()))
                    .toList()) {
                final String name = type.getName().replace('.', '/') + ".class";
                out.putNextEntry(new JarEntry(name));
                try (InputStream in = Objects.requireNonNull(type.getResourceAsStream('/' + name))) {
                    in.transferTo(out);
                }
            }
        }
    }

    /** Returns the JVM option that gives a fork the {@link SliceClock}. */
    String sliceClockOption() {
        return "-javaagent:" + agentJar;
    }

    /** Creates an empty directory. */
    Path newDirectory() throws IOException {
        return Files.createDirectory(workspace.root().resolve(Integer.toString(directoryCount++)));
    }

    /** Returns the file with the output of the process that {@link #start} started for a directory. */
    static Path log(final Path directory) {
        return directory.resolve("log");
    }

    /** Returns the start of the command of a JVM that measures nothing. It should start quickly, and keep no compiler busy. */
    static List<String> runnerJvm(final JarVariant variant, final List<String> jmhProperties) {
        final List<String> jvm = new ArrayList<>(
                List.of(variant.executable(), "-XX:+IgnoreUnrecognizedVMOptions", "-XX:TieredStopAtLevel=1"));
        jvm.addAll(jmhProperties);
        return jvm;
    }

    /**
     * Starts a main class of the agent with a variant's class path and working directory. It gets the directory as its argument.
     *
     * @param jvm the executable and its options.
     */
    Process start(final List<String> jvm, final JarVariant variant, final Class<?> mainClass, final Path directory)
            throws IOException {
        final StringJoiner classPath = new StringJoiner(File.pathSeparator);
        variant.classPath().forEach(entry -> classPath.add(entry.toString()));
        classPath.add(agentJar.toString());
        final List<String> command = new ArrayList<>(jvm);
        command.addAll(List.of(
                "-Djmh.ignoreLock=true",
                "-Djmh.json.rawData=true",
                "-cp",
                classPath.toString(),
                mainClass.getName(),
                directory.toString()));
        final ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log(directory).toFile());
        variant.tree().ifPresent(tree -> {
            builder.directory(tree.workingDirectory().toFile());
            // Setting a value again could damage bytes that are invalid in the charset.
            System.getenv().forEach((name, value) -> {
                if (!tree.relocate(value).equals(value)) {
                    builder.environment().put(name, tree.relocate(value));
                }
            });
        });
        return workspace.start(builder);
    }

    /** Terminates the remaining processes, and deletes the directory. */
    @Override
    public void close() throws IOException {
        workspace.close();
    }
}
