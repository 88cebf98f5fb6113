package io.fizeau.transports.shm;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Tests liveness detection of running, stopped, dead and zombie processes. */
@Timeout(60)
@EnabledOnOs(value = OS.LINUX, disabledReason = "shm needs Linux")
class ProcessMonitorIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    @Test
    void shouldParseStatLineWithMisleadingCommField() throws IOException {
        final byte[] line =
                "17 (a) R 1 1) Z 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17 18 19 987654321 23".getBytes(US_ASCII);
        assertThat(ProcessStat.state(line, line.length)).isEqualTo('Z');
        assertThat(ProcessStat.startTicks(line, line.length)).isEqualTo(987_654_321L);
    }

    @Test
    void shouldFindThisProcessAlive() throws IOException {
        final ProcessIdentity self = ProcessIdentity.self();
        assertThat(self.pid()).isEqualTo(ProcessHandle.current().pid());
        assertThat(ProcessMonitor.isAlive(self, self)).isTrue();
    }

    @Test
    void shouldDetectPidReuse() throws IOException {
        final ProcessIdentity self = ProcessIdentity.self();
        final ProcessIdentity earlier = new ProcessIdentity(self.pid(), self.startTicks() - 1, self.pidNamespace());
        assertThatExceptionOfType(NoSuchFileException.class).isThrownBy(() -> ProcessMonitor.open(earlier));
    }

    @Test
    void shouldFindAStoppedProcessAliveAndAKilledOneDead() throws Exception {
        final Process process = new ProcessBuilder("sleep", "100").start();
        final ProcessMonitor monitor = ProcessMonitor.open(identity(process.pid()));
        try {
            signal("-STOP", process.pid());
            assertThat(monitor.isAlive()).isTrue();
            process.destroyForcibly();
            await().atMost(TIMEOUT).until(() -> !monitor.isAlive());
        } finally {
            process.destroyForcibly();
            monitor.close();
        }
    }

    @Test
    void shouldTreatZombieAsDead() throws Exception {
        // The shell execs a program that never reaps its child.
        final Process parent = new ProcessBuilder("sh", "-c", "sleep 100 & echo $!; exec sleep 100").start();
        try (BufferedReader out = new BufferedReader(new InputStreamReader(parent.getInputStream(), US_ASCII))) {
            final long child = Long.parseLong(out.readLine());
            final ProcessMonitor monitor = ProcessMonitor.open(identity(child));
            signal("-KILL", child);
            await().atMost(TIMEOUT).until(() -> !monitor.isAlive());
            assertThat(Files.exists(ProcessIdentity.statFile(child)))
                    .as("the zombie still has its PID")
                    .isTrue();
            monitor.close();
        } finally {
            parent.destroyForcibly();
        }
    }

    private static ProcessIdentity identity(final long pid) throws IOException {
        final byte[] stat = Files.readAllBytes(ProcessIdentity.statFile(pid));
        return new ProcessIdentity(
                pid,
                ProcessStat.startTicks(stat, stat.length),
                ProcessIdentity.self().pidNamespace());
    }

    private static void signal(final String signal, final long pid) throws Exception {
        assertThat(new ProcessBuilder("kill", signal, Long.toString(pid))
                        .start()
                        .waitFor())
                .isZero();
    }
}
