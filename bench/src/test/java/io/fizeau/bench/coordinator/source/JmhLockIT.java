package io.fizeau.bench.coordinator.source;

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

/** Tests the lock while another process holds it. */
@Timeout(60)
class JmhLockIT {
    private static final String IGNORE_LOCK_PROPERTY = "jmh.ignoreLock";

    @TempDir
    Path directory;

    private final String ignoreBefore = System.getProperty(IGNORE_LOCK_PROPERTY, "false");
    private Path file;
    private Process holder;

    /** Holds a lock until its input ends. */
    static final class LockHolder {
        private LockHolder() {}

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
    void lockInOtherProcess() throws IOException {
        file = directory.resolve("jmh.lock");
        holder = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        LockHolder.class.getName(),
                        file.toString())
                .start();
        assertThat(holder.inputReader().readLine()).isEqualTo("true");
    }

    @AfterEach
    void tearDown() {
        holder.destroyForcibly();
        System.setProperty(IGNORE_LOCK_PROPERTY, ignoreBefore);
    }

    @Test
    void shouldFailAndSuggestWaitOption() {
        assertThatThrownBy(() -> JmhLock.withLock(file, null, () -> "measured"))
                .isInstanceOf(TransportException.class)
                .hasMessageContaining("--wait");
    }

    @Test
    void shouldWaitUntilTheOtherMeasurementHasEnded() {
        List<Long> waited = new ArrayList<>();

        String result = JmhLock.withLock(
                file,
                seconds -> {
                    waited.add(seconds);
                    if (seconds == 1) {
                        releaseLock();
                    }
                },
                () -> "measured");

        assertThat(result).isEqualTo("measured");
        assertThat(waited).startsWith(0L, 1L);
    }

    private void releaseLock() {
        try {
            holder.getOutputStream().close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
