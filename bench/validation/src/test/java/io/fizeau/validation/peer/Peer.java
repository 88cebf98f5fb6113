package io.fizeau.validation.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.common.pin.CpuAffinity;
import io.fizeau.bench.common.pin.CpuPlacement;
import io.fizeau.bench.common.settings.BenchmarkJvm;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.IoUtil;

/** A reference that shares no code with Fizeau. It gets a fork's CPUs and JVM options, and is stopped between its samples. Not thread-safe. */
public abstract class Peer implements AutoCloseable {
    static final CpuPlacement CPUS = CpuPlacement.choose(CpuPlacement.AUTO, CpuPlacement.AUTO, CpuAffinity.allowed());

    /** The programs, and what the compilers of Protobuf and SBE generate. */
    private static final String SOURCES = "validation:target/generated-sources/protobuf:target/generated-sources/sbe";

    private final List<PeerProcess> processes = new ArrayList<>();
    private final Path aeronDirectory = Path.of("/dev/shm", "peer-" + UUID.randomUUID());

    /** Starts the programs, and blocks until they are warm. */
    abstract void start(PeerLoad load, int messageBytes) throws Exception;

    abstract PeerSample sample() throws Exception;

    /** Starts the programs, blocks until they are warm, and stops them. */
    public final void prepare(PeerLoad load, int messageBytes) throws Exception {
        start(load, messageBytes);
        signal("STOP");
    }

    /** Lets the prepared programs run for one sample. */
    public final PeerSample resumeForSample() throws Exception {
        signal("CONT");
        PeerSample sample = sample();
        signal("STOP");
        return sample;
    }

    /** Returns the duration of a sample, and so of Fizeau's iterations. */
    public Duration sampleTime() {
        return Duration.ofMillis(200);
    }

    final PeerProcess launch(String commandLine) throws IOException {
        PeerProcess process = new PeerProcess(List.of(commandLine.split(" +", -1)));
        processes.add(process);
        return process;
    }

    /** Compiles a program of {@code bench/validation/peers} with only its libraries, and returns its class path. */
    public static String compile(Path home, String name, String libraries) throws IOException {
        String classes = Files.createTempDirectory(home, "peer").toString();
        String classPath = libraries.isEmpty() ? classes : classes + ':' + libraries;
        String[] arguments = "-proc:none -sourcepath %s -cp %s -d %s validation/peers/%s.java"
                .formatted(SOURCES, classPath, classes, name)
                .split(" ", -1);
        assertThat(ToolProvider.findFirst("javac").orElseThrow().run(System.out, System.err, arguments))
                .isZero();
        return classPath;
    }

    /** Returns the class path of the test's own libraries whose jars start with one of the names. */
    public static String libraries(String... names) {
        return Stream.of(System.getProperty("java.class.path").split(":", -1))
                .filter(entry -> Stream.of(names).anyMatch(new File(entry).getName()::startsWith))
                .collect(Collectors.joining(":"));
    }

    final PeerProcess java(String classPath, String arguments) throws IOException {
        return java("env", classPath, arguments);
    }

    /** Starts a JVM through a command. Aeron has the buffers that Fizeau documents, and timeouts that survive the stops. */
    final PeerProcess java(String wrapper, String classPath, String arguments) throws IOException {
        return launch(String.join(
                " ",
                wrapper,
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                String.join(" ", BenchmarkJvm.flags()),
                "-Duser.language=en -Duser.country=US --add-opens=java.base/java.util.zip=ALL-UNNAMED",
                "-Daeron.dir=" + Files.createDirectories(aeronDirectory).resolve("driver"),
                "-Daeron.term.buffer.sparse.file=false -Daeron.pre.touch.mapped.memory=true",
                "-Daeron.client.liveness.timeout=1200s -Daeron.publication.unblock.timeout=2400s",
                "-Daeron.image.liveness.timeout=1200s -Daeron.publication.connection.timeout=1200s",
                "-Daeron.driver.timeout=1200000 -cp",
                classPath,
                arguments));
    }

    /** Returns the properties for a program that has both a client and a server thread. */
    static String cpuProperties() {
        return "-DclientCpu=" + CPUS.client().orElseThrow() + " -DserverCpu="
                + CPUS.server().orElseThrow();
    }

    final void signal(String name) throws IOException, InterruptedException {
        PeerProcess.signal(name, processes.stream().map(peer -> peer.process.toHandle()));
    }

    /** Lets the programs run. */
    static void runFor(Duration time) {
        new CompletableFuture<>()
                .completeOnTimeout(time, time.toNanos(), TimeUnit.NANOSECONDS)
                .join();
    }

    /** Ends the programs. They can be started again. */
    @Override
    public final void close() throws IOException {
        processes.forEach(peer -> peer.process.destroyForcibly().onExit().join());
        processes.clear();
        IoUtil.delete(aeronDirectory.toFile(), false);
    }
}
