package io.fizeau.bench.coordinator.jar;

import io.fizeau.bench.agent.BenchmarkListMain;
import io.fizeau.bench.agent.ForkFile;
import io.fizeau.bench.agent.JmhMain;
import io.fizeau.bench.agent.ProfileWindow;
import io.fizeau.bench.agent.SliceGate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.runner.BenchmarkListEntry;
import org.openjdk.jmh.runner.Defaults;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.TimeValue;

/**
 * The settings of a row's forks. Immutable.
 *
 * @param warmUp the most iterations that can run, if the warm-up is adaptive.
 * @param isAdaptive whether the warm-up ends at a steady state.
 * @param declaredTimeout the time after which JMH interrupts an iteration, if the user set one.
 */
record JarFork(
        JarCatalog catalog,
        JarBenchmark benchmark,
        Iterations warmUp,
        boolean isAdaptive,
        Iterations measurement,
        Optional<Duration> declaredTimeout) {
    /** For iterations with neither a count nor a time, where JMH's defaults would take 100 s per fork. */
    private static final Duration DEFAULT_TIME = Duration.ofMillis(500);

    private static final Duration BRIEF_TIME = Duration.ofMillis(25);
    private static final int DEFAULT_MEASUREMENT_COUNT = 3;
    private static final int MAX_ADAPTIVE_COUNT = 30;
    private static final Duration TYPICAL_ADAPTIVE_WARM_UP = Duration.ofSeconds(3);
    private static final Duration START_TIME = Duration.ofMillis(800);

    /** The time by which an iteration may exceed its planned duration. The first one includes the trial's setup. */
    private static final Duration TIMEOUT_MARGIN = Duration.ofMinutes(1);

    private static final Duration START_MARGIN = Duration.ofSeconds(10);

    /**
     * Combines the command line, the annotations and the defaults. The batch sizes are the benchmark's own, because they define its operation.
     *
     * @param shared the annotations whose counts and times apply to all variants.
     * @param ignoresAnnotations whether to ignore these counts and times, except for single shots.
     */
    static JarFork of(
            final JarCatalog catalog,
            final JarBenchmark benchmark,
            final BenchmarkListEntry shared,
            final Options options,
            final boolean ignoresAnnotations) {
        final boolean isSingleShot = benchmark.mode() == Mode.SingleShotTime;
        final Optional<BenchmarkListEntry> annotations =
                Optional.of(shared).filter(any -> isSingleShot || !ignoresAnnotations);
        final Optional<Integer> warmUpCount =
                either(options.getWarmupIterations(), annotations.map(BenchmarkListEntry::getWarmupIterations));
        final Optional<Duration> warmUpTime = either(
                        options.getWarmupTime(), annotations.map(BenchmarkListEntry::getWarmupTime))
                .map(JarFork::duration);
        final boolean isAdaptive = !isSingleShot && warmUpCount.isEmpty() && warmUpTime.isEmpty();
        final Iterations warmUp = new Iterations(
                isAdaptive
                        ? MAX_ADAPTIVE_COUNT
                        : warmUpCount.orElse(
                                isSingleShot ? Defaults.WARMUP_ITERATIONS_SINGLESHOT : Defaults.WARMUP_ITERATIONS),
                warmUpTime.orElse(isAdaptive || isSingleShot ? DEFAULT_TIME : duration(Defaults.WARMUP_TIME)),
                options.getWarmupBatchSize()
                        .orElse(benchmark.entry().getWarmupBatchSize().orElse(1)));
        final Optional<Integer> count = either(
                options.getMeasurementIterations(), annotations.map(BenchmarkListEntry::getMeasurementIterations));
        final Optional<Duration> time = either(
                        options.getMeasurementTime(), annotations.map(BenchmarkListEntry::getMeasurementTime))
                .map(JarFork::duration);
        final int defaultCount = time.isPresent() ? Defaults.MEASUREMENT_ITERATIONS : DEFAULT_MEASUREMENT_COUNT;
        final Iterations measurement = new Iterations(
                count.orElse(isSingleShot ? Defaults.MEASUREMENT_ITERATIONS_SINGLESHOT : defaultCount),
                time.orElse(count.isEmpty() || isSingleShot ? DEFAULT_TIME : duration(Defaults.MEASUREMENT_TIME)),
                benchmark.batchSize(options));
        return new JarFork(
                catalog,
                benchmark,
                warmUp,
                isAdaptive,
                measurement,
                either(options.getTimeout(), Optional.of(shared.getTimeout())).map(JarFork::duration));
    }

    private static <T> Optional<T> either(
            final org.openjdk.jmh.util.Optional<T> option,
            final Optional<org.openjdk.jmh.util.Optional<T>> annotation) {
        return Stream.concat(Stream.of(option), annotation.stream())
                .filter(value -> value.hasValue())
                .map(value -> value.get())
                .findFirst();
    }

    private static Duration duration(final TimeValue value) {
        return Duration.ofNanos(value.convertTo(TimeUnit.NANOSECONDS));
    }

    JarVariant variant() {
        return catalog.variant();
    }

    /** Returns a new list with the arguments that select the benchmark and its iterations. */
    List<String> jmhArguments() {
        final List<String> arguments = new ArrayList<>();
        arguments.add('^' + Pattern.quote(benchmark.entry().getUsername()) + '$');
        arguments.addAll(List.of("-bm", benchmark.mode().shortLabel(), "-jvm", benchmark.java(variant())));
        arguments.addAll(warmUp.arguments("-wi", "-w", "-wbs"));
        arguments.addAll(measurement.arguments("-i", "-r", "-bs"));
        declaredTimeout.ifPresent(time -> arguments.addAll(List.of("-to", time.toMillis() + "ms")));
        return arguments;
    }

    /** Returns a new list with the user's JVM options, as this variant's fork gets them. */
    List<String> jvmOptions() {
        return new ArrayList<>(
                benchmark.jvmArgs(variant()).stream().map(variant()::relocate).toList());
    }

    /** Returns the settings of {@link JmhMain} with JMH's arguments and the benchmark's parameters. */
    Properties settings(final List<String> jmhArguments) {
        final Properties settings = new Properties();
        ForkFile.putList(settings, JmhMain.ARGUMENT, jmhArguments);
        benchmark
                .params()
                .forEach((name, value) ->
                        settings.setProperty(JmhMain.PARAM + name, variant().relocate(value)));
        return settings;
    }

    /** Returns the settings of a run that only shows which classes the benchmark loads. Its second iteration follows a teardown. */
    JarFork brief() {
        return new JarFork(
                catalog,
                benchmark,
                warmUp.withCount(0),
                false,
                new Iterations(2, BRIEF_TIME, measurement.batchSize()),
                declaredTimeout);
    }

    /** Returns the time after which an iteration counts as hung. A benchmark may need JMH's interrupt to end an iteration. */
    Duration timeout() {
        final Duration margin = declaredTimeout
                .map(time -> time.multipliedBy(2).plus(START_MARGIN))
                .orElse(TIMEOUT_MARGIN);
        return Collections.max(List.of(warmUp.time(), measurement.time())).plus(margin);
    }

    Duration estimatedTime() {
        return benchmark.mode() == Mode.SingleShotTime
                ? START_TIME
                : START_TIME
                        .plus(isAdaptive ? TYPICAL_ADAPTIVE_WARM_UP : warmUp.total())
                        .plus(measurement.total());
    }

    /** Returns why slices would not give JMH's result; empty if only an experiment can tell. */
    Optional<String> unslicedReason(final Options options, final int cpuCount) {
        final String reason;
        if (benchmark.mode() == Mode.SingleShotTime
                || measurement.batchSize() > 1
                || measurement.time().isZero()) {
            reason = "a single shot or a batch cannot be divided";
        } else if (benchmark.mode() == Mode.SampleTime) {
            reason = "JMH's samples depend on the length of an iteration";
        } else if (!options.getProfilers().isEmpty() || options.shouldDoGC().orElse(false)) {
            reason = "-prof and -gc act on every iteration";
        } else if (declaredTimeout.isPresent() && !benchmark.threads().equals("1")) {
            reason = "its threads may block until the timeout at the end of each slice";
        } else if (!benchmark.threads().equals("1") && benchmark.threadCount(cpuCount) >= cpuCount) {
            reason = "with a thread on every CPU, its threads cannot start and end a slice together";
        } else if (warmUp.total().isZero()) {
            reason = "it measures cold code";
        } else if (benchmark.jvmArgs(variant()).stream()
                .anyMatch(option ->
                        option.startsWith("-Djmh.executor") || option.startsWith(BenchmarkListMain.HINTS_OPTION))) {
            reason = "it has its own executor or file of compile commands";
        } else {
            reason = benchmark.declaration().unslicedReason();
        }
        return Optional.of(reason).filter(text -> !text.isEmpty());
    }

    /**
     * Returns JMH's iterations for time slices. The warm-up is sliced too, so that JMH's loop is compiled for short iterations.
     * The measurement has one more iteration, which {@link SliceGate} needs.
     */
    JarFork sliced(final int slicesPerIteration) {
        final Duration sliceTime = measurement.time().dividedBy(slicesPerIteration);
        return new JarFork(
                catalog,
                benchmark,
                warmUp.dividedInto(sliceTime),
                isAdaptive,
                new Iterations(measurement.count() * slicesPerIteration + 1, sliceTime, measurement.batchSize()),
                declaredTimeout);
    }

    /** Returns the settings for a CPU profile. The measurement has one more iteration, which {@link ProfileWindow} needs. */
    JarFork profiled() {
        return new JarFork(
                catalog,
                benchmark,
                warmUp,
                isAdaptive,
                measurement.withCount(measurement.count() + 1),
                declaredTimeout);
    }
}
