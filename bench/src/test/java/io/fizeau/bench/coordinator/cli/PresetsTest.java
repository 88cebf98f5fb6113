package io.fizeau.bench.coordinator.cli;

import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SUITES;
import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.coordinator.experiment.Experiment;
import io.fizeau.bench.coordinator.experiment.Presets;
import io.fizeau.bench.coordinator.plan.ForkTiming;
import io.fizeau.bench.coordinator.plan.HostCapabilities;
import io.fizeau.bench.coordinator.plan.Plans;
import io.fizeau.bench.coordinator.plan.SlicePlan;
import io.fizeau.bench.coordinator.plan.SuitePlan;
import io.fizeau.bench.coordinator.plan.TransportRows;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.suite.BuiltInSuites;
import io.fizeau.bench.suite.Suite;
import io.fizeau.bench.suite.Suites;
import io.fizeau.core.transport.Availability;
import io.fizeau.results.compare.Verdict;
import io.fizeau.results.suite.LoadModel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class PresetsTest {
    private static final Path DIRECTORY = Path.of("../config/presets");

    @TempDir
    Path home;

    @Test
    void shouldKnowEveryPresetFile() throws IOException {
        try (Stream<Path> files = Files.list(DIRECTORY)) {
            assertThat(files.map(file -> file.getFileName().toString().replace(".yaml", "")))
                    .containsExactlyInAnyOrderElementsOf(Presets.BUILT_IN);
        }
    }

    @Test
    void shouldPlanTheDefaultRun() {
        SuitePlan plan = plan(Presets.OVERVIEW, "", "tun");

        assertThat(plan.rows())
                .map(row -> row + ": " + row.rounds() + " x "
                        + ForkTiming.timeValue(plan.timing(row).measurementTime()))
                .containsExactly(
                        "tcp-nio roundtrip 32 B: 4 x 600 ms",
                        "tcp-nio throughput 32 B sends=batched: 4 x 1500 ms",
                        "tcp-nio recovery 256 B 1k/s pattern=gap congestion=cubic delay=10ms: 4 x 600 ms",
                        "tcp-nio recovery 256 B 1k/s pattern=tail congestion=cubic delay=10ms: 4 x 600 ms",
                        "tcp-blocking roundtrip 32 B: 4 x 600 ms",
                        "tcp-blocking throughput 32 B sends=batched: 4 x 1500 ms",
                        "aeron-udp roundtrip 32 B: 4 x 600 ms",
                        "aeron-udp throughput 32 B sends=batched: 4 x 1500 ms",
                        "aeron-udp recovery 256 B 1k/s pattern=gap delay=10ms: 4 x 600 ms",
                        "aeron-udp recovery 256 B 1k/s pattern=tail delay=10ms: 4 x 600 ms",
                        "aeron-ipc roundtrip 32 B: 4 x 600 ms",
                        "aeron-ipc throughput 32 B sends=batched: 4 x 1500 ms");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"tun | tcp-nio,aeron-udp | delay=10ms", "udp-proxy | aeron-udp,arq-selective | delay=10ms"})
    void shouldAdaptTheDefaultRunToTheLinkEmulator(String link, String transports, String impairment) {
        assertThat(plan(Presets.OVERVIEW, "", link).rows())
                .filteredOn(row -> row.params().containsKey("impair"))
                .allSatisfy(row -> assertThat(row.params()).containsEntry("impair", impairment))
                .map(TransportRows::transport)
                .containsOnly(transports.split(",", -1));
    }

    @Test
    void shouldOmitLossRecoveryIfNoLinkCarriesTheSelectedTransports() {
        SuitePlan plan = Plans.plan(
                Plans.experiment(Presets.read(Presets.OVERVIEW), "", Plans.settings("tcp-nio", "", "", "")),
                hostWith("udp-proxy"));

        assertThat(plan.rows()).hasSize(2);
        assertThat(plan.link()).isEmpty();
        assertThat(plan.skipped()).containsOnlyKeys("tcp-nio");
    }

    @Test
    void shouldPlanTheDefaultRunFromACopyOfItsFile() {
        String file = DIRECTORY.resolve("overview.yaml").toString();

        assertThat(DryRun.of(home, "run", "--preset", file, "--seed=1").plan())
                .isEqualTo(DryRun.of(home, "run", "--seed=1").plan().replace("Preset overview", "Preset custom"));
    }

    @Test
    void shouldNotLookForALinkEmulatorUnlessASelectedSuiteUsesOne() {
        HostCapabilities host = new HostCapabilities(
                kind -> {
                    throw new AssertionError("checked " + kind.name());
                },
                Availability::available,
                () -> true,
                List.of(),
                "");

        assertThat(Plans.plan(Experiment.ofSuites().with(SUITES, List.of("roundtrip")), host)
                        .link())
                .isEmpty();
    }

    static Stream<String> suites() {
        return BuiltInSuites.all().stream().map(Suite::label).distinct();
    }

    @ParameterizedTest
    @MethodSource("suites")
    void shouldGiveEverySuiteDistinctRowsAndEnoughRoundsForAVerdict(String suite) {
        for (String preset : List.of(Presets.QUICK, "standard", "thorough")) {
            assertThat(plan(preset, suite, "tun").rows())
                    .allMatch(row -> row.rounds() >= Verdict.MIN_ROUNDS)
                    .map(PlannedRow::toString)
                    .doesNotHaveDuplicates();
        }
        assertThat(plan(Presets.QUICK, suite, "tun").schedule().estimatedDuration())
                .isLessThan(Duration.ofMinutes(45));
    }

    /** The test of the warm-up's length and the forks of a sweep rely on this. */
    @Test
    void shouldWarmUpLikeAForkWithoutAPreset() {
        SuitePlan plan = plan(
                Presets.QUICK,
                String.join(
                                ",",
                                Suites.labels(suite -> suite.descriptor().loop() == LoadModel.OPEN
                                        && !suite.linkUse().isRequired()))
                        + ",roundtrip",
                "tun");

        assertThat(plan.rows()).map(row -> plan.timing(row).fixedWarmUp()).containsOnly(Duration.ofSeconds(1));
    }

    @Test
    void shouldTakeWhatAPresetFileOmitsFromTheQuickPreset() throws IOException {
        Path file = Files.writeString(home.resolve("p.yaml"), """
                suites: throughput
                rounds: 7
                perSuite:
                  throughput: {transports: tcp-nio}
                  openloop: {rounds: 2}
                """);

        assertThat(DryRun.of(home, "run", "--preset=" + file).plan())
                .contains(
                        "Preset custom: 1 row, 7 rounds",
                        "1 x 2 s measurement",
                        "tcp-nio throughput 32 B sends=batched");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "rounds: 2;seed: 1 | p.yaml:2: unknown key 'seed'",
                "perSuite:;  openloop: {impair: noise=1} | p.yaml:2: ",
                "timeLimit: soon | p.yaml:1: --time-limit soon",
                "perSuite:;  loses: {rounds: 2} | 'loses' is not known",
                "jmh: -p conections=5 | -p conections, which no benchmark has",
                "transports: tcp-noi | unknown transport 'tcp-noi'"
            })
    void shouldRejectAnInvalidPresetFile(String lines, String expected) throws IOException {
        Path file = Files.writeString(home.resolve("p.yaml"), lines.replace(';', '\n'));

        assertThat(DryRun.of(home, "run", "--preset=" + file).error()).contains(expected);
    }

    /** Plans for a host that has only one link emulator. */
    private static SuitePlan plan(String name, String suites, String link) {
        return Plans.plan(Plans.experiment(Presets.read(name), suites, Plans.settings("", "", "", "")), hostWith(link));
    }

    private static HostCapabilities hostWith(String link) {
        return new HostCapabilities(
                kind -> kind.name().equals(link) ? Availability.available() : Availability.unavailable("absent"),
                Availability::available,
                () -> true,
                List.of(),
                "");
    }

    @Test
    void shouldPlanNoSlicesOnAHostThatCannotStopProcesses() {
        HostCapabilities host = new HostCapabilities(
                kind -> Availability.available(), Availability::available, () -> false, List.of(), "");

        assertThat(Plans.plan(Experiment.ofSuites(), host).slices()).isEqualTo(SlicePlan.NONE);
    }
}
