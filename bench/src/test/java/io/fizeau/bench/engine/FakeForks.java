package io.fizeau.bench.engine;

import io.fizeau.bench.agent.SliceTurn;
import io.fizeau.bench.common.latency.LatencyDistribution;
import io.fizeau.bench.common.latency.LatencyRecorder;
import io.fizeau.bench.jmh.IterationMetrics;
import io.fizeau.bench.jmh.LatencyResult;
import io.fizeau.results.diagnosis.Counter;
import io.fizeau.results.run.ForkFinding;
import io.fizeau.results.run.Note;
import io.fizeau.results.run.Notes;
import io.fizeau.results.suite.Metrics;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.results.AggregationPolicy;
import org.openjdk.jmh.results.AverageTimeResult;
import org.openjdk.jmh.results.BenchmarkResult;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.results.ResultRole;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.results.ScalarResult;
import org.openjdk.jmh.results.ThroughputResult;
import org.openjdk.jmh.runner.IterationType;
import org.openjdk.jmh.runner.WorkloadParams;
import org.openjdk.jmh.runner.options.TimeValue;

/** A launcher of scripted forks, with a clock that advances only while they run. */
public final class FakeForks implements ForkLauncher {
    static final Duration TURN_TIMEOUT = Duration.ofSeconds(60);
    static final int SLICES = 3;

    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(50);

    /** How a fork ends. */
    enum Fate {
        SUCCEEDS,
        CRASHES,
        HANGS,
        CORRUPTS,
        IS_DISTORTED,
        REFUSES_SLICES
    }

    /** The name of the row for each slice, keep-alive and unsliced fork, in order. */
    public final List<String> events = new ArrayList<>();

    /** The fates of each row's next sliced forks, by name. Other forks succeed. */
    final Map<String, Deque<Fate>> fates = new HashMap<>();

    public ToDoubleFunction<PlannedRow> timeNs = row -> 100;
    /** The counters of a row that measures a rate; empty for one that measures a time. */
    public Function<PlannedRow, Map<Counter, Double>> counters = row -> Map.of();

    /** The client's CPU time per operation in such a row; 0 if it is not reported. */
    double clientCpuNs;

    /** The same for the server's process. */
    double processCpuNs;

    /** The rate above which an open loop has one pause of 400 ms if it measures for over 5 s. */
    public double pausingRatePerSecond = Double.POSITIVE_INFINITY;

    /** The factor by which slices change a row's time. */
    ToDoubleFunction<PlannedRow> sliceFactor = row -> 1;

    /** The factor in blocks; null if there are none. */
    @Nullable
    ToDoubleFunction<PlannedRow> longSliceFactor;

    boolean needsBlocks;

    /** The names of the rows whose lone forks crash. */
    final Set<String> crashingAlone = new HashSet<>();

    /** The notes of each row's lone forks, by name. */
    final Map<String, Map<Note, String>> notesAlone = new HashMap<>();

    /** Whether the rows of a variant share a lone fork. */
    boolean sharesForks;

    /** The benchmark during which a shared fork fails. */
    String failingBenchmark = "";

    /** The number of rows of each shared fork. */
    final List<Integer> sharedRowCounts = new ArrayList<>();

    final Map<PlannedRow, List<Integer>> unslicedRounds = new HashMap<>();

    Duration warmUp = Duration.ofMillis(100);
    long nowNs;
    int liveCount;
    int overlappingStarts;
    private long warmUpEndNs; // warm-ups that overlap share the CPUs, so their times add up

    void script(String name, Fate... rowFates) {
        fates.put(name, new ArrayDeque<>(List.of(rowFates)));
    }

    @Override
    public ForkOutcome run(PlannedRow row, int round) {
        events.add("unsliced " + row.name());
        unslicedRounds.computeIfAbsent(row, any -> new ArrayList<>()).add(round);
        long startNs = nowNs;
        nowNs += warmUp.toNanos();
        return crashingAlone.contains(row.name())
                ? outcome(null, "crashed alone", Map.of(), List.of(), startNs)
                : outcome(result(row, 1), "", notesAlone.getOrDefault(row.name(), Map.of()), List.of(), startNs);
    }

    @Override
    public Map<PlannedRow, ForkOutcome> runShared(List<PlannedRow> rows, int round) {
        if (!sharesForks) {
            return ForkLauncher.super.runShared(rows, round);
        }
        List<PlannedRow> shared = rows.stream()
                .filter(row -> row.variant().equals(rows.get(0).variant()))
                .toList();
        sharedRowCounts.add(shared.size());
        Map<PlannedRow, ForkOutcome> outcomes = new HashMap<>();
        for (PlannedRow row : shared) {
            if (row.benchmark().equals(failingBenchmark)) {
                return Map.of(row, outcome(null, "crashed", Map.of(), List.of(), nowNs));
            }
            outcomes.put(row, run(row, round));
        }
        return outcomes;
    }

    @Override
    public GroupMember launchSliced(PlannedRow row, boolean isBlock, Runnable idleTask) {
        Fate fate = fates.getOrDefault(row.name(), new ArrayDeque<>()).poll();
        return new FakeMember(row, fate == null ? Fate.SUCCEEDS : fate, isBlock ? longSliceFactor : sliceFactor);
    }

    @Override
    public boolean hasBlocks(PlannedRow row) {
        return longSliceFactor != null;
    }

    @Override
    public boolean needsBlocks(PlannedRow row, ForkOutcome lone) {
        return needsBlocks;
    }

    private ForkOutcome outcome(
            @Nullable RunResult result,
            String reason,
            Map<Note, String> notes,
            List<ForkFinding> findings,
            long startNs) {
        return new ForkOutcome(
                result,
                reason,
                notes,
                findings,
                Map.of(),
                List.of(),
                Instant.EPOCH.plusNanos(startNs),
                Instant.EPOCH.plusNanos(nowNs));
    }

    /** Returns a fork whose transport accepts the row's rate, up to a capacity. */
    public ForkOutcome runOpenLoop(PlannedRow row, Duration time, double capacityPerSecond) {
        double ratePerSecond = Double.parseDouble(row.params().get("rate"));
        double seconds = time.toMillis() / 1e3;
        double accepted = Math.min(ratePerSecond, capacityPerSecond) * seconds;
        Histogram histogram = new Histogram(3);
        histogram.recordValueWithCount(1_000, (long) accepted);
        LatencyRecorder responses = LatencyRecorder.withEpisodes();
        double pauseNs = seconds > 5 && ratePerSecond > pausingRatePerSecond ? 4e8 : 0;
        for (int i = 0; i < accepted; i++) {
            responses.record((long) Math.max(1_000, pauseNs - i * 1e9 / ratePerSecond));
        }
        RunResult result = result(
                row,
                Mode.Throughput,
                List.of(
                        new ThroughputResult(ResultRole.PRIMARY, "", accepted, time.toNanos(), TimeUnit.SECONDS),
                        new LatencyResult(IterationMetrics.RESPONSE, responses.drain()),
                        new LatencyResult(IterationMetrics.SCHEDULE_LAG, LatencyDistribution.of(histogram)),
                        new ScalarResult("messages:scheduled", ratePerSecond * seconds, "#", AggregationPolicy.SUM),
                        new ScalarResult("messages:accepted", accepted, "#", AggregationPolicy.SUM)));
        return outcome(result, "", Map.of(), List.of(), nowNs);
    }

    private RunResult result(PlannedRow row, double factor) {
        long totalNs = Math.round(1_000 * factor * timeNs.applyAsDouble(row));
        if (!counters.apply(row).isEmpty()) {
            List<Result<?>> metrics = new ArrayList<>(
                    List.of(new ThroughputResult(ResultRole.PRIMARY, "", 1_000, totalNs, TimeUnit.SECONDS)));
            counters.apply(row)
                    .forEach((counter, value) -> metrics.add(new ScalarResult(
                            counter.metric().id(), value, counter.metric().unit(), AggregationPolicy.AVG)));
            if (clientCpuNs > 0) {
                metrics.add(new ScalarResult(IterationMetrics.CLIENT_CPU, clientCpuNs, "ns/op", AggregationPolicy.AVG));
            }
            if (processCpuNs > 0) {
                metrics.add(new ScalarResult(Metrics.PROCESS_CPU.id(), processCpuNs, "ns/op", AggregationPolicy.AVG));
            }
            return result(row, Mode.Throughput, metrics);
        }
        return result(
                row,
                Mode.AverageTime,
                List.of(new AverageTimeResult(ResultRole.PRIMARY, "", 1_000, totalNs, TimeUnit.NANOSECONDS)));
    }

    private static RunResult result(PlannedRow row, Mode mode, List<Result<?>> metrics) {
        IterationParams once = new IterationParams(IterationType.MEASUREMENT, 1, TimeValue.seconds(1), 1);
        BenchmarkParams params = new BenchmarkParams(
                row.benchmark(),
                "",
                true,
                1,
                new int[] {1},
                List.of(),
                1,
                0,
                once,
                once,
                mode,
                new WorkloadParams(),
                TimeUnit.NANOSECONDS,
                1,
                "no-such-java",
                List.of(),
                "17",
                "VM",
                "17",
                "1.37",
                TimeValue.NONE);
        IterationResult iteration = new IterationResult(params, once, null);
        metrics.forEach(iteration::addResult);
        return new RunResult(params, List.of(new BenchmarkResult(params, List.of(iteration))));
    }

    private final class FakeMember implements GroupMember {
        private final PlannedRow row;
        private final Fate fate;
        private final ToDoubleFunction<PlannedRow> factor;
        private final long startNs = nowNs;
        private long stateEnteredNs = nowNs;
        private long turnEndNs = Math.max(nowNs, warmUpEndNs) + warmUp.toNanos();
        private int sliceCount;
        private boolean isStopped;
        private boolean isEnded;
        private boolean hasExited;
        private String abortReason = "";

        FakeMember(PlannedRow row, Fate fate, ToDoubleFunction<PlannedRow> factor) {
            this.factor = factor;
            this.row = row;
            this.fate = fate;
            liveCount++;
            overlappingStarts += nowNs < warmUpEndNs ? 1 : 0;
            warmUpEndNs = turnEndNs;
        }

        @Override
        public void resume(SliceTurn turn, long previousSliceEndNs) {
            events.add((turn == SliceTurn.PROCEED ? "slice " : "keep-alive ") + row.name());
            sliceCount += turn == SliceTurn.PROCEED ? 1 : 0;
            isStopped = false;
            stateEnteredNs = nowNs;
            turnEndNs = fate == Fate.HANGS && sliceCount == 2 ? Long.MAX_VALUE : nowNs;
        }

        @Override
        public boolean poll() {
            nowNs += POLL_NS;
            if (nowNs >= turnEndNs) {
                isStopped = true;
                stateEnteredNs = nowNs;
                if (sliceCount == (fate == Fate.SUCCEEDS ? SLICES : 2)) {
                    hasExited = true;
                    close();
                }
            }
            return isStopped || isEnded;
        }

        @Override
        public boolean isStopped() {
            return isStopped && !isEnded;
        }

        @Override
        public long timeInStateNs() {
            return nowNs - stateEnteredNs;
        }

        @Override
        public Duration turnTimeout() {
            return TURN_TIMEOUT;
        }

        @Override
        public void abort(String reason) {
            abortReason = reason;
            close();
        }

        @Override
        public long sliceEndNs() {
            return stateEnteredNs;
        }

        @Override
        public long residentBytes() {
            return 0;
        }

        @Override
        public boolean hasExitedByItself() {
            return hasExited;
        }

        @Override
        public ForkOutcome outcome() {
            Map<Note, String> notes = switch (fate) {
                case CORRUPTS, IS_DISTORTED -> Map.of(Notes.SLICE_DISTORTION, "true");
                case REFUSES_SLICES -> Map.of(Notes.UNSLICED, "refused");
                default -> Map.of();
            };
            List<ForkFinding> findings =
                    fate == Fate.CORRUPTS ? List.of(ForkFinding.deliveryFault("corrupt")) : List.of();
            return fate == Fate.SUCCEEDS && hasExited
                    ? FakeForks.this.outcome(result(row, factor.applyAsDouble(row)), "", notes, findings, startNs)
                    : FakeForks.this.outcome(
                            null, abortReason.isEmpty() ? fate.name() : abortReason, notes, findings, startNs);
        }

        @Override
        public void close() {
            liveCount -= isEnded ? 0 : 1;
            isEnded = true;
        }
    }
}
