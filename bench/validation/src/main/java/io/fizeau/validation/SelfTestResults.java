package io.fizeau.validation;

import io.fizeau.results.metric.OpenLoopMetrics;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.Metrics;
import io.fizeau.results.validity.Finding;
import io.fizeau.results.validity.Validity;
import java.nio.file.Path;
import java.util.stream.Stream;

/** The evaluated results of a self-test's run. Immutable. */
record SelfTestResults(Run run) {
    static SelfTestResults of(final Path folder) {
        return new SelfTestResults(RunReader.read(folder));
    }

    Stream<Finding> findings() {
        return run.rows().stream().flatMap(row -> Validity.of(run, row).findings().stream());
    }

    /** Returns whether any open-loop row reports a latency that is not marked as a lower bound. */
    boolean reportsExactLatency() {
        return run.rows().stream()
                .filter(OpenLoopMetrics::isOpenLoop)
                .anyMatch(row -> Stream.of(Metrics.P50, Metrics.P99, Metrics.P999, Metrics.MAX)
                        .map(metric -> RowMetrics.value(row, metric))
                        .anyMatch(value -> value.isPresent() && !value.isLowerBound()));
    }

    /** Returns the value that the table shows for the only row of a transport. */
    double value(final String transport, final Metric metric) {
        final Row row = run.rows().stream()
                .filter(each -> each.key().transport().equals(transport))
                .findFirst()
                .orElseThrow();
        return RowMetrics.value(row, metric).value();
    }
}
