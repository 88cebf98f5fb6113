package io.fizeau.bench.coordinator.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/** Compiles one class into a JMH jar, whose manifest refers to JMH's own jars. */
public final class JmhJar {
    private JmhJar() {}

    /** Writes a jar with the class {@code demo.Demo}, which has the given members. */
    public static Path write(Path jar, String members) throws IOException {
        return write(jar, members, "", Map.of());
    }

    /** Also adds further classes of that package, given their source, and resources by name. */
    public static Path write(Path jar, String members, String otherClasses, Map<String, String> resources)
            throws IOException {
        Path classes = Files.createTempDirectory(jar.getParent(), "classes");
        for (Map.Entry<String, String> resource : resources.entrySet()) {
            Path file = classes.resolve(resource.getKey());
            Files.createDirectories(file.getParent());
            Files.writeString(file, resource.getValue());
        }
        Path source = Files.writeString(
                Files.createTempDirectory(jar.getParent(), "source").resolve("Demo.java"),
                "package demo; import org.openjdk.jmh.annotations.*; public class Demo {" + members + '}'
                        + otherClasses);
        int status = ToolProvider.getSystemJavaCompiler()
                .run(
                        null,
                        null,
                        null,
                        "-cp",
                        System.getProperty("java.class.path"),
                        "-processor",
                        "org.openjdk.jmh.generators.BenchmarkProcessor",
                        "-d",
                        classes.toString(),
                        source.toString());
        assertThat(status).isZero();
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().putValue("Build-Time", Instant.now().toString());
        manifest.getMainAttributes()
                .put(
                        Attributes.Name.CLASS_PATH,
                        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                                .filter(entry -> entry.matches(".*/(jmh-core|jopt-simple|commons-math3)-[^/]*"))
                                .map(entry -> Path.of(entry).toUri().toString())
                                .collect(Collectors.joining(" ")));
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar), manifest);
                Stream<Path> files = Files.walk(classes)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                out.putNextEntry(new JarEntry(classes.relativize(file).toString()));
                Files.copy(file, out);
            }
        }
        return jar;
    }
}
