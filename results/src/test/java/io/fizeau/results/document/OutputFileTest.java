package io.fizeau.results.document;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class OutputFileTest {
    @TempDir
    private Path temp;

    @Test
    void shouldReplaceRegularFileWithoutLeavingTempFiles() throws IOException {
        final Path file = Files.writeString(temp.resolve("page.html"), "something longer");
        OutputFile.write(file, "new");
        assertThat(file).hasContent("new");
        assertThat(fileNames()).containsExactly("page.html");
    }

    @Test
    void shouldFollowSymbolicLink() throws IOException {
        final Path directory = Files.createDirectory(temp.resolve("folder"));
        final Path target = Files.writeString(directory.resolve("target.html"), "something longer");
        final Path link = Files.createSymbolicLink(temp.resolve("link.html"), Path.of("folder/target.html"));
        OutputFile.write(link, "new");
        assertThat(link).isSymbolicLink();
        assertThat(target).hasContent("new");
        OutputFile.publish(Files.writeString(temp.resolve("aside"), "newer"), link);
        assertThat(link).isSymbolicLink();
        assertThat(target).hasContent("newer");
        Files.delete(target);
        OutputFile.write(link, "newest");
        assertThat(link).isSymbolicLink();
        assertThat(target).hasContent("newest");
        assertThat(fileNames()).containsExactly("folder", "link.html");
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs /dev/full")
    void shouldWriteIntoADevice() throws IOException {
        // Use a link, so that a faulty implementation replaces the link and not the device.
        final Path link = Files.createSymbolicLink(temp.resolve("nothing"), Path.of("/dev/null"));
        OutputFile.write(link, "text");
        OutputFile.publish(Files.writeString(temp.resolve("aside"), "text"), link);
        assertThat(link).isSymbolicLink();
        assertThat(fileNames()).containsExactly("nothing");
        final Path full = Files.createSymbolicLink(temp.resolve("full"), Path.of("/dev/full"));
        assertThatThrownBy(() -> OutputFile.write(full, "text")).isInstanceOf(IOException.class);
        assertThat(Files.exists(full, LinkOption.NOFOLLOW_LINKS)).isTrue();
    }

    private Stream<String> fileNames() throws IOException {
        try (Stream<Path> entries = Files.list(temp)) {
            return entries.map(file -> file.getFileName().toString()).sorted().toList().stream();
        }
    }
}
