package io.fizeau.results.artifact;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProcessCommandRunnerTest {
    @TempDir
    private Path temp;

    @Test
    void shouldReturnStatusAndOutputAndLogBothStreams() throws IOException {
        final List<String> progress = new CopyOnWriteArrayList<>();
        final Path log = temp.resolve("logs/a.log");
        final CommandExit exit = new ProcessCommandRunner(temp)
                .run(sh("echo out; echo err >&2; pwd; exit 3"), log, Duration.ofMinutes(1), progress::add);
        assertThat(exit.status()).isEqualTo(3);
        assertThat(exit.output()).isEqualTo("out\n" + temp.toRealPath() + "\n");
        assertThat(Files.readAllLines(log)).contains("out", "err");
        assertThat(progress).contains("out", "err");
    }

    @Test
    void shouldKillProcessTreeOnTimeout() throws IOException {
        final Path pid = temp.resolve("pid");
        final CommandExit exit = new ProcessCommandRunner(temp)
                .run(
                        sh("sleep 600 & echo $! > " + pid + "; wait"),
                        temp.resolve("a.log"),
                        // Long enough for the shell to start its child.
                        Duration.ofSeconds(3),
                        line -> {});
        assertThat(exit.status()).isEqualTo(CommandExit.TIMED_OUT);
        final long child = Long.parseLong(Files.readString(pid).strip());
        // Termination is asynchronous.
        assertThat(ProcessHandle.of(child)
                        .map(process -> process.onExit()
                                .orTimeout(30, TimeUnit.SECONDS)
                                .join()
                                .isAlive())
                        .orElse(false))
                .isFalse();
    }

    private static List<String> sh(final String script) {
        return List.of("sh", "-c", script);
    }
}
