package io.fizeau.bench.coordinator.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.core.registry.Transports;
import io.fizeau.transports.link.impair.Impairment;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Tests the planned rows of the impaired-link suites, with the installed benchmarks and transports. */
class LinkGridTest {
    private static final List<String> SUITES = List.of("losses", "goodput", "blackout");
    private static final String OFFERED = "LossRecoveryBenchmark.offered";

    @Test
    void shouldFitQuickProfileIntoItsBudget() {
        RunPlan plan = plan(Profile.QUICK, List.of(), List.of(), SUITES);

        assertThat(plan.estimatedDuration()).isBetween(Duration.ofMinutes(5), Duration.ofMinutes(35));
        assertThat(plan.forkTime())
                .isEqualTo(Duration.ofSeconds(6)
                        .plus(JmhArguments.JIT_WARM_UP_ESTIMATE)
                        .plus(RunPlanner.FORK_OVERHEAD));
        assertThat(plan.transports())
                .map(transport -> transport.spec().text())
                .contains(
                        "tcp-nio",
                        "aeron-udp",
                        "arq-stop-and-wait",
                        "arq-go-back-n",
                        "arq-selective",
                        "arq-nak",
                        "arq-fec");
        assertThat(plan.skipped().values()).noneMatch(reason -> reason.contains("budget"));
    }

    @Test
    void shouldCompareArqProtocolsWithTcpAndAeronWhereApplicable() {
        RunPlan plan = plan(Profile.QUICK, List.of(), List.of(), SUITES);
        String lossy = "offered 256 B 500/s loss=1%:delay=10ms";

        assertThat(rows(plan, "aeron-udp")).contains(lossy);
        String closed = "closed 256 B loss=1%:delay=1ms";
        for (String each : List.of("arq-selective", "arq-nak", "arq-fec", "arq-go-back-n")) {
            assertThat(rows(plan, each)).as(each).hasSize(3).contains(lossy, closed);
        }
        assertThat(rows(plan, "arq-stop-and-wait")).contains(closed).doesNotContain(lossy);
        assertThat(rows(plan, "udp")).containsExactly(lossy);
    }

    @Test
    void shouldPlanOnlyOpenLoopForUnreliableTransport() {
        RunPlan plan = plan(
                Profile.QUICK, List.of("udp", "tcp-nio"), List.of("loss=2%:delay=1ms"), List.of("losses", "goodput"));

        assertThat(rows(plan, "udp")).isNotEmpty().allMatch(row -> row.startsWith("offered"));
        assertThat(plan.skipped().get("udp")).contains("max message size");
    }

    @Test
    void shouldSkipArqProtocolsFirstWhenOverBudget() {
        RunPlan plan = plan(Profile.QUICK, List.of(), List.of(), List.of("roundtrip", "openloop", "throughput"));

        assertThat(plan.transports())
                .map(transport -> transport.spec().text())
                .contains("inproc", "tcp-nio", "aeron-udp", "aeron-ipc");
        assertThat(plan.skipped())
                .containsKeys("arq-fec", "arq-go-back-n", "arq-nak", "arq-selective", "arq-stop-and-wait", "udp");
    }

    private static List<String> rows(RunPlan plan, String transport) {
        return plan.rows().stream()
                .filter(row -> row.transport().equals(transport))
                .map(PlannedRow::scenarioLabel)
                .toList();
    }

    @Test
    void shouldGiveEachRowDistinctName() {
        for (Profile profile : Profile.values()) {
            assertThat(plan(profile, List.of(), List.of(), SUITES).rows())
                    .extracting(PlannedRow::toString)
                    .doesNotHaveDuplicates();
        }
    }

    @Test
    void shouldHaveTheWholeGridInTheThoroughProfile() {
        RunPlan plan = plan(Profile.THOROUGH, List.of("tcp-nio"), List.of(), List.of(OFFERED));

        assertThat(values(plan, "impair"))
                .containsExactlyInAnyOrder(
                        "delay=1ms",
                        "delay=10ms",
                        "loss=0.1%:delay=1ms",
                        "loss=0.1%:delay=10ms",
                        "loss=1%:delay=1ms",
                        "loss=1%:delay=10ms",
                        "loss=5%:delay=1ms",
                        "loss=5%:delay=10ms",
                        "loss=20%:delay=1ms",
                        "loss=20%:delay=10ms",
                        "loss=0.1%:burst=4:delay=1ms",
                        "loss=0.1%:burst=4:delay=10ms",
                        "loss=1%:burst=4:delay=1ms",
                        "loss=1%:burst=4:delay=10ms",
                        "loss=5%:burst=4:delay=1ms",
                        "loss=5%:burst=4:delay=10ms",
                        "loss=20%:burst=4:delay=1ms",
                        "loss=20%:burst=4:delay=10ms");
        assertThat(values(plan, "congestion")).containsExactlyInAnyOrder("reno", "cubic", "bbr");
        assertThat(values(plan, "rtoMin")).containsExactlyInAnyOrder("200ms", "5ms");
        assertThat(plan.rows()).hasSize(18 * 3 * 2);
        assertThat(plan(Profile.THOROUGH, List.of(), List.of(), SUITES).estimatedDuration())
                .isLessThanOrEqualTo(Duration.ofDays(1));
    }

    @Test
    void shouldWriteEachImpairmentInItsCanonicalForm() {
        assertThat(values(plan(Profile.THOROUGH, List.of(), List.of(), SUITES), "impair"))
                .isNotEmpty()
                .allSatisfy(text -> assertThat(Impairment.parse(text).text()).isEqualTo(text));
    }

    @Test
    void shouldPinTcpSettingsOnlyForTcp() {
        RunPlan plan = plan(Profile.THOROUGH, List.of("aeron-udp"), List.of(), List.of(OFFERED));

        assertThat(values(plan, "congestion")).containsExactly("host");
        assertThat(values(plan, "rtoMin")).containsExactly("host");
        assertThat(plan.rows()).hasSize(18);
    }

    @Test
    void shouldReplaceGridWithSelectedImpairments() {
        RunPlan plan = plan(
                Profile.QUICK,
                List.of("tcp-nio"),
                List.of("loss=2%:delay=3ms"),
                List.of(),
                "-p",
                "congestion=reno,bbr");

        assertThat(plan.rows()).hasSize(12);
        // The same link without loss is the baseline for the effect of loss on latency.
        assertThat(values(plan, "impair")).containsExactly("delay=3ms", "loss=2%:delay=3ms");
        assertThat(values(plan, "congestion")).containsExactlyInAnyOrder("reno", "bbr");
        assertThat(plan.rows().get(2).scenarioLabel()).contains("loss=2%:delay=3ms", "reno");
    }

    @Test
    void shouldRejectTransportThatCrossesNoNetwork() {
        assertThatThrownBy(() -> plan(Profile.QUICK, List.of("inproc"), List.of("loss=1%"), List.of()))
                .isInstanceOf(ExperimentException.class)
                .hasMessageContaining("never cross a network");
    }

    private static Set<String> values(RunPlan plan, String param) {
        return plan.rows().stream().map(row -> row.params().get(param)).collect(Collectors.toSet());
    }

    private static RunPlan plan(
            Profile profile, List<String> transports, List<String> impair, List<String> suites, String... jmh) {
        return Plans.planner(BenchmarkCatalog.installed(), Transports.installed())
                .plan(Plans.experiment(
                        profile,
                        transports,
                        List.of(),
                        List.of(),
                        suites,
                        impair,
                        0,
                        1,
                        new ServerLocation("process"),
                        JmhArguments.parse(List.of(jmh))));
    }
}
