package io.fizeau.bench.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AtomicFileTest {
    private static final byte[] CONTENT = "new".getBytes(StandardCharsets.UTF_8);

    @TempDir
    Path directory;

    @Test
    void shouldReplaceAFile() throws IOException {
        Path file = Files.writeString(directory.resolve("a"), "old and longer");

        AtomicFile.write(file, CONTENT);

        assertThat(file).hasContent("new");
        assertThat(names()).containsExactly("a");
    }

    @Test
    void shouldDeleteTempFileOnFailure() throws IOException {
        // A non-empty directory cannot be replaced, even by root.
        Path nonEmptyDirectory =
                Files.createDirectories(directory.resolve("a/b")).getParent();

        assertThatThrownBy(() -> AtomicFile.write(nonEmptyDirectory, CONTENT)).isInstanceOf(IOException.class);

        assertThat(names()).containsExactly("a");
    }

    private Stream<String> names() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString()).toList().stream();
        }
    }
}
