package io.fizeau.bench.coordinator.plan;

import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.IMPAIR;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.RATES;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SUITES;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.TRANSPORTS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.bench.coordinator.experiment.Experiment;
import io.fizeau.bench.suite.Suites;
import io.fizeau.transports.link.impair.Impairment;
import io.fizeau.transports.link.impair.ImpairmentFeature;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FlowTimesTest {
    private static final String DEEP_QUEUE = "delay=20ms:rate=10mbit:queue=1600k";
    private static final String HEAVY_LOSS = "up.loss=15%:delay=50ms:rate=100mbit:queue=1250k";

    @ParameterizedTest
    @CsvSource({
        "competing, " + DEEP_QUEUE + ", 200",
        "competing, delay=2ms:rate=20mbit:queue=320k, 60",
        "throughput, " + HEAVY_LOSS + ", 30",
        "throughput, loss=10%:delay=1ms, 30",
        "throughput, corrupt=10%:delay=1ms, 30"
    })
    void shouldWarmUpLongerUnlessTheFlowIsTcpWithCubic(String suite, String link, long minSeconds) {
        assertThat(warmUpSeconds(plan(suite, "tcp-nio", link))).isLessThan(minSeconds / 2);
        assertThat(warmUpSeconds(plan(suite, "tcp-nio", link, "-p", "congestion=bbr")))
                .isGreaterThanOrEqualTo(minSeconds);
        assertThat(warmUpSeconds(plan(suite, "arq-selective", link))).isGreaterThanOrEqualTo(minSeconds);
    }

    @ParameterizedTest
    @CsvSource({"competing, " + DEEP_QUEUE + ", -w 203s -r 35s", "throughput, " + HEAVY_LOSS + ", -w 30s"})
    void shouldNameTheTimesThatARowLacks(String suite, String link, String needed) {
        assertThat(plan(suite, "tcp-nio", link, "-p", "congestion=bbr", "-w", "5s")
                        .notes())
                .anyMatch(note -> note.contains("use '-- " + needed + "'"));
        String[] enough = ("-p congestion=bbr " + needed).split(" ", -1);
        assertThat(plan(suite, "tcp-nio", link, enough).notes()).isEmpty();
    }

    @Test
    void shouldKeepTheWarmUpOfTheLinkInAStepOfASweep() {
        SuitePlan plan = Plans.plan(
                Experiment.ofSweep().with(TRANSPORTS, List.of("tcp-nio")).with(IMPAIR, List.of("delay=400ms")),
                Plans.HOST);

        ForkTiming step = plan.timing(plan.rows().get(0)).atLeast(Duration.ofSeconds(2));

        assertThat(step.fixedWarmUp()).hasSeconds(8);
        assertThat(step.measuredTime()).hasSeconds(2);
    }

    @Test
    void shouldRejectABlackoutThatCanMissEveryMessage() {
        Experiment experiment =
                Experiment.ofSuites().with(SUITES, List.of("blackout")).withJmh(List.of("-p", "blackout=50ms"));

        assertThat(Plans.plan(experiment.with(RATES, List.of("20")), Plans.HOST).rows())
                .isNotEmpty();
        assertThatThrownBy(() -> Plans.plan(experiment.with(RATES, List.of("2")), Plans.HOST))
                .hasMessageContaining("offer at least 20 msg/s");
    }

    @Test
    void shouldMeasureWholePeriodsOrSayThatItDoesNot() {
        SuitePlan plan = plan("throughput", "tcp-nio", "rate=10mbit/4s;1mbit/3s");

        assertThat(plan.timing(plan.rows().get(0)).measurementTime().toMillis() % 7_000)
                .isZero();
        assertThat(plan.notes()).isEmpty();
        assertThat(plan("throughput", "tcp-nio", "rate=10mbit/4s;1mbit/3s", "-r", "5s")
                        .notes())
                .anyMatch(note -> note.contains("-r 7s measures one period"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"rate=10mbit/1s;1mbit/1s", "rate=10mbit:aqm=codel", "rate=10mbit:police=100k"})
    void shouldRejectInEverySuiteWhatItDoesNotDeclare(String link) {
        Experiment experiment = Experiment.ofSuites().with(IMPAIR, List.of(link));

        assertThat(Plans.plan(experiment, Plans.HOST).rows()).isNotEmpty();
        assertThat(Suites.installed())
                .filteredOn(suite -> !suite.linkFeatures().containsAll(ImpairmentFeature.of(Impairment.parse(link))))
                .isNotEmpty()
                .allSatisfy(suite -> assertThatThrownBy(() -> Plans.plan(
                                experiment.with(
                                        SUITES, List.of(suite.descriptor().benchmark())),
                                Plans.HOST))
                        .hasMessageContaining("--impair"));
    }

    @Test
    void shouldNotRepeatAForkForTheValuesOfAParameterThatItsRowLacks() {
        SuitePlan plan = Plans.plan(
                Experiment.ofSuites()
                        .with(TRANSPORTS, List.of("tcp-nio", "aeron-udp"))
                        .with(IMPAIR, List.of("delay=1ms"))
                        .withJmh(List.of("-p", "congestion=cubic,reno")),
                Plans.HOST);

        assertThat(plan.rows())
                .anyMatch(row -> "reno".equals(row.params().get("congestion")))
                .allSatisfy(row -> assertThat(plan.fork(row)
                                .options()
                                .getParameter("congestion")
                                .get())
                        .hasSize(1));
    }

    @Test
    void shouldRejectASweepOverAChangingRate() {
        assertThatThrownBy(() ->
                        Plans.plan(Experiment.ofSweep().with(IMPAIR, List.of("rate=10mbit/1s;1mbit/1s")), Plans.HOST))
                .hasMessageContaining("a sweep needs a constant rate");
    }

    private static long warmUpSeconds(SuitePlan plan) {
        return plan.timing(plan.rows().get(0)).fixedWarmUp().toSeconds();
    }

    private static SuitePlan plan(String suite, String transport, String link, String... jmh) {
        return Plans.plan(
                Experiment.ofSuites()
                        .with(SUITES, List.of(suite))
                        .with(TRANSPORTS, List.of(transport))
                        .with(IMPAIR, List.of(link))
                        .withJmh(List.of(jmh)),
                Plans.HOST);
    }
}
