package io.fizeau.results.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScratchDirectoryTest {
    @TempDir
    private Path temp;

    @Test
    void shouldRejectADirectoryThatItDidNotCreate() throws IOException {
        final Path file = Files.writeString(temp.resolve("notes.txt"), "mine");

        assertThatThrownBy(() -> ScratchDirectory.delete(temp)).hasMessageContaining("not a scratch directory");
        assertThatThrownBy(() -> ScratchDirectory.recreate(temp)).hasMessageContaining("not a scratch directory");

        assertThat(file).hasContent("mine");
    }

    @Test
    void shouldDeleteRecursivelyWithoutFollowingSymbolicLinks() throws IOException {
        final Path file = Files.writeString(temp.resolve("notes.txt"), "mine");
        final Path scratch = ScratchDirectory.create(temp, "scratch");
        Files.createSymbolicLink(Files.createDirectories(scratch.resolve("a/b")).resolve("link"), temp);

        ScratchDirectory.delete(scratch);

        assertThat(scratch).doesNotExist();
        assertThat(file).hasContent("mine");
    }
}
