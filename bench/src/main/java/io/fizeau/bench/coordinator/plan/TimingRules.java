package io.fizeau.bench.coordinator.plan;

import io.fizeau.bench.coordinator.experiment.ExperimentKeys;
import io.fizeau.bench.coordinator.experiment.JmhArguments;
import io.fizeau.bench.coordinator.experiment.Params;
import io.fizeau.bench.coordinator.experiment.ServerSpecs;
import io.fizeau.bench.coordinator.experiment.SuiteSettings;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.fork.fixture.IterationExtension;
import io.fizeau.bench.fork.fixture.IterationTimes;
import io.fizeau.bench.fork.fixture.NetworkPath;
import io.fizeau.bench.fork.fixture.Priming;
import io.fizeau.bench.fork.fixture.TrialSettings;
import io.fizeau.bench.fork.load.Arrivals;
import io.fizeau.bench.protocol.ServiceTime;
import io.fizeau.bench.protocol.WorkerPool;
import io.fizeau.bench.suite.SuiteTimes;
import io.fizeau.bench.suite.Suites;
import io.fizeau.bench.suite.TransportSuites;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.results.run.OfferedRate;
import io.fizeau.results.run.TuningStage;
import io.fizeau.results.run.WorkloadLabel;
import io.fizeau.results.slo.SloLimit;
import io.fizeau.results.suite.LoadModel;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.openjdk.jmh.runner.BenchmarkListEntry;
import org.openjdk.jmh.runner.Defaults;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.TimeValue;

/**
 * Decides the {@link ForkTiming} of a benchmark's rows. A time that the user has set applies as it is. Any other is the preset's, or
 * the longer one that the suite, the workload or a latency limit needs. Immutable.
 *
 * @param options JMH's options of the user and of the preset.
 * @param duration the measured time of a row; zero if the user has set none.
 */
public record TimingRules(SelectedBenchmark benchmark, Options options, Duration duration, List<SloLimit> limits) {
    /** The warm-up and measurement time of a fork for which no preset sets them, such as a sweep's. */
    private static final Duration DEFAULT_TIME = Duration.ofSeconds(1);

    /** Each iteration starts after the JIT has compiled the hot code of the previous one, so short ones leave less to compile. */
    private static final int WARM_UP_PARTS = 4;

    /** The limit of the adaptive warm-up, as a multiple of the fixed warm-up. */
    private static final long WARM_UP_LIMIT_FACTOR = 10;

    /** Replaces it if the handler blocks or has workers. A thread pool then competes with the compilers for the CPUs. */
    private static final long BLOCKING_WARM_UP_LIMIT_FACTOR = 40;

    /** The time up to which an iteration is lengthened to cover a whole trace. */
    static final Duration MAX_REPLAY_TIME = Duration.ofSeconds(30);

    /** The time up to which an iteration is lengthened for the samples of a latency limit. */
    private static final Duration MAX_SAMPLE_TIME = Duration.ofMinutes(2);

    /** Few round trips on loopback take longer. */
    private static final Duration LOCAL_ROUND_TRIP = Duration.ofNanos(50_000);

    /** The fixed part of a block's warm-up, in which it opens its connections. */
    private static final Duration BLOCK_WARM_UP = Duration.ofMillis(100);

    private static final Duration MIN_BLOCK = Duration.ofSeconds(1);

    /** A preset's time is meant for slices. A block also connects and drains, and needs enough responses for its p99. */
    private static final Duration DEFAULT_BLOCK = Duration.ofSeconds(3);

    /** An effect is the mean over many rows of a screening, so each needs only this part of the preset's time. */
    private static final int SCREENING_DIVISOR = 4;

    /** Returns the timing of a row on its path. */
    ForkTiming of(final PlannedRow row, final NetworkPath path, final Optional<ConfiguredTransport> transport) {
        final SuiteTimes needs = benchmark.suite().times(path, row.params(), transport);
        final boolean isBlock = WorkloadLabel.isRequest(row.params());
        final SuiteSettings selected = SuiteSettings.merge(benchmark.selections().stream());
        final boolean isWarmUpSet = !selected.warmup().isZero() || JmhArguments.contains(selected.jmh(), "-w");
        final Duration minWarmUp =
                isWarmUpSet ? Duration.ZERO : needs.preferred().warmUp();
        final Duration presetWarmUp = benchmark.settings().warmup().isZero()
                ? DEFAULT_TIME
                : benchmark.settings().warmup();
        final Duration warmUp = isBlock && selected.warmup().isZero() ? BLOCK_WARM_UP : presetWarmUp;
        final boolean isAdaptive = !options.getWarmupIterations().hasValue()
                && !options.getWarmupTime().hasValue();
        // An emulated link needs one long iteration, in which TCP's rate converges. A block has nothing to compile.
        final int parts =
                isAdaptive && !isBlock && !benchmark.linkUse().isRequired() && minWarmUp.isZero() ? WARM_UP_PARTS : 1;
        final int count = options.getMeasurementIterations().orElse(1);
        return new ForkTiming(
                options.getWarmupIterations().orElse(parts),
                atLeast(timeOr(options.getWarmupTime(), Duration.ofMillis(warmUp.toMillis() / parts)), minWarmUp),
                isAdaptive
                        ? Collections.max(List.of(warmUp, DEFAULT_TIME)).multipliedBy(warmUpLimitFactor(row))
                        : Duration.ZERO,
                count,
                inWholePeriods(
                        measurementTime(
                                row,
                                path,
                                needs,
                                (long) (isScreened(row) ? benchmark.settings().rounds() : row.rounds()) * count),
                        row.params()),
                IterationExtension.limit(row.params()),
                needs,
                isBlock);
    }

    private Duration measurementTime(
            final PlannedRow row, final NetworkPath path, final SuiteTimes needs, final long iterationsPerRow) {
        final Duration ofPreset = timeOr(options.getMeasurementTime(), DEFAULT_TIME);
        if (benchmark.hasExplicitIterationTime()) {
            return ofPreset;
        }
        final Duration minBlock = WorkloadLabel.isRequest(row.params()) ? minBlock() : Duration.ZERO;
        if (!duration.isZero()) {
            return atLeast(part(duration, iterationsPerRow), minBlock);
        }
        final Duration sampleTime = limits.stream()
                .map(limit -> part(sampleTime(limit, row, path), iterationsPerRow))
                .filter(time -> time.compareTo(MAX_SAMPLE_TIME) <= 0)
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
        final Duration time = atLeast(
                Collections.max(List.of(
                        ofPreset.dividedBy(isScreened(row) ? SCREENING_DIVISOR : 1),
                        workloadTime(iterationsPerRow),
                        sampleTime)),
                needs.preferred().measurement());
        return atLeast(path.hasChangingRate() ? path.representativeTime(time) : time, minBlock);
    }

    /** Rounds a time up to whole periods of a row's steps. A part of one would end with a backlog that has had no time to drain. */
    private static Duration inWholePeriods(final Duration time, final Map<String, String> params) {
        return OfferedRate.stepsOf(params)
                .map(rate -> Duration.ofNanos(rate.periodNs() * Math.ceilDiv(time.toNanos(), rate.periodNs())))
                .orElse(time);
    }

    private static boolean isScreened(final PlannedRow row) {
        return TuningStage.SCREENING.includes(row.params());
    }

    private Duration minBlock() {
        if (benchmark.suite().descriptor().loop() == LoadModel.OPEN) {
            return ServerSpecs.MIN_OPEN_LOOP_BLOCK;
        }
        return duration.isZero() ? DEFAULT_BLOCK : MIN_BLOCK;
    }

    /** Returns the measured time of a row that gives a limit enough samples; zero if the row has no messages that it applies to. */
    static Duration sampleTime(final SloLimit limit, final PlannedRow row, final NetworkPath path) {
        if (!Suites.forPlanning(row.benchmark()).descriptor().messageLatency()) {
            return Duration.ZERO;
        }
        final String rate = row.params().get(Params.RATE);
        return limit.sampleTime(
                rate == null
                        ? 1e9 / (double) path.roundTrip().plus(LOCAL_ROUND_TRIP).toNanos()
                        : Arrivals.parseOffered(rate).meanPerSecond());
    }

    private static long warmUpLimitFactor(final PlannedRow row) {
        return WorkerPool.workerCount(row.params()) > 0
                        || ServiceTime.parse(row.params().getOrDefault("service", TrialSettings.NO_SERVICE_TIME))
                                .isBlocking()
                ? BLOCKING_WARM_UP_LIMIT_FACTOR
                : WARM_UP_LIMIT_FACTOR;
    }

    /** Returns the time that covers a trace, or the rare pauses that make the tail of an open loop. */
    private Duration workloadTime(final long iterationsPerRow) {
        if (!benchmark.workload().hasTrace()) {
            return benchmark.suite().equals(TransportSuites.OPEN_LOOP)
                    ? part(ExperimentKeys.TAIL_DURATION, iterationsPerRow)
                    : Duration.ZERO;
        }
        final long replayMs = benchmark.workload().sizes().stream()
                .flatMap(sizes -> benchmark.settings().rates().stream().map(sizes::replayTime))
                .mapToLong(Duration::toMillis)
                .max()
                .orElse(0);
        return Duration.ofMillis(Math.min(replayMs, MAX_REPLAY_TIME.toMillis()));
    }

    /**
     * Returns a row's timing under plain JMH, where the annotations replace the preset, and the warm-up is fixed.
     *
     * @param planned the timing that {@code fizeau run} would give the row.
     * @param user JMH's options on the command line.
     * @param params the row's parameters.
     */
    public static ForkTiming underPlainJmh(
            final ForkTiming planned,
            final Options user,
            final BenchmarkListEntry annotations,
            final Map<String, String> params,
            final boolean hasChangingRate) {
        final IterationTimes preferred = planned.needs().preferred();
        final int warmUpCount = user.getWarmupIterations()
                .orElse(annotations.getWarmupIterations().orElse(Defaults.WARMUP_ITERATIONS));
        final Duration primedWarmUp =
                planned.priming().isZero() ? Duration.ZERO : Priming.MIN_WARM_UP.dividedBy(Math.max(1, warmUpCount));
        final Duration warmUp = timeOr(annotations.getWarmupTime(), JmhArguments.duration(Defaults.WARMUP_TIME));
        final Duration measurement =
                timeOr(annotations.getMeasurementTime(), JmhArguments.duration(Defaults.MEASUREMENT_TIME));
        return new ForkTiming(
                warmUpCount,
                timeOr(
                        user.getWarmupTime(),
                        atLeast(warmUp, Collections.max(List.of(preferred.warmUp(), primedWarmUp)))),
                Duration.ZERO,
                user.getMeasurementIterations()
                        .orElse(annotations.getMeasurementIterations().orElse(Defaults.MEASUREMENT_ITERATIONS)),
                inWholePeriods(
                        timeOr(
                                user.getMeasurementTime(),
                                hasChangingRate
                                        ? planned.measurementTime()
                                        : atLeast(measurement, preferred.measurement())),
                        params),
                planned.extensionLimit(),
                planned.needs(),
                false);
    }

    /** Returns a time, or else a longer minimum in whole seconds. */
    static Duration atLeast(final Duration time, final Duration min) {
        return time.compareTo(min) >= 0
                ? time
                : Duration.ofSeconds(min.minusNanos(1).toSeconds() + 1);
    }

    /** Returns an equal part of a time, rounded up to milliseconds. */
    private static Duration part(final Duration time, final long count) {
        return Duration.ofMillis(-Math.floorDiv(-time.toMillis(), count));
    }

    private static Duration timeOr(final org.openjdk.jmh.util.Optional<TimeValue> time, final Duration fallback) {
        return time.hasValue() ? JmhArguments.duration(time.get()) : fallback;
    }
}
