package io.fizeau.bench.suite;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openjdk.jmh.runner.BenchmarkListEntry;

class BenchmarkEntriesTest {
    @Test
    void shouldSkipTheBlankLinesOfAShadedList(@TempDir Path classes) throws IOException {
        BenchmarkListEntry entry =
                BenchmarkEntries.installed().values().iterator().next();
        Files.writeString(
                Files.createDirectory(classes.resolve("META-INF")).resolve("BenchmarkList"),
                "\n" + entry.toLine() + "\n\n");

        assertThat(BenchmarkEntries.read(classes)).containsOnlyKeys(entry.getUsername());
    }
}
