package io.fizeau.bench.coordinator.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.bench.coordinator.experiment.Experiment;
import io.fizeau.bench.coordinator.experiment.ExperimentException;
import io.fizeau.bench.coordinator.experiment.ExperimentKeys;
import io.fizeau.bench.coordinator.experiment.PlannedVariant;
import io.fizeau.bench.engine.Schedule;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OptionGridTest {
    private static Experiment experiment(String suites, String transports, String jmh) {
        return Plans.experiment(
                Plans.SIX_ROUNDS, suites, Plans.settings(transports, "1024", "", "", jmh.split(" ", -1)));
    }

    private static SuitePlan plan(String suites, String transports, String jmh) {
        return Plans.plan(experiment(suites, transports, jmh), Plans.HOST);
    }

    private static List<String> specs(Schedule schedule) {
        return schedule.rows().stream().map(TransportRows::transport).toList();
    }

    @Test
    void shouldScreenEveryCombinationAndConfirmTheBestWithTheDefault() {
        Tuning tuning = plan(
                        "roundtrip",
                        "aeron-udp",
                        "-p mtu=1408,4096,8192 -p idle=spin,yield,sleep -p termLength=1m,4m,16m")
                .tuning()
                .orElseThrow();

        assertThat(specs(tuning.screening()))
                .hasSize(27)
                .doesNotHaveDuplicates()
                .contains("aeron-udp?mtu=4096&idle=sleep&termLength=1m");
        assertThat(tuning.screening().rounds()).isOne();
        assertThat(specs(tuning.typicalConfirmation())).hasSize(9).startsWith("aeron-udp?mtu=1408");
        assertThat(tuning.typicalConfirmation().rounds()).isEqualTo(4);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "aeron-udp | -p mtu=1408,8192 | aeron-udp?mtu=1408 | 1",
                "aeron-udp | -p mtu=4096,8192 | aeron-udp?mtu=1408 | 2",
                "tcp-nio | -p batchBytes=8k,64k -p noDelay=false,true | tcp-nio?batchBytes=64k&noDelay=true | 3",
                "aeron-udp | -p batchBytes=4k,16k | aeron-udp | 2",
                "tcp-nio+zstd | -p zstd.level=9,19 | tcp-nio+zstd?level=1 | 2",
                "aeron-udp | -p idle=spin,yield -p termLength=1m,4m | aeron-udp | 4"
            })
    void shouldCompareWithTheDefaultsAndNotWithWhatASuiteDerives(
            String transport, String jmh, String baseline, int otherCount) {
        Tuning tuning = plan("throughput", transport, jmh).tuning().orElseThrow();

        assertThat(tuning.baselines()).hasSize(otherCount).doesNotContainKey(baseline);
        assertThat(tuning.baselines().values()).containsOnly(baseline);
        assertThat(tuning.typicalConfirmation().scenarios())
                .isNotEmpty()
                .allSatisfy(scenario -> assertThat(scenario.rows().stream().map(TransportRows::transport))
                        .hasSize(1 + Math.min(4, otherCount))
                        .startsWith(baseline)
                        .doesNotHaveDuplicates());
    }

    @Test
    void shouldOnlySetAnOptionWithOneValue() {
        SuitePlan plan = plan("roundtrip", "tcp-nio,aeron-udp", "-p mtu=8k,8192");

        assertThat(plan.tuning()).isEmpty();
        assertThat(specs(plan.schedule())).containsExactly("tcp-nio", "aeron-udp?mtu=8k");
        assertThat(plan.notes()).contains("-p mtu applies only to aeron-udp");
    }

    @Test
    void shouldCrossTheOptionsOfALayer() {
        assertThat(specs(plan("roundtrip", "tcp-nio+zstd", "-p zstd.level=1,3 -p transport.noDelay=true,false")
                        .tuning()
                        .orElseThrow()
                        .screening()))
                .hasSize(4)
                .contains("tcp-nio?noDelay=false+zstd?level=3");
    }

    @Test
    void shouldLeaveASuitesParameterToTheSuite() {
        SuitePlan plan = plan("consensus", "tcp-nio+raft", "-p idle=spin -p transport.idle=sleep");

        assertThat(plan.rows())
                .allSatisfy(row -> assertThat(row.params())
                        .containsEntry("idle", "spin")
                        .containsEntry("transport", "tcp-nio?idle=sleep+raft"));
    }

    @Test
    void shouldSkipAnImpossibleCombinationWithItsReason() {
        SuitePlan plan = plan("roundtrip", "aeron-udp", "-p mtu=1408,32768 -p termLength=64k,1m");

        assertThat(specs(plan.tuning().orElseThrow().screening())).hasSize(3);
        assertThat(plan.skipped()).containsOnlyKeys("aeron-udp?mtu=32768&termLength=64k");
    }

    @Test
    void shouldOnlyCrossTheRowsIfVariantsAreCompared() {
        SuitePlan plan = Plans.plan(
                experiment("roundtrip", "aeron-udp", "-p mtu=1408,4096")
                        .withVariants(List.of(PlannedVariant.named("a"), PlannedVariant.named("b"))),
                Plans.HOST);

        assertThat(plan.tuning()).isEmpty();
        assertThat(plan.schedule().scenarios())
                .hasSize(2)
                .allMatch(scenario -> scenario.rows().size() == 2);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "aeron-udp | -p mut=1408,4096 | mtu",
                "tcp-nio | -p mtu=1408,4096 | -p mtu does not apply",
                "aeron-udp | -p mtu=1408,big | big",
                "aeron-udp?mtu=2048 | -p mtu=1408,4096 | is set already",
                "aeron-udp | -p mtu=32768,16384 -p termLength=64k | no combination",
                "aeron-udp | -p mtu=1408,2k,3k,4k,5k,6k,7k,8k,9k -p termLength=1m,2m,4m,8m,16m,32m -p batchBytes=1k,2k,3k,4k,5k | the limit is 256"
            })
    void shouldRefuseInThePlan(String transport, String jmh, String message) {
        assertThatThrownBy(() -> plan("roundtrip", transport, jmh))
                .isInstanceOf(ExperimentException.class)
                .hasMessageContaining(message);
    }

    @Test
    void shouldRefuseAKeyThatATuningWouldIgnore() {
        Experiment experiment =
                experiment("roundtrip", "aeron-udp", "-p mtu=1408,4096").with(ExperimentKeys.WHY, true);

        assertThatThrownBy(() -> Plans.plan(experiment, Plans.HOST)).hasMessageContaining("tune first");
    }
}
