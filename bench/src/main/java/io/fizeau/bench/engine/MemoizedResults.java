package io.fizeau.bench.engine;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.openjdk.jmh.results.BenchmarkResult;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.results.RunResult;

/** Copies of JMH's results that are cheap to write. Stateless. */
public final class MemoizedResults {
    private MemoizedResults() {}

    /**
     * Returns an equivalent result that caches its derived values, which makes writing it several times faster. Without
     * the cache, JMH recomputes all secondary results of an iteration whenever it writes one of them, and a fork has
     * about fifty.
     */
    public static RunResult memoize(final RunResult result) {
        return memoize(result, (index, iteration) -> List.of());
    }

    /**
     * Like {@link #memoize(RunResult)}, but also adds secondary results.
     *
     * @param extraResults returns the additional results of an iteration, given its index in the fork and its result.
     */
    public static RunResult memoize(
            final RunResult result, final BiFunction<Integer, IterationResult, List<Result<?>>> extraResults) {
        return new RunResult(
                result.getParams(),
                result.getBenchmarkResults().stream()
                        .map(fork -> memoize(fork, extraResults))
                        .toList());
    }

    /** Like {@link #memoize(RunResult)}, for one iteration. */
    public static IterationResult memoize(final IterationResult iteration) {
        return new MemoizedIterationResult(iteration, List.of());
    }

    private static BenchmarkResult memoize(
            final BenchmarkResult fork, final BiFunction<Integer, IterationResult, List<Result<?>>> extraResults) {
        final List<IterationResult> iterations = new ArrayList<>();
        fork.getIterationResults()
                .forEach(iteration -> iterations.add(
                        new MemoizedIterationResult(iteration, extraResults.apply(iterations.size(), iteration))));
        final BenchmarkResult memoized = new BenchmarkResult(fork.getParams(), iterations, fork.getMetadata());
        fork.getBenchmarkResults().values().forEach(memoized::addBenchmarkResult);
        return memoized;
    }

    /** An iteration result that caches its aggregates. Immutable after construction. */
    @SuppressWarnings({"rawtypes", "serial"}) // inherited from JMH; never serialised
    private static final class MemoizedIterationResult extends IterationResult {
        private final transient Result primary;
        private final transient Map<String, Result> secondary;

        MemoizedIterationResult(final IterationResult iteration, final List<Result<?>> extraResults) {
            super(iteration.getBenchmarkParams(), iteration.getParams(), iteration.getMetadata());
            addResults(iteration.getRawPrimaryResults());
            addResults(iteration.getRawSecondaryResults().values());
            this.primary = iteration.getPrimaryResult();
            extraResults.forEach(this::addResult);
            this.secondary = super.getSecondaryResults();
        }

        @Override
        public Result getPrimaryResult() {
            return primary;
        }

        @Override
        public Map<String, Result> getSecondaryResults() {
            return secondary;
        }
    }
}
