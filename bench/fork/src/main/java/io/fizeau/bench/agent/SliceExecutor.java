package io.fizeau.bench.agent;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RunnableFuture;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.results.BenchmarkResult;
import org.openjdk.jmh.results.BenchmarkTaskResult;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.results.RunResult;

/**
 * The worker threads of a sliced fork. They are like those of JMH's default executor, but keep the result of each thread, because
 * an iteration's result has only the operations of all threads together. They also start and stop the {@link SliceClock}, which
 * excludes JMH's own time between iterations. A JVM has one instance. Thread-safe.
 */
public final class SliceExecutor extends ThreadPoolExecutor {
    /** The JVM options that make JMH use this class. */
    public static final List<String> JVM_OPTIONS =
            List.of("-Djmh.executor=CUSTOM", "-Djmh.executor.class=" + SliceExecutor.class.getName());

    private static final Map<Thread, List<BenchmarkTaskResult>> RESULTS = new ConcurrentHashMap<>();

    /** Creates the pool. Called by JMH. */
    public SliceExecutor(final int threads, final String benchmark) {
        super(threads, threads, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), task -> {
            final Thread thread = new Thread(task, benchmark + "-jmh-worker-" + (RESULTS.size() + 1));
            thread.setDaemon(true);
            RESULTS.put(thread, new ArrayList<>());
            return thread;
        });
    }

    @Override
    protected <T> RunnableFuture<T> newTaskFor(final Callable<T> task) {
        return super.newTaskFor(() -> {
            SliceClock.onIterationStart();
            final T result;
            try {
                result = task.call();
            } finally {
                SliceClock.onIterationEnd();
            }
            Objects.requireNonNull(RESULTS.get(Thread.currentThread())).add((BenchmarkTaskResult) result);
            return result;
        });
    }

    /** Merges the slices of a finished trial into iterations. JMH's last iteration is no slice. */
    static RunResult merge(final BenchmarkParams params, final int slicesPerIteration) {
        final List<IterationResult> iterations = new ArrayList<>();
        for (int remaining = params.getMeasurement().getCount(); remaining > 1; remaining -= slicesPerIteration) {
            final IterationResult iteration = new IterationResult(params, params.getMeasurement(), null);
            for (final List<BenchmarkTaskResult> ofThread : RESULTS.values()) {
                final int start = ofThread.size() - remaining;
                sum(ofThread.subList(start, start + slicesPerIteration), params.getTimeUnit())
                        .addTo(iteration);
            }
            iterations.add(iteration);
        }
        return new RunResult(params, List.of(new BenchmarkResult(params, iterations)));
    }

    private static SliceSum sum(final List<BenchmarkTaskResult> slices, final TimeUnit unit) {
        final SliceSum sum = new SliceSum(unit);
        for (final BenchmarkTaskResult slice : slices) {
            final List<Result<?>> results = new ArrayList<>();
            slice.getResults().forEach(results::add);
            // JMH's generated code adds the primary result first.
            sum.add(results, SliceSum.timeNs(results.get(0), slice.getMeasuredOps(), unit));
        }
        return sum;
    }
}
