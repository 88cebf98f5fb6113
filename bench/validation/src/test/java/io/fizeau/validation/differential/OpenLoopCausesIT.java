package io.fizeau.validation.differential;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.diagnosis.Bottleneck;
import io.fizeau.results.diagnosis.Diagnosis;
import io.fizeau.results.validity.FindingKind;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.function.Executable;

/** Plants a cause of latency in an open loop whose mean load is low. A drawn case that ends in {@code unknown} is refused. */
@Tag("bottleneck")
class OpenLoopCausesIT extends DifferentialCases {
    private static final String SHORT = " -- -wi 2 -w 500ms -r 3s";

    @Override
    Map<String, Executable> fixedCases() {
        return Map.of(
                "burst-overflows",
                this::checkAdviceOnAnOverflow,
                "burst-queues",
                () -> assertCause(burst("tcp-nio", 1000, 20), Bottleneck.RECEIVER),
                "blocked-event-loop",
                () -> assertCause(slowHandler("netty?wait=select", 8, 20), Bottleneck.RECEIVER),
                "quota",
                () -> assertCause(underQuota(1.5, 10_000), Bottleneck.CPU_QUOTA));
    }

    @Override
    int drawnCaseCount() {
        return 8;
    }

    @Override
    void checkDrawn(SplittableRandom random, int number) throws Exception {
        int burstSize = random.nextInt(700, 2000);
        int serviceUs = random.nextInt(20, 40);
        switch (number % 4) {
            case 0 ->
                checkCause(
                        burst("udp?receiveBuffer=" + random.nextInt(64, 200) + "k", burstSize, serviceUs),
                        Bottleneck.LOSS);
            case 1 ->
                checkCause(
                        burst(oneOf(random, "tcp-nio", "tcp-blocking", "aeron-ipc"), burstSize, serviceUs),
                        Bottleneck.RECEIVER);
            case 2 ->
                checkCause(
                        slowHandler(
                                oneOf(random, "tcp-nio", "tcp-blocking", "netty?wait=select"),
                                random.nextInt(1, 17),
                                random.nextInt(10, 26)),
                        Bottleneck.RECEIVER);
            default ->
                checkCause(underQuota(random.nextDouble(1.2, 1.7), random.nextInt(1000, 10_000)), Bottleneck.CPU_QUOTA);
        }
    }

    private void checkAdviceOnAnOverflow() throws Exception {
        CommandResult result = burst("udp?receiveBuffer=208k", 1000, 20);
        assertCause(result, Bottleneck.LOSS);
        assertThat(result.diagnosis().nextStep(result.row(), false)).contains("receiveBuffer");
    }

    private CommandResult burst(String spec, int size, int serviceUs) throws Exception {
        return fizeau(
                "run --suites openloop --transports %s --arrivals burst:%s --rates 10k --sizes 512%s -p service=constant:%sus",
                spec, size, SHORT, serviceUs);
    }

    private CommandResult slowHandler(String spec, int connections, int slowMs) throws Exception {
        return fizeau(
                "run --suites openloop --transports %s --rates 200%s -p connections=%s -p service=bimodal:10us/%sms",
                spec, SHORT, connections, slowMs);
    }

    private CommandResult underQuota(double cpus, int rate) throws Exception {
        CommandResult result;
        try (CpuQuota quota = CpuQuota.enter(cpus)) {
            System.out.println("  in " + quota);
            result = fizeau("run --suites openloop --transports tcp-nio --rates %s%s", rate, SHORT);
        }
        assertThat(result.finding(FindingKind.GENERATOR_LAG.name())).isEmpty();
        return result;
    }

    private static void checkCause(CommandResult result, Bottleneck planted) {
        if (result.diagnosis().bottleneck() == Bottleneck.UNKNOWN) {
            CommandResult.refuse(result.diagnosis().text());
        }
        assertCause(result, planted);
    }

    private static void assertCause(CommandResult result, Bottleneck planted) {
        Diagnosis diagnosis = result.diagnosis();
        System.out.println("  planted " + planted.label() + "; " + diagnosis.text());
        assertThat(diagnosis.bottleneck()).isEqualTo(planted);
    }
}
