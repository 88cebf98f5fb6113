package io.fizeau.studies.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.transports.link.JvmCommand;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A node of Aeron Cluster reports every failed step of an election, and every further election, as a warning. */
@Tag("alone")
@Tag("release")
@Timeout(300)
class AeronClusterStartIT {
    private static final Path PLUGIN = Path.of("../transports/plugins/aeron-cluster/target/plugin");

    @Test
    void shouldElectOneLeaderWithoutAWarning() throws IOException {
        List<String> timeouts = Stream.concat(
                        Stream.of(200, 200),
                        new SplittableRandom(1).ints(3, 200, 500).boxed())
                .map(timeoutMs -> timeoutMs + "ms")
                .toList();
        JvmCommand jvm = JvmCommand.current();
        Process starts = new JvmCommand(jvm.java(), jvm.classPath(), pluginJars(), jvm.options())
                .processBuilder(AeronClusterStartIT.class, timeouts)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try {
            assertThat(new String(starts.getInputStream().readAllBytes(), StandardCharsets.UTF_8).lines())
                    .containsExactlyElementsOf(timeouts);
        } finally {
            starts.destroy();
        }
    }

    /** Starts a cluster for each election timeout, and prints that timeout with the warnings of the nodes. */
    public static void main(String[] timeouts) {
        for (String timeout : timeouts) {
            ClusterSetup setup =
                    ClusterSetup.parse(List.of("aeron-udp+aeron-cluster", "3", timeout, "off", "any", "sleep"));
            try (FailoverLoad load =
                    new FailoverLoad(setup, FaultPlan.parse(setup.config(), "leader-killed", "auto", "500"), 32)) {
                System.out.println(load.fixture().nodes().stream()
                        .map(NodeSupervisor::diagnosis)
                        .filter(text -> text.contains("io.aeron.")) // not the JVM's own output
                        .collect(Collectors.joining("", timeout, "")));
            }
        }
    }

    private static String pluginJars() throws IOException {
        try (Stream<Path> jars = Files.list(PLUGIN.toRealPath())) {
            return jars.map(Path::toString).collect(Collectors.joining(File.pathSeparator));
        }
    }
}
