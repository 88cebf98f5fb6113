package io.fizeau.bench.coordinator.runner;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.coordinator.runfolder.Manifest;
import io.fizeau.bench.coordinator.runner.KitVerdicts.KitCache;
import io.fizeau.core.registry.Transports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KitCacheTest {
    private static final Manifest.Kit PASSED = new Manifest.Kit("PASSED", 70, 0, 3, "");
    private static final Manifest.Kit FAILED = new Manifest.Kit("FAILED", 69, 1, 3, "shouldEcho: no answer in time");

    @TempDir
    Path directory;

    private KitCache cache;

    @BeforeEach
    void open() {
        cache = new KitCache(directory, Transports.installed(), "0123abcd");
    }

    @Test
    void shouldRememberThatATransportPassed() {
        cache.keep("tcp-nio", PASSED);

        assertThat(new KitCache(directory, Transports.installed(), "0123abcd").find("tcp-nio"))
                .contains(PASSED);
        assertThat(new KitCache(directory, Transports.installed(), "another").find("tcp-nio"))
                .isEmpty();
    }

    @Test
    void shouldNotRememberAFailureThatAnOverloadedMachineMayHaveCaused() {
        cache.keep("tcp-nio", FAILED);

        assertThat(cache.find("tcp-nio")).isEmpty();
    }

    @Test
    void shouldForgetAnEarlierVerdictWhenTheTransportFails() {
        cache.keep("tcp-nio", PASSED);
        cache.keep("tcp-nio", FAILED);

        assertThat(cache.find("tcp-nio")).isEmpty();
    }

    @Test
    void shouldPassOverAFailureThatAnEarlierVersionKept() throws IOException {
        cache.keep("tcp-nio", PASSED);
        try (Stream<Path> files = Files.list(directory)) {
            Path file = files.findFirst().orElseThrow();
            Files.writeString(file, Files.readString(file).replace("PASSED", "FAILED"));
        }

        assertThat(cache.find("tcp-nio")).isEmpty();
    }

    /** A layer of somebody else makes a new transport of a known one. */
    @Test
    void shouldRunTheWholeKitUnlessTheBuildDidSo() {
        assertThat(KitVerdicts.isBuiltIn("tcp-nio+crc32c")).isTrue();
        assertThat(KitVerdicts.isBuiltIn("tcp-nio+burn")).isFalse();
        assertThat(KitVerdicts.isBuiltIn("faulty")).isFalse();
    }
}
