package io.fizeau.bench.coordinator.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JdkLocatorTest {
    private static final String PROPERTY = "fizeau.defaultJava";

    @TempDir
    private Path jdk;

    @BeforeEach
    void makeItTheDefault() throws IOException {
        Files.writeString(jdk.resolve("release"), "JAVA_VERSION=\"17.0.1\"\n");
        System.setProperty(PROPERTY, jdk.resolve("bin/java").toString());
    }

    @AfterEach
    void restore() {
        System.clearProperty(PROPERTY);
    }

    @Test
    void shouldPreferTheUsersJdkToOthersOfItsVersion() {
        assertThat(JdkLocator.executable("17"))
                .isEqualTo(jdk.resolve("bin/java").toString());
    }

    @Test
    void shouldIdentifyAJdkThatWasUpdatedInPlaceAsAnother() throws IOException {
        String before = JdkLocator.defaultIdentity();
        assertThat(JdkLocator.defaultIdentity()).isEqualTo(before);

        Files.writeString(jdk.resolve("release"), "JAVA_VERSION=\"17.0.2\"\n");

        assertThat(JdkLocator.defaultIdentity()).isNotEqualTo(before);
    }
}
