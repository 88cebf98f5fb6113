package io.fizeau.bench.coordinator.runner;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.common.settings.LibrarySwap;
import io.fizeau.core.registry.PluginLoader;
import io.fizeau.results.run.Notes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ForkLaunchTest {

    @TempDir
    Path directory;

    @Test
    void shouldPutEachLibraryBeforeTheClassPathThatHasItsOtherVersion() throws IOException {
        Path build = jar("build", "json/Parser.class", "ring/Buffer.class");
        Path plugin = jar("plugin", "json/Parser.class");
        Path otherPlugin = jar("other", "other/Wire.class");
        Path json = jar("json-1", "json/Parser.class");
        Path ring = jar("ring-1", "ring/Buffer.class");
        Path extra = jar("extra-1", "extra/Helper.class");

        ForkLaunch launch = new ForkLaunch(
                        "",
                        List.of(),
                        build.toString(),
                        PluginLoader.toPropertyValue(List.of(List.of(plugin), List.of(otherPlugin))),
                        Map.of())
                .withLibraries(List.of(json, ring, extra));

        assertThat(PluginLoader.classPaths(launch.classPath())).containsExactly(List.of(ring, build));
        assertThat(PluginLoader.classPaths(launch.plugins()))
                .containsExactly(List.of(json, extra, plugin), List.of(otherPlugin));
    }

    @Test
    void shouldNameTheLibrariesThatAnyProcessInitialized() throws IOException {
        Path build = jar("build", "json/Parser.class", "ring/Buffer.class");
        Path json = jar("json-1", "json/Parser.class");
        Path identical = Files.copy(build, directory.resolve("identical.jar"));
        Files.writeString(
                directory.resolve("1.classes"),
                "1 Initializing 'ring/Buffer'\nring.Buffer source: file:" + identical.toRealPath());
        Files.writeString(
                directory.resolve("2.classes"),
                "1 Initializing 'json/Parser'\njson.Parser source: file:" + json.toRealPath());
        Files.writeString(
                directory.resolve("3.classes"),
                "a.B source: file:" + jar("unused", "a/B.class").toRealPath());

        assertThat(new LibrarySwap(List.of(json, identical, directory.resolve("unused.jar")), List.of(build))
                        .notes(directory))
                .containsOnly(Map.entry(Notes.LIBRARIES, "json-1.jar"));
    }

    @ParameterizedTest
    @CsvSource({"true, wire-1.jar linux-1.jar", "false, ''"})
    void shouldCountNativeCodeOnlyIfItReplacesAFileAndItsClassesRan(boolean hasRun, String expected)
            throws IOException {
        Path build = jar("build", "wire/Poller.class", "wire.so");
        List<Path> libraries =
                List.of(jar("wire-1", "wire/Poller.class"), jar("linux-1", "wire.so"), jar("windows-1", "wire.dll"));
        Files.writeString(
                directory.resolve("1.classes"),
                hasRun
                        ? "1 Initializing 'wire/Poller'\nwire.Poller source: file:"
                                + libraries.get(0).toRealPath()
                        : "");

        assertThat(new LibrarySwap(libraries, List.of(build)).notes(directory)).containsValue(expected);
    }

    private Path jar(String name, String... entries) throws IOException {
        Path jar = directory.resolve(name + ".jar");
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
            for (String entry : entries) {
                out.putNextEntry(new JarEntry(entry));
                out.write(name.getBytes(StandardCharsets.UTF_8));
            }
        }
        return jar;
    }
}
