package io.fizeau.bench.coordinator.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Tests a run whose folder is on a 1 MB file system that another process fills. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs Linux: mount namespaces")
@Tag("ci")
class FullDiskIT {
    private static final String MOUNT = "mount -t tmpfs -o size=1m tmpfs results/runs && ";

    /** Fills the disk once the second fork has started, and finally copies the run folder out of the mount. */
    private static final String FILL_AND_RUN = MOUNT
            + "{ until grep -sc '^# Benchmark:' results/runs/*/jmh.log | grep -qvx '[01]'; do sleep 0.05; done;"
            + " cat /dev/zero >results/runs/filler; } 2>&1 & "
            + "\"$@\"; status=$?; rm results/runs/filler; cp -r results/runs/* kept; exit $status";

    private static final String RUN_ON_FULL_DISK = MOUNT + "head -c 900000 /dev/zero >results/runs/filler; \"$@\"";

    @TempDir
    Path home;

    @BeforeEach
    void requireNamespaces() throws IOException, InterruptedException {
        Files.createDirectories(home.resolve("results/runs"));
        assumeTrue(
                inNamespace(MOUNT + "true", List.of()).start().waitFor() == 0,
                "this user may not mount a file system in a namespace of its own");
    }

    @Test
    void shouldKeepResultsAndReportWhyItStopped() throws IOException, InterruptedException {
        try (FizeauProcess fizeau = FizeauProcess.start(home, command -> inNamespace(FILL_AND_RUN, command), run())) {
            assertThat(fizeau.exitStatus()).as(fizeau.out() + fizeau.err()).isEqualTo(4);
            assertThat(fizeau.out()).contains("INCOMPLETE: cannot write ", "No space left on device");
        }
        Path savedRun = home.resolve("kept");
        JsonNode manifest =
                new ObjectMapper().readTree(savedRun.resolve("manifest.json").toFile());
        assertThat(manifest.get("complete").asBoolean()).isFalse();
        assertThat(manifest.get("incompleteReason").asString())
                .matches("stopped in round \\d+: cannot write .*: No space left on device");
        assertThat(manifest.get("forks"))
                .hasSizeGreaterThanOrEqualTo(2)
                .allSatisfy(fork -> assertThat(new ObjectMapper()
                                .readTree(savedRun.resolve(fork.get("file").asString())
                                        .toFile()))
                        .hasSize(1));
        try (Stream<Path> files = Files.walk(savedRun)) {
            assertThat(files).noneMatch(file -> file.toString().endsWith(".tmp"));
        }
    }

    @Test
    void shouldNotStartOnAFullDisk() throws IOException, InterruptedException {
        try (FizeauProcess fizeau =
                FizeauProcess.start(home, command -> inNamespace(RUN_ON_FULL_DISK, command), run())) {
            assertThat(fizeau.exitStatus()).as(fizeau.out() + fizeau.err()).isEqualTo(4);
            assertThat(fizeau.err()).contains("KiB left; free some space, or choose another directory with --out");
        }
    }

    private String[] run() throws IOException {
        String plugin = PluginJar.of(home, PluginJar.Plugged.class).toString();
        return ("run --plugin " + plugin + " --transports plugged --suites TinyBenchmark.counted --rounds 50"
                        + " --preset standard --skip-tck -- -w 20ms -r 20ms")
                .split(" ");
    }

    private ProcessBuilder inNamespace(String script, List<String> command) {
        List<String> all = new ArrayList<>(List.of("unshare", "-rm", "sh", "-c", script, "sh"));
        all.addAll(command);
        return new ProcessBuilder(all).directory(home.toFile());
    }
}
