package io.fizeau.validation;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.coordinator.cli.FizeauProcess;
import io.fizeau.results.metric.ForkMetrics;
import io.fizeau.results.run.Notes;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.validity.FindingKind;
import io.fizeau.results.validity.Validity;
import io.fizeau.validation.fault.FaultPlugin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plants faults that time slices would hide. */
@Tag("release")
class SliceDistortionIT {
    @TempDir
    Path home;

    @Test
    void shouldNotHideAPauseThatATimerTriggers() throws Exception {
        // The timer would fire during most resumes, and so outside the slices.
        Row row = runFaulty("action=spin&us=40000&periodUs=100000", "--suites=roundtrip");

        assertThat(unslicedReason(row)).startsWith("timer-driven");
        assertThat(ForkMetrics.mergedSecondary(row.successfulForks().get(0), "service:max"))
                .isGreaterThanOrEqualTo(40e6);
    }

    private String unslicedReason(Row row) throws IOException {
        assertThat(Validity.of(run(), row).has(FindingKind.NOT_SLICED)).isTrue();
        return row.successfulForks().get(0).entry().notes().get(Notes.UNSLICED);
    }

    private Row runFaulty(String fault, String... options) throws Exception {
        try (FaultPlugin plugin = new FaultPlugin()) {
            List<String> all = new ArrayList<>(List.of(
                    "run",
                    "--skip-tck",
                    "--rounds=1",
                    "--out=" + home.resolve("runs"),
                    "--plugin=" + plugin.directory(),
                    "--transports=tcp-blocking,tcp-blocking+fault?" + fault));
            all.addAll(List.of(options));
            all.addAll(List.of("--", "-wi", "2", "-w", "100ms", "-r", "1s"));
            try (FizeauProcess fizeau = FizeauProcess.start(home, all.toArray(String[]::new))) {
                assertThat(fizeau.exitStatus()).as(fizeau.out() + fizeau.err()).isZero();
            }
        }
        return run().rows().stream()
                .filter(row -> row.key().transport().contains("+fault"))
                .findFirst()
                .orElseThrow();
    }

    private Run run() throws IOException {
        try (Stream<Path> runs = Files.list(home.resolve("runs"))) {
            return RunReader.read(runs.filter(Files::isDirectory).findFirst().orElseThrow());
        }
    }
}
