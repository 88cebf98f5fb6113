package io.fizeau.transports.aeron;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class DriverDirectoriesTest {
    @Test
    void shouldFallBackOnlyOnRequestAndIfSharedMemoryIsSmall() {
        final Path usualParent = DriverDirectories.parent(1L << 30, null);

        assertThat(DriverDirectories.parent(64L << 20, "fallback")).isEqualTo(Path.of("fallback"));
        assertThat(DriverDirectories.parent(64L << 20, null)).isEqualTo(usualParent);
        assertThat(DriverDirectories.parent(1L << 30, "fallback")).isEqualTo(usualParent);
    }
}
