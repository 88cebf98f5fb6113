package io.fizeau.bench.coordinator.runner;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.core.registry.Transports;
import io.fizeau.results.run.TckOutcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TckCacheTest {
    private static final TckOutcome PASSED = new TckOutcome("PASSED", 70, 0, 3, "");
    private static final TckOutcome FAILED = new TckOutcome("FAILED", 69, 1, 3, "shouldEcho: no answer in time");

    @TempDir
    Path directory;

    private TckCache cache;

    @BeforeEach
    void open() {
        cache = new TckCache(directory, Transports.installed(), "0123abcd", "java25");
    }

    @Test
    void shouldCachePassedResult() {
        cache.store("tcp-nio", PASSED);

        assertThat(new TckCache(directory, Transports.installed(), "0123abcd", "java25").find("tcp-nio"))
                .contains(PASSED);
        assertThat(new TckCache(directory, Transports.installed(), "0123abcd", "java17").find("tcp-nio"))
                .isEmpty();
        assertThat(new TckCache(directory, Transports.installed(), "another", "java25").find("tcp-nio"))
                .isEmpty();
    }

    @Test
    void shouldNotCacheFailure() {
        cache.store("tcp-nio", FAILED);

        assertThat(cache.find("tcp-nio")).isEmpty();
    }

    @Test
    void shouldEvictPassedResultOnFailure() {
        cache.store("tcp-nio", PASSED);
        cache.store("tcp-nio", FAILED);

        assertThat(cache.find("tcp-nio")).isEmpty();
    }

    @Test
    void shouldIgnoreATruncatedFile() throws IOException {
        cache.store("tcp-nio", PASSED);
        try (Stream<Path> files = Files.list(directory)) {
            Path file = files.findFirst().orElseThrow();
            Files.writeString(file, Files.readString(file).substring(0, 5));
        }

        assertThat(cache.find("tcp-nio")).isEmpty();
    }

    @Test
    void shouldTrustOnlyAFileThatRecordsAPass() throws IOException {
        cache.store("tcp-nio", PASSED);
        try (Stream<Path> files = Files.list(directory)) {
            Path file = files.findFirst().orElseThrow();
            Files.writeString(file, Files.readString(file).replace("PASSED", "FAILED"));
        }

        assertThat(cache.find("tcp-nio")).isEmpty();
    }
}
