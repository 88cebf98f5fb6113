package io.fizeau.bench.coordinator.plain;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.coordinator.experiment.Experiment;
import io.fizeau.bench.coordinator.experiment.ExperimentException;
import io.fizeau.bench.coordinator.experiment.ExperimentKeys;
import io.fizeau.bench.coordinator.plan.ForkTiming;
import io.fizeau.bench.coordinator.plan.Plans;
import io.fizeau.bench.coordinator.plan.SuitePlan;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.fork.fixture.IterationTimes;
import io.fizeau.bench.suite.Suites;
import io.fizeau.core.error.TransportException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.openjdk.jmh.runner.options.CommandLineOptionException;

/** Plans every suite on several links by {@code run}, by {@code sweep} and by the jar. */
class RequiredTimesTest {
    private static final List<String> LINKS = List.of(
            "",
            "delay=100ms",
            "delay=5ms:rate=10mbit:queue=100k",
            "delay=20ms:rate=10mbit:queue=1600k",
            "up.loss=15%:delay=50ms:rate=100mbit:queue=1250k",
            "loss=1%:rate=1mbit",
            "delay=2ms:rate=10mbit/3s;1mbit/2s");

    @Test
    void shouldRequireTheSameTimesAndPlanThemByDefault() throws CommandLineOptionException {
        Set<String> plannedSuites = new TreeSet<>();
        Set<String> demanding = new TreeSet<>();
        for (String suite : Suites.labels(any -> true)) {
            for (String link : LINKS) {
                for (String param :
                        link.contains("rate") ? List.of("", "congestion=bbr", "background=cubic") : List.of("")) {
                    Map<Map<String, String>, IterationTimes> required = new HashMap<>();
                    timings(suite, link, param)
                            .forEach((command, rows) -> rows.forEach((row, timing) -> {
                                String name = String.join(" ", command, suite, link, param, row.toString());
                                assertThat(timing.stored().isTooShort(Duration.ZERO))
                                        .as(name)
                                        .isFalse();
                                assertThat(required.computeIfAbsent(
                                                key(row), any -> timing.needs().required()))
                                        .as(name)
                                        .isEqualTo(timing.needs().required());
                                plannedSuites.add(suite);
                                if (!timing.needs().required().equals(IterationTimes.ZERO)) {
                                    demanding.add(command + ' ' + suite);
                                }
                            }));
                }
            }
        }

        assertThat(plannedSuites).containsAll(Suites.labels(any -> true));
        assertThat(demanding)
                .contains(
                        "run openloop",
                        "sweep openloop",
                        "jar openloop",
                        "run competing",
                        "jar throughput",
                        "jar balancing");
    }

    /** The commands differ in their default sizes and rates, and in the parameters that they name. */
    private static Map<String, String> key(PlannedRow row) {
        Map<String, String> key = new HashMap<>(row.params());
        key.keySet().removeAll(List.of("messageBytes", "rate", "maxExtension", "sends", "clientCpu", "serverCpu"));
        key.put("benchmark", row.benchmark());
        return key;
    }

    /** Returns the rows by command. A command that refuses the combination has none. */
    private static Map<String, Map<PlannedRow, ForkTiming>> timings(String suite, String link, String param)
            throws CommandLineOptionException {
        List<String> jmh = param.isEmpty() ? List.of() : List.of("-p", param);
        String transport = suite.equals("security") ? "tls-nio" : "tcp-nio";
        List<String> links = link.isEmpty() ? List.of() : List.of(link);
        Map<String, Map<PlannedRow, ForkTiming>> timings = new TreeMap<>();
        Experiment run = Experiment.ofSuites().with(ExperimentKeys.SUITES, List.of(suite));
        Experiment sweep = Experiment.ofSweep().with(ExperimentKeys.SWEEP_SUITES, List.of(suite));
        for (Experiment experiment : List.of(run, sweep)) {
            Map<PlannedRow, ForkTiming> rows = new HashMap<>();
            unlessRefused(() -> {
                SuitePlan plan = Plans.plan(
                        experiment
                                .with(ExperimentKeys.TRANSPORTS, List.of(transport))
                                .with(ExperimentKeys.IMPAIR, links)
                                .withJmh(jmh),
                        Plans.HOST);
                plan.rows()
                        .forEach(row -> rows.put(
                                row,
                                experiment.equals(sweep)
                                        ? plan.timing(row).atLeast(Duration.ofSeconds(1))
                                        : plan.timing(row)));
            });
            timings.put(experiment.kind().command(), rows);
        }
        List<String> arguments = new ArrayList<>(List.of(suite, "-p", "transport=" + transport));
        arguments.addAll(jmh);
        links.forEach(text -> arguments.addAll(List.of("-p", "impair=" + text)));
        JmhCommandLine commandLine = JmhCommandLine.parse(arguments);
        Map<PlannedRow, ForkTiming> rows = new HashMap<>();
        unlessRefused(() -> JmhSelection.of(commandLine, Plans.HOST).plans().stream()
                .flatMap(plan -> JmhRow.of(plan, commandLine).stream())
                .forEach(row -> rows.put(row.row(), row.timing())));
        timings.put("jar", rows);
        return timings;
    }

    private static void unlessRefused(Runnable planning) {
        try {
            planning.run();
        } catch (ExperimentException | TransportException ignored) {
            // The test checks that every suite is planned on some link.
        }
    }
}
