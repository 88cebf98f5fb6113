package io.fizeau.bench.coordinator.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.run.DisturbanceKind;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.run.TimelineBin;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Known answers for a fork's timeline: each disturbance is marked where the latency that it caused is. */
@Tag("release")
class TimelineIT {
    @TempDir
    Path home;

    @Test
    void shouldMarkEachGcPauseOfTheClientAtALatencySpike() throws Exception {
        Files.createSymbolicLink(
                home.resolve("transports"), Path.of("../transports").toAbsolutePath()); // the bundled plug-ins
        // The HTTP client allocates each response, so a small young generation is collected often.
        List<TimelineBin> bins = timeline(
                "--suites roundtrip --sizes 65536 --transports http1 -- -jvmArgsAppend -Xmn4m -wi 1 -w 200ms -i 1 -r 1s");

        List<TimelineBin> paused = bins.stream()
                .filter(bin -> bin.disturbancesNs().containsKey(DisturbanceKind.CLIENT_GC))
                .toList();
        assertThat(paused).isNotEmpty();
        // A pause may also fall between two round trips.
        assertThat(paused.stream()
                        .filter(bin -> maxLatencyNsUpTo(bins, bin) >= bin.longestNs(DisturbanceKind.CLIENT_GC)))
                .hasSizeGreaterThan(paused.size() / 2);
    }

    @Test
    void shouldMarkABlackoutAtTheLatencyThatItCauses() throws Exception {
        List<TimelineBin> bins =
                timeline("--suites blackout --transports arq-selective --impair delay=5ms --link udp-proxy"
                        + " -- -p blackout=300ms -wi 0 -i 1 -r 1500ms");

        assertThat(bins)
                .filteredOn(bin -> bin.disturbancesNs().containsKey(DisturbanceKind.FAULT))
                .singleElement()
                .satisfies(bin -> assertThat(maxLatencyNsUpTo(bins, bin))
                        .isGreaterThan(bin.longestNs(DisturbanceKind.FAULT) * 9 / 10));
    }

    /** Returns the max latency of the messages that may have been in flight when a bin's disturbance began. */
    private static long maxLatencyNsUpTo(List<TimelineBin> bins, TimelineBin last) {
        return bins.stream()
                .filter(bin -> bin.startEpochUs() <= last.startEpochUs()
                        && bin.startEpochUs() + bin.widthUs() + bin.maxNs() / 1000 >= last.startEpochUs())
                .mapToLong(TimelineBin::maxNs)
                .max()
                .orElse(0);
    }

    private List<TimelineBin> timeline(String arguments) throws Exception {
        try (FizeauProcess fizeau = FizeauProcess.start(home, ("run --rounds 1 " + arguments).split(" "))) {
            assertThat(fizeau.exitStatus()).as(fizeau.out() + fizeau.err()).isZero();
        }
        try (Stream<Path> runs = Files.list(home.resolve("results/runs"))) {
            Path folder = runs.filter(Files::isDirectory).findFirst().orElseThrow();
            assertThat(folder.resolve("report.html")).content().contains("<h2>Latency over time</h2>");
            return RunReader.read(folder)
                    .rows()
                    .get(0)
                    .forks()
                    .get(0)
                    .latencies()
                    .timeline();
        }
    }
}
