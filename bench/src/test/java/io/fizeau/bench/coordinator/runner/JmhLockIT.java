package io.fizeau.bench.coordinator.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.core.error.TransportException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The lock while another process has it. */
@Timeout(60)
class JmhLockIT {
    private static final String IGNORE = "jmh.ignoreLock";

    @TempDir
    Path directory;

    private final String ignoreBefore = System.getProperty(IGNORE, "false");
    private Path file;
    private Process other;

    /** Holds a lock until its input ends. */
    static final class Holder {
        private Holder() {}

        public static void main(String[] arguments) throws IOException {
            try (FileChannel channel = FileChannel.open(
                            Path.of(arguments[0]), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                    FileLock lock = channel.lock()) {
                System.out.println(lock.isValid());
                System.in.transferTo(System.out);
            }
        }
    }

    @BeforeEach
    void lockElsewhere() throws IOException {
        file = directory.resolve("jmh.lock");
        other = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Holder.class.getName(),
                        file.toString())
                .start();
        assertThat(other.inputReader().readLine()).isEqualTo("true");
    }

    @AfterEach
    void end() {
        other.destroyForcibly();
        System.setProperty(IGNORE, ignoreBefore);
    }

    @Test
    void shouldRefuseAndNameTheOptionThatWaits() {
        assertThatThrownBy(() -> JmhLock.holding(file, null, () -> "measured"))
                .isInstanceOf(TransportException.class)
                .hasMessageContaining("--wait");
    }

    @Test
    void shouldWaitUntilTheOtherMeasurementHasEnded() {
        List<Long> waited = new ArrayList<>();

        String result = JmhLock.holding(
                file,
                seconds -> {
                    waited.add(seconds);
                    if (seconds == 1) {
                        letGo();
                    }
                },
                () -> "measured");

        assertThat(result).isEqualTo("measured");
        assertThat(waited).startsWith(0L, 1L);
    }

    private void letGo() {
        try {
            other.getOutputStream().close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
