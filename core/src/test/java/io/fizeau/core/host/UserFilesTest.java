package io.fizeau.core.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UserFilesTest {
    @Test
    void shouldReadUpToTheLimitAndRefuseMore(@TempDir Path directory) throws IOException {
        Path path = directory.resolve("large");
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
            file.setLength(64 << 20);
            assertThat(UserFiles.read(path).length).isEqualTo(64 << 20);

            file.setLength((64 << 20) + 1);
            assertThatIOException().isThrownBy(() -> UserFiles.read(path)).withMessage(path + " exceeds 64 MiB");
        }
    }
}
