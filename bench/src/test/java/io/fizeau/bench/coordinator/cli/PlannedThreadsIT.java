package io.fizeau.bench.coordinator.cli;

import static io.fizeau.bench.HostRequirements.assumeTun;
import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.fork.fixture.ThreadSummary;
import io.fizeau.bench.fork.fixture.TrialHost;
import io.fizeau.bench.suite.RowRequest;
import io.fizeau.bench.suite.Suites;
import io.fizeau.core.registry.Transports;
import io.fizeau.results.run.ForkFinding;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.ForkSide;
import io.fizeau.results.run.Notes;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.RunReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the CPUs and wait strategies that a plan prints with those that its forks and their servers report. */
@Tag("release")
class PlannedThreadsIT {
    @TempDir
    Path home;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--suites roundtrip --transports aeron-udp,aeron-udp?idle=spin,tcp-blocking --impair delay=1ms --",
                "--suites openloop --transports tcp-nio?wait=select,aeron-ipc --rates 100 --",
                "--suites throughput --transports aeron-ipc --",
                "--suites ConnectionBenchmark.echoed --transports tcp-nio -- -p connections=2 -p clientThreads=2"
            })
    void shouldPlanWhatTheForksReport(String arguments) throws Exception {
        boolean hasLink = arguments.contains("--impair");
        if (hasLink) {
            assumeTun();
        }
        String plan = fizeau("run --dry-run " + arguments);
        String result = fizeau("run --rounds 1 --no-slices " + arguments + " -wi 0 -i 1 -r 100ms");

        assertThat(result.contains("emulated link")).as(result).isEqualTo(hasLink);
        assertThat(result.contains(", loopback")).as(result).isNotEqualTo(hasLink);
        for (Row row : rows()) {
            ThreadSummary planned = Suites.forPlanning(row.key().benchmark())
                    .threadLayout(
                            new RowRequest(row.key().params(), Transports.installed(), false, false),
                            TrialHost.ofThisThread(hasLink, false))
                    .orElseThrow()
                    .summary();
            assertThat(plan).contains(": " + planned.affinity() + '.', ": " + planned.waits() + '.');
            planned.waitChange().ifPresent(change -> assertThat(plan).contains(change));
            checkFork(row.successfulForks().get(0), planned);
        }
    }

    private static void checkFork(ForkResult fork, ThreadSummary planned) {
        for (ForkSide side : ForkSide.values()) {
            String cpu = fork.note(Notes.CPU.of(side));
            assertThat(planned.affinity().matches(".*" + side.label() + "( is pinned,)? on CPU " + cpu + "\\b.*"))
                    .as("%s on %s, planned: %s", side.label(), cpu, planned)
                    .isEqualTo(!cpu.equals("none"));
        }
        assertThat(planned.affinity().contains("server"))
                .isEqualTo(!fork.note(Notes.CPU.server()).equals("none"));
        assertThat(planned.affinity().contains("client"))
                .isEqualTo(!fork.note(Notes.CPU.client()).equals("none"));
        String clientWaits = Stream.of(Notes.CLIENT_TRANSPORT_WAITS, Notes.CLIENT_RECEIVERS_WAIT, Notes.WAITS.client())
                .map(fork::note)
                .filter(note -> !note.isEmpty())
                .findFirst()
                .orElseThrow();
        assertThat(Stream.of(clientWaits, fork.note(Notes.WAITS.server()))
                        .distinct()
                        .collect(Collectors.joining("/")))
                .isEqualTo(planned.waits());
        assertThat(fork.entry().findings().stream()
                        .filter(finding -> finding.kind().equals(ForkFinding.WAIT_CHANGED))
                        .map(ForkFinding::text)
                        .findFirst())
                .isEqualTo(planned.waitChange());
    }

    private List<Row> rows() throws Exception {
        try (Stream<Path> runs = Files.list(home.resolve("results/runs"))) {
            return RunReader.read(runs.filter(Files::isDirectory).findFirst().orElseThrow())
                    .rows();
        }
    }

    private String fizeau(String command) throws Exception {
        try (FizeauProcess fizeau = FizeauProcess.start(home, command.split(" ", -1))) {
            assertThat(fizeau.exitStatus()).as(fizeau.out() + fizeau.err()).isZero();
            return fizeau.out();
        }
    }
}
