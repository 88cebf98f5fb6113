package io.fizeau.core.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class HostPlatformTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @EnumSource(HostPlatform.class)
    void shouldIdentifyTheOwnerOfNewFiles(HostPlatform platform) throws IOException {
        assumeTrue(platform == HostPlatform.PORTABLE || OS.LINUX.isCurrentOs(), "needs Linux");

        assertThat(platform.currentUser()).isEqualTo(Files.getOwner(Files.createFile(directory.resolve("file"))));
    }

    @Test
    void shouldHaveNoProcOnThePortablePlatform() {
        assertThat(HostPlatform.PORTABLE.files().readText("/proc/version")).startsWith(HostFiles.UNAVAILABLE);
    }
}
