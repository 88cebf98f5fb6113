package io.fizeau.bench.coordinator.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.profile.SideProfile;
import io.fizeau.results.run.ProfileReader;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunFiles;
import io.fizeau.results.run.RunReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Black-box tests of {@code --flamegraph}, with known answers. */
@Tag("alone")
@Tag("release")
class FlameGraphIT {
    @TempDir
    Path home;

    @Test
    void shouldNameFirstAMethodThatAddsTenPercentInTheServer() throws IOException, InterruptedException {
        String out = run("plugin: " + PlantedLayer.writeJar(home) + '\n' + """
                suites: roundtrip
                variants:
                  base: {transport: tcp-nio+planted}
                  slow: {transport: 'tcp-nio+planted?percent=10'}
                """, "800ms");

        assertThat(out)
                .contains("async-profiler", "slow vs base: PlantedLayer$Planted.plantedMethod (server) +")
                .doesNotContain("JFR");
        Run run = RunReader.read(folder());
        assertThat(run.manifest().forks())
                .as("profiled forks are not measurements")
                .hasSize(2);
        assertThat(folder().resolve("report.html"))
                .content()
                .containsPattern("class=\"grew\" title=\"[^\"]*plantedMethod")
                .contains("base, client", "base, server", "Empty polls");
    }

    @Test
    void shouldFallBackToJfrAndSeparateEmptyPollsFromWork() throws IOException, InterruptedException {
        // async-profiler cannot extract its library there. At this rate, nearly every poll is empty.
        String out = run("""
                suites: openloop
                rates: 2k
                transports: tcp-nio
                jvmArgs: -Done.profiler.extractPath=/dev/null/missing
                """, "300ms");

        assertThat(out).contains("async-profiler is unavailable");
        assertThat(new ProfileReader(RunFiles.open(folder())).profiles())
                .hasSize(6)
                .allSatisfy(profile -> {
                    assertThat(profile.profiler()).isEqualTo("JFR");
                    double pollingWorkNs = SideProfile.sumBy(
                                    profile.workNs(), stack -> stack.toString().contains(".poll_"))
                            .getOrDefault(true, 0.0);
                    assertThat(SideProfile.totalNs(profile.emptyPollNs())).isGreaterThan(2 * pollingWorkNs);
                });
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "run --flamegraph --transports tcp-nio --server 127.0.0.1:4000 | use --hosts",
                "run --flamegraph --suites roundtrip,balancing | does not apply to suite balancing",
                "run --flamegraph --transports tcp-nio -- -prof gc | cannot be combined with JMH's -prof",
                "sweep --flamegraph | --flamegraph"
            })
    void shouldRejectWhatCannotBeProfiled(String command, String error) {
        assertThat(DryRun.of(home, command.split(" ")).error()).contains(error);
    }

    private String run(String yaml, String measurementTime) throws IOException, InterruptedException {
        Path file = Files.writeString(
                home.resolve("e.yaml"), yaml + "flamegraph: true\nskipTck: true\nnoSlices: true\nrounds: 1\n");
        try (FizeauProcess fizeau = FizeauProcess.start(
                home,
                "run",
                file.toString(),
                "--out",
                home.resolve("runs").toString(),
                "--",
                "-wi",
                "1",
                "-w",
                "500ms",
                "-r",
                measurementTime)) {
            assertThat(fizeau.exitStatus()).as(fizeau.out() + fizeau.err()).isZero();
            return fizeau.out();
        }
    }

    private Path folder() throws IOException {
        try (Stream<Path> runs = Files.list(home.resolve("runs"))) {
            return runs.findFirst().orElseThrow();
        }
    }
}
