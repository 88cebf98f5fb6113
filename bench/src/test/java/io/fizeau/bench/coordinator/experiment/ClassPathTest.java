package io.fizeau.bench.coordinator.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClassPathTest {
    @TempDir
    Path directory;

    @Test
    void shouldExpandFilesWildcardsAndManifestsInOrder() throws IOException {
        Path root = directory.toRealPath();
        Files.createDirectories(root.resolve("classes"));
        jar("lib/b.jar", "");
        jar("lib/a.jar", "../my%20libs/c++.jar missing.jar");
        jar("my libs/c++.jar", "../lib/a.jar");
        jar("listed.jar", "");
        Files.writeString(root.resolve("list"), "resources:listed.jar\nclasses\n");

        assertThat(ClassPath.parse("classes:lib/*:@list").map(root::resolve).entries(root))
                .map(entry -> root.relativize(entry).toString())
                .containsExactly("classes", "lib/a.jar", "my libs/c++.jar", "lib/b.jar", "listed.jar");
    }

    @ParameterizedTest
    @CsvSource({
        "a.jar:b.jar:c.jar, true",
        "classes:lib/*, true",
        "@pom.xml, true",
        "src, false",
        "@~1, false",
        "a.b:c:1.0, false"
    })
    void shouldTellCodeFromRevisionsAndCoordinates(String text, boolean isCode) {
        assertThat(ClassPath.parse(text).namesCode()).isEqualTo(isCode);
    }

    private void jar(String name, String classPath) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
        manifest.getMainAttributes().putValue("Class-Path", classPath);
        Files.createDirectories(directory.resolve(name).getParent());
        new JarOutputStream(Files.newOutputStream(directory.resolve(name)), manifest).close();
    }
}
