package io.fizeau.bench.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.openjdk.jmh.results.AggregationPolicy;
import org.openjdk.jmh.results.AverageTimeResult;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.results.ResultRole;
import org.openjdk.jmh.results.ScalarResult;
import org.openjdk.jmh.results.ThroughputResult;

class SliceSumTest {
    private static final TimeUnit UNIT = TimeUnit.MICROSECONDS;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldGiveTheResultsOfOneLongIteration(boolean isThroughput) {
        SliceSum sum = new SliceSum(UNIT);
        // Operations, counted operations and time. The second slice has a long pause.
        for (long[] slice : new long[][] {{5_000, 100, 50_000_000}, {2, 0, 400_000_000}, {48, 20, 480_000}}) {
            List<Result<?>> results = results(isThroughput, slice[0], slice[1], slice[2]);
            sum.add(results, SliceSum.timeNs(results.get(0), slice[0], UNIT));
        }
        IterationResult merged = new IterationResult(null, null, null);

        sum.addTo(merged);

        for (Result<?> expected : results(isThroughput, 5_050, 120, 450_480_000)) {
            Result<?> actual =
                    merged.getSecondaryResults().getOrDefault(expected.getLabel(), merged.getPrimaryResult());
            assertThat(actual.getScore()).isCloseTo(expected.getScore(), withinPercentage(1e-6));
        }
    }

    private static List<Result<?>> results(boolean isThroughput, long operations, long counted, long timeNs) {
        BiFunction<ResultRole, Long, Result<?>> result = (role, count) -> isThroughput
                ? new ThroughputResult(role, role.name(), count.doubleValue(), timeNs, UNIT)
                : new AverageTimeResult(role, role.name(), count.doubleValue(), timeNs, UNIT);
        return List.of(
                result.apply(ResultRole.PRIMARY, operations),
                result.apply(ResultRole.SECONDARY, counted),
                new ScalarResult("events", (double) counted, "#", AggregationPolicy.SUM));
    }
}
