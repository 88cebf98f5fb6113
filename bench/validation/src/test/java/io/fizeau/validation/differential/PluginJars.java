package io.fizeau.validation.differential;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.core.simple.SimpleTransport;
import io.fizeau.validation.fault.FaultPlugin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.spi.ToolProvider;

/** Builds the jars of plug-ins in a directory. */
final class PluginJars {
    /** The template of {@code fizeau new transport}: a plug-in that declares no window, counter or remedy. */
    static final String TEMPLATE = "plain-tcp";

    private PluginJars() {}

    static Path template(Path home) throws IOException {
        Path classes = home.resolve("template");
        Path services = Files.createDirectories(classes.resolve("META-INF/services"));
        Files.writeString(services.resolve(SimpleTransport.class.getName()), "example.PlainTcp");
        runTool(
                "javac",
                "-proc:none",
                "-cp",
                System.getProperty("java.class.path"),
                "-d",
                classes.toString(),
                "src/main/project/transport/src/main/java/example/PlainTcp.java");
        return jar(home.resolve("template.jar"), classes);
    }

    static Path faults(Path home) throws IOException {
        try (FaultPlugin plugin = new FaultPlugin()) {
            return jar(home.resolve("fault.jar"), plugin.directory());
        }
    }

    private static Path jar(Path jar, Path classes) {
        runTool("jar", "cf", jar.toString(), "-C", classes.toString(), ".");
        return jar;
    }

    private static void runTool(String name, String... arguments) {
        assertThat(ToolProvider.findFirst(name).orElseThrow().run(System.out, System.err, arguments))
                .isZero();
    }
}
