package io.fizeau.bench.coordinator.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fizeau.core.host.HostPlatform;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Runs the CLI in a child process with the test class path. */
final class FizeauProcess implements AutoCloseable {
    private static final long MAX_SILENCE_SECONDS = 200;

    private final Process process;
    private final Path out;
    private final Path err;

    private FizeauProcess(Process process, Path out, Path err) {
        this.process = process;
        this.out = out;
        this.err = err;
    }

    static FizeauProcess start(Path home, String... arguments) throws IOException {
        return start(home, ProcessBuilder::new, arguments);
    }

    /** Starts the CLI with additional JVM flags. */
    static FizeauProcess start(Path home, List<String> flags, String... arguments) throws IOException {
        return start(
                home,
                command -> {
                    List<String> withFlags = new ArrayList<>(command);
                    withFlags.addAll(1, flags);
                    return new ProcessBuilder(withFlags);
                },
                arguments);
    }

    /** Starts the CLI through a function that wraps or modifies the command. */
    static FizeauProcess start(Path home, Function<List<String>, ProcessBuilder> starter, String... arguments)
            throws IOException {
        assumeTrue(HostPlatform.isLinux(), "needs Linux: GNU env, signals and /proc");
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED",
                // Another JMH may run on this machine.
                "-Djmh.ignoreLock=true",
                "-Dfizeau.home=" + home,
                "-cp",
                System.getProperty("java.class.path"),
                FizeauCommand.class.getName()));
        command.addAll(List.of(arguments));
        Path out = Files.createTempFile(home, "out", ".txt");
        Path err = Files.createTempFile(home, "err", ".txt");
        ProcessBuilder builder = starter.apply(command);
        // A build that a script runs in the background ignores Ctrl-C, and so would its children.
        builder.command().addAll(0, List.of("env", "--default-signal=INT"));
        Process process =
                builder.redirectOutput(out.toFile()).redirectError(err.toFile()).start();
        return new FizeauProcess(process, out, err);
    }

    /** Removes the build's JIT options, so that the command and its forks compile as they do for users. */
    static ProcessBuilder withDefaultJit(List<String> command) {
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().remove("JAVA_TOOL_OPTIONS");
        return builder;
    }

    /** Waits for the process while it reports progress, and returns its exit status. */
    int exitStatus() throws InterruptedException {
        String output = "";
        while (!process.waitFor(MAX_SILENCE_SECONDS, TimeUnit.SECONDS)) {
            String previous = output;
            output = out() + err();
            assertThat(output).as("no output for %d s", MAX_SILENCE_SECONDS).isNotEqualTo(previous);
        }
        return process.exitValue();
    }

    String out() {
        return text(out);
    }

    /** Returns stderr without the JVM's notice about JAVA_TOOL_OPTIONS. */
    String err() {
        return text(err).replaceAll("(?m)^Picked up .*\\R", "");
    }

    ProcessHandle handle() {
        return process.toHandle();
    }

    void signal(String name) throws IOException, InterruptedException {
        new ProcessBuilder("kill", "-" + name, Long.toString(process.pid()))
                .start()
                .waitFor();
    }

    /** Asserts that all processes exit. Orphans remain as zombies until they are reaped, so this polls. */
    static void assertExited(List<ProcessHandle> processes) {
        await().atMost(Duration.ofSeconds(20))
                .untilAsserted(() -> assertThat(processes).noneMatch(ProcessHandle::isAlive));
    }

    @Override
    public void close() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
    }

    private static String text(Path file) {
        try {
            return Files.readString(file, StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }
}
