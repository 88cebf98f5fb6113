package io.fizeau.bench.coordinator.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fizeau.bench.HostRequirements;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.core.ConditionFactory;

/**
 * The CLI in a child process. A run starts several JVMs, whose start-up time depends on the machine and on the tests
 * next to it. So a wait has no deadline: it fails when the process stops reporting progress.
 */
public final class FizeauProcess implements AutoCloseable {
    private static final Duration MAX_SILENCE = Duration.ofSeconds(200);
    private static final Pattern LONG_FORK = Pattern.compile(", about (\\d+) min[^\\n]*\\.\\.\\.\\n\\z");
    private static final boolean HAS_GNU_ENV = HostRequirements.succeeds("env --default-signal=INT true");

    private final Process process;
    private final Path out;
    private final Path err;
    private Duration announcedTime = Duration.ZERO;
    private long outputBytes;
    private long lastOutputNs = System.nanoTime();

    private FizeauProcess(Process process, Path out, Path err) {
        this.process = process;
        this.out = out;
        this.err = err;
    }

    /** Starts the CLI with the test class path. */
    public static FizeauProcess start(Path home, String... arguments) throws IOException {
        return start(home, ProcessBuilder::new, arguments);
    }

    /** Starts the CLI with additional JVM flags. */
    public static FizeauProcess start(Path home, List<String> flags, String... arguments) throws IOException {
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
    public static FizeauProcess start(Path home, Function<List<String>, ProcessBuilder> starter, String... arguments)
            throws IOException {

        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED",
                "--enable-native-access=ALL-UNNAMED",
                // Another JMH may run on this machine.
                "-Djmh.ignoreLock=true",
                "-Dfizeau.home=" + home,
                "-cp",
                System.getProperty("java.class.path"),
                FizeauCommand.class.getName()));
        command.addAll(List.of(arguments));
        return start(home, starter.apply(command));
    }

    /** Starts any command that runs the CLI, and keeps its output in a directory. */
    public static FizeauProcess start(Path directory, ProcessBuilder builder) throws IOException {
        Path out = Files.createTempFile(directory, "out", ".txt");
        Path err = Files.createTempFile(directory, "err", ".txt");
        // A build that a script runs in the background ignores Ctrl-C, and so would its children.
        if (HAS_GNU_ENV) {
            builder.command().addAll(0, List.of("env", "--default-signal=INT"));
        }
        Process process =
                builder.redirectOutput(out.toFile()).redirectError(err.toFile()).start();
        return new FizeauProcess(process, out, err);
    }

    /** Removes the build's JIT options, so that the command and its forks compile as they do for users. */
    public static ProcessBuilder withDefaultJit(List<String> command) {
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().remove("JAVA_TOOL_OPTIONS");
        return builder;
    }

    /** Waits for the process while it reports progress, and returns its exit status. */
    public int exitStatus() throws InterruptedException {
        while (!process.waitFor(1, TimeUnit.SECONDS)) {
            assertProgress();
        }
        return process.exitValue();
    }

    /** Returns a wait that lasts while the process runs and reports progress. */
    public ConditionFactory whileRunning() {
        return await().forever().pollInSameThread().failFast(() -> {
            assertThat(process.isAlive())
                    .withFailMessage(() -> "exited with " + process.exitValue() + ": " + out() + err())
                    .isTrue();
            assertProgress();
        });
    }

    private void assertProgress() {
        long bytes = out.toFile().length() + err.toFile().length();
        if (bytes != outputBytes) {
            outputBytes = bytes;
            lastOutputNs = System.nanoTime();
            Matcher longFork = LONG_FORK.matcher(err());
            announcedTime = Duration.ofMinutes(longFork.find() ? Integer.parseInt(longFork.group(1)) : 0);
        }
        assertThat(Duration.ofNanos(System.nanoTime() - lastOutputNs))
                .as(() -> "the time without output after: " + out() + err())
                .isLessThan(MAX_SILENCE.plus(announcedTime));
    }

    public String out() {
        return text(out);
    }

    public String err() {
        return text(err);
    }

    public ProcessHandle handle() {
        return process.toHandle();
    }

    public void signal(String name) throws IOException, InterruptedException {
        new ProcessBuilder("sh", "-c", "kill -" + name + ' ' + process.pid())
                .start()
                .waitFor();
    }

    /** Asserts that all processes exit. Orphans remain as zombies until they are reaped, so this polls. */
    public static void assertExited(List<ProcessHandle> processes) {
        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThat(processes).noneMatch(ProcessHandle::isAlive));
    }

    @Override
    public void close() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
    }

    /** Returns an output without the JVM's notices about options from the environment. */
    private static String text(Path file) {
        try {
            return Files.readString(file, StandardCharsets.UTF_8).replaceAll("(?m)^(NOTE: )?Picked up .*\\R", "");
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }
}
