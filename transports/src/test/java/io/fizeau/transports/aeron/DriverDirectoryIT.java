package io.fizeau.transports.aeron;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A driver's directory is deleted only if Fizeau created it and its owner has exited. */
@Timeout(90)
class DriverDirectoryIT {
    /** No process has this PID, which is how an owner in another PID namespace appears. */
    private static final String NAME = "fizeau-aeron-999999999-1";

    @TempDir
    private Path temp;

    /** Owns a directory until it is killed or its standard input closes. */
    static final class Owner {
        private Owner() {}

        public static void main(final String[] args) throws IOException {
            try (DriverDirectory directory = DriverDirectory.create(Path.of(args[0]))) {
                Files.writeString(directory.path().resolve("cnc.dat"), "live");
                DriverDirectories.deleteStale(directory.path().getParent()); // must not release the lock
                new FileOutputStream(FileDescriptor.out).write("ready\n".getBytes(StandardCharsets.UTF_8));
                System.in.readAllBytes();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldKeepADirectoryUntilItsOwnerIsKilled(final boolean isReused) throws Exception {
        final Path directory = temp.resolve(NAME);
        final Process owner = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Owner.class.getName(),
                        directory.toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try {
            assertThat(owner.inputReader(StandardCharsets.UTF_8).lines().anyMatch("ready"::equals))
                    .isTrue();

            DriverDirectories.deleteStale(temp);
            assertThatThrownBy(() -> DriverDirectory.create(directory)).hasMessageContaining("is taken");

            assertThat(directory.resolve("cnc.dat")).hasContent("live");
        } finally {
            owner.destroyForcibly().waitFor();
        }

        if (isReused) {
            DriverDirectory.create(directory).close();
        } else {
            DriverDirectories.deleteStale(temp);
        }
        assertThat(temp).isEmptyDirectory();
    }

    @Test
    void shouldKeepADirectoryWithoutALockFile() throws IOException {
        final Path file =
                Files.writeString(Files.createDirectory(temp.resolve(NAME)).resolve("cnc.dat"), "external");

        DriverDirectories.deleteStale(temp);
        assertThatThrownBy(() -> DriverDirectory.create(temp.resolve(NAME))).hasMessageContaining("is taken");

        assertThat(file).hasContent("external");
    }

    @Test
    void shouldKeepUserFilesInAStaleDirectory() throws IOException {
        final Path file =
                Files.writeString(Files.createDirectory(temp.resolve(NAME)).resolve("notes.txt"), "mine");
        Files.writeString(temp.resolve(NAME + DriverDirectory.LOCK_SUFFIX), "1");

        assertThatThrownBy(() -> DriverDirectory.create(temp.resolve(NAME))).hasMessageContaining("is taken");

        assertThat(file).hasContent("mine");
    }
}
