package io.fizeau.bench.coordinator.sweep;

import io.fizeau.bench.coordinator.plan.JmhArguments;
import io.fizeau.bench.coordinator.plan.Profile;
import io.fizeau.bench.coordinator.plan.Row;
import io.fizeau.bench.coordinator.progress.SweepProgress;
import io.fizeau.bench.coordinator.runfolder.Manifest;
import io.fizeau.bench.coordinator.runfolder.RunFolder;
import io.fizeau.bench.coordinator.runner.ForkLaunch;
import io.fizeau.bench.coordinator.runner.ForkRunner;
import io.fizeau.bench.coordinator.runner.Interruption;
import io.fizeau.bench.coordinator.runner.Rounds.RunOutcome;
import io.fizeau.bench.coordinator.runner.RunFacts;
import io.fizeau.bench.coordinator.runner.RunLink;
import io.fizeau.bench.coordinator.runner.RunRecord;
import io.fizeau.bench.coordinator.runner.RunRecord.ForkOutcome;
import io.fizeau.bench.coordinator.sweep.RateSearch.Bracket;
import io.fizeau.bench.coordinator.sweep.RateSearch.Outcome;
import io.fizeau.bench.coordinator.sweep.SustainedRate.Judgement;
import io.fizeau.bench.coordinator.sweep.SustainedRate.ProbeFigures;
import io.fizeau.bench.coordinator.sweep.SweepPlan.Measures;
import io.fizeau.bench.coordinator.sweep.SweepPlan.SloLimit;
import io.fizeau.bench.fork.load.Arrivals;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.transport.Guarantee;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalDouble;
import org.openjdk.jmh.results.RunResult;

/**
 * Runs a sweep, step by step. In each step every transport whose search is not over has one probe, a fork of its own, in an order that
 * follows from the seed: so a slow minute of the machine does not fall on one transport. What was measured is on disk before the next
 * fork starts. Used by one thread.
 */
public final class Sweep {
    /** The note of a fork that says whether its rate held. */
    private static final String VERDICT = "sweep";

    private final SweepPlan plan;
    private final RunFacts facts;
    private final RunLink link;
    private final Map<String, ForkLaunch> launches;
    private final SweepProgress progress;
    private final Interruption interruption;
    private final Map<Row, Track> tracks = new LinkedHashMap<>();
    private long spentNs; // by probe
    private int probes; // by probe

    /**
     * Creates a sweep.
     *
     * @param plan what to do.
     * @param facts what the manifest says beside the forks.
     * @param link what the forks send through.
     * @param launches maps the name of each variant to the way its forks start.
     * @param progress is told how far it is.
     * @param interruption says when to stop early.
     */
    public Sweep(
            final SweepPlan plan,
            final RunFacts facts,
            final RunLink link,
            final Map<String, ForkLaunch> launches,
            final SweepProgress progress,
            final Interruption interruption) {
        this.link = link;
        this.launches = launches;
        this.plan = plan;
        this.facts = facts;
        this.progress = progress;
        this.interruption = interruption;
        plan.rows().rows().forEach(row -> tracks.put(row, new Track(row, plan, criterion(row))));
    }

    /**
     * Runs it to its end, or until it is interrupted.
     *
     * @param folder where everything is kept; the manifest in it is true at any time.
     * @return how it went; a transport of which no rate held counts as failed.
     */
    public RunOutcome run(final RunFolder folder) {
        final RunRecord record = new RunRecord(folder, plan.rows(), facts);
        record.onSweep(found());
        int step = 0;
        for (List<Row> open = open(); !open.isEmpty() && !isStopped(record); open = open()) {
            final List<Row> order = plan.rows().with(open, 1).order(step).stream()
                    .flatMap(List::stream)
                    .toList();
            for (int place = 0; place < order.size() && !isStopped(record); place++) {
                probe(folder, record, order.get(place), step, place);
            }
            if (!isStopped(record)) {
                record.onRoundEnd();
            }
            step++;
        }
        final boolean isComplete = !isStopped(record);
        if (isComplete) {
            progress.onStep("probing the machine again");
            facts.probes().runAfter();
        }
        record.onSweep(found());
        record.finish(
                isComplete, isComplete ? "" : RunRecord.stopped(record.forkCount() + " forks", record.unwritable()));
        final long withoutRate = tracks.values().stream()
                .filter(track -> track.edge().heldPerSecond() == 0)
                .count();
        return new RunOutcome(!isStopped(record), record.unwritable(), withoutRate);
    }

    private boolean isStopped(final RunRecord record) {
        return interruption.isRequested() || !record.unwritable().isEmpty();
    }

    private List<Row> open() {
        return tracks.entrySet().stream()
                .filter(entry -> entry.getValue().nextRate().isPresent())
                .map(Map.Entry::getKey)
                .toList();
    }

    private void probe(
            final RunFolder folder, final RunRecord record, final Row base, final int step, final int place) {
        final Track track = Objects.requireNonNull(tracks.get(base));
        final double rate = track.nextRate().orElseThrow();
        final Duration time = track.timeAt(rate);
        final Row row = track.rowAt(rate);
        progress.onLeft(left());
        progress.onFork(record.forkCount(), step, row);
        final long startNs = System.nanoTime();
        final ForkOutcome outcome;
        try (ForkRunner runner = new ForkRunner(
                Profile.QUICK, arguments(time), folder, link, Objects.requireNonNull(launches.get(row.variant())))) {
            outcome = runner.run(row, record.forkCount(), step);
        }
        spentNs += System.nanoTime() - startNs;
        probes++;
        if (interruption.isRequested() && !outcome.isOk()) {
            record.add(row, step, place, outcome.interrupted());
            return;
        }
        final Judgement judgement = judge(track, outcome, rate, time);
        final boolean isLengthened = judgement.outcome() == Outcome.UNCLEAR && track.isWorthLonger(rate, time);
        if (!isLengthened) {
            track.onOutcome(rate, judgement);
        }
        final String verdict = isLengthened ? "lengthened" : judgement.outcome().label();
        record.onSweep(found());
        record.add(
                row,
                step,
                place,
                outcome.withNotes(Map.of(
                        VERDICT,
                        verdict,
                        VERDICT + "Why",
                        judgement.why(),
                        VERDICT + "RateKept",
                        Boolean.toString(judgement.isRateKept()))));
        progress.onVerdict(said(outcome, judgement, isLengthened ? track.timeAt(rate) : Duration.ZERO));
    }

    private static Judgement judge(
            final Track track, final ForkOutcome outcome, final double rate, final Duration time) {
        final RunResult result = outcome.result();
        if (result == null) {
            return new Judgement(Outcome.FAILS, "the fork failed: " + outcome.reason(), false);
        }
        try {
            return track.judge(ProbeFigures.of(result), rate, time);
        } catch (final TransportException e) {
            return new Judgement(Outcome.FAILS, String.valueOf(e.getMessage()), false);
        }
    }

    private static String said(final ForkOutcome outcome, final Judgement judgement, final Duration longer) {
        final StringBuilder text = new StringBuilder(judgement.outcome().label());
        if (!judgement.why().isEmpty()) {
            text.append(": ").append(judgement.why());
        }
        if (!longer.isZero()) {
            text.append("; again for ").append(longer.toMillis() / 1_000.0).append(" s");
        }
        final RunResult result = outcome.result();
        if (result != null && judgement.outcome() == Outcome.HOLDS) {
            final ProbeFigures figures = ProbeFigures.of(result);
            text.append(", p50 ").append(Measures.duration(figures.response().percentileNs(50)));
            if (figures.response().isSupported(99)) {
                text.append(", p99 ")
                        .append(Measures.duration(figures.response().percentileNs(99)));
            }
        }
        return text.toString();
    }

    private JmhArguments arguments(final Duration time) {
        final List<String> arguments = new ArrayList<>(plan.jmhArguments());
        arguments.addAll(List.of("-i", "1", "-r", time.toMillis() + "ms"));
        return JmhArguments.parse(arguments);
    }

    private Duration left() {
        final int toCome = tracks.values().stream().mapToInt(Track::probesLeft).sum();
        final long plannedNs = SweepPlan.probeCost(plan.probeTime()).toNanos();
        return Duration.ofNanos((spentNs + plannedNs) / (probes + 1) * toCome);
    }

    private Manifest.Sweep found() {
        return new Manifest.Sweep(
                plan.limits().stream().map(SloLimit::text).toList(),
                plan.fromPerSecond(),
                plan.precision(),
                plan.repeats(),
                tracks.values().stream().map(Track::edge).toList());
    }

    private SustainedRate criterion(final Row row) {
        final ConfiguredTransport transport = plan.rows().transports().stream()
                .filter(each -> each.spec().text().equals(row.transport()))
                .findFirst()
                .orElseThrow();
        return new SustainedRate(
                plan.limits(),
                transport.guarantees().has(Guarantee.RELIABLE),
                transport.guarantees().has(Guarantee.ORDERED));
    }

    /** One transport on its way up: its search, and how long its probes have to be. Used by one thread. */
    private static final class Track {
        private static final String RATE = "rate";

        /** Beyond a percentile there should be ten messages; a tenth more, for a Poisson process may bring fewer than its mean. */
        private static final double MESSAGES_BEYOND = 11;

        /** The generator's lateness is judged at p99, whatever limits there are. */
        private static final double LEAST_PERCENT = 99;

        private static final int STRETCH = 4;
        private static final double NS_PER_SECOND = 1e9;

        private final Row base;
        private final SweepPlan plan;
        private final SustainedRate criterion;
        private final RateSearch search;
        private final Map<Double, Duration> stretched = new HashMap<>();
        private final Map<Double, Judgement> whyFailed = new HashMap<>();

        Track(final Row base, final SweepPlan plan, final SustainedRate criterion) {
            this.base = base;
            this.plan = plan;
            this.criterion = criterion;
            this.search = plan.newSearch();
        }

        /** The rate to offer next; empty if the search is over. */
        OptionalDouble nextRate() {
            return search.next();
        }

        int probesLeft() {
            return search.probesLeft();
        }

        Row rowAt(final double ratePerSecond) {
            final Map<String, String> params = new LinkedHashMap<>(base.params());
            params.put(RATE, Measures.plain(ratePerSecond));
            return new Row(
                    base.benchmark(),
                    params,
                    params.getOrDefault("messageBytes", "") + " B at " + Measures.plain(ratePerSecond) + "/s"
                            + (params.containsKey("impair") ? ' ' + params.get("impair") : ""),
                    1);
        }

        /** How long a probe has to be for its percentiles to have enough messages beyond them. */
        Duration timeAt(final double ratePerSecond) {
            final Duration known = stretched.get(ratePerSecond);
            if (known != null) {
                return known;
            }
            final double needed = messagesNeeded() / ratePerSecond;
            // Where not even the longest probe would do, a longer one only costs more; the maximum or a lower
            // percentile
            // may still decide.
            return needed > SweepPlan.LONGEST_PROBE.toSeconds()
                            || needed * NS_PER_SECOND <= plan.probeTime().toNanos()
                    ? plan.probeTime()
                    : Duration.ofMillis((long) Math.ceil(needed * 1_000));
        }

        Judgement judge(final ProbeFigures figures, final double ratePerSecond, final Duration time) {
            return criterion.judge(
                    figures, Arrivals.parse(plan.arrivals(), ratePerSecond, 0), time.toNanos() / NS_PER_SECOND);
        }

        /** Whether a probe that could not tell is worth a longer one; it is then not counted, and the next one will be longer. */
        boolean isWorthLonger(final double ratePerSecond, final Duration time) {
            final boolean isWorth = time.compareTo(SweepPlan.LONGEST_PROBE) < 0
                    && messagesNeeded() <= ratePerSecond * SweepPlan.LONGEST_PROBE.toSeconds();
            if (isWorth) {
                final Duration longer = time.multipliedBy(STRETCH);
                stretched.put(
                        ratePerSecond,
                        longer.compareTo(SweepPlan.LONGEST_PROBE) > 0 ? SweepPlan.LONGEST_PROBE : longer);
            }
            return isWorth;
        }

        void onOutcome(final double ratePerSecond, final Judgement judgement) {
            search.onOutcome(ratePerSecond, judgement.outcome());
            if (judgement.outcome() == Outcome.FAILS) {
                whyFailed.put(ratePerSecond, judgement);
            }
        }

        /** What is known so far, as the manifest says it. */
        Manifest.Edge edge() {
            final Bracket bracket = search.bracket();
            final Map<String, String> params = new LinkedHashMap<>(base.params());
            params.remove(RATE);
            final double failed = bracket.failedPerSecond();
            final Judgement failure = whyFailed.get(failed);
            return new Manifest.Edge(
                    params,
                    bracket.heldPerSecond(),
                    Double.isNaN(failed) ? null : (Double) failed,
                    bracket.state().name(),
                    failure == null ? "" : failure.why(),
                    failure != null && failure.isGeneratorLimited());
        }

        private double messagesNeeded() {
            double percent = LEAST_PERCENT;
            for (final SloLimit limit : plan.limits()) {
                percent = limit.isMax() ? percent : Math.max(percent, limit.percent());
            }
            return MESSAGES_BEYOND * 100 / (100 - percent);
        }
    }
}
