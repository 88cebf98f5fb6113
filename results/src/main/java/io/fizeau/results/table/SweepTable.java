package io.fizeau.results.table;

import io.fizeau.results.compare.RowNames;
import io.fizeau.results.document.Answer;
import io.fizeau.results.document.Answer.Records;
import io.fizeau.results.document.Document;
import io.fizeau.results.document.Fields;
import io.fizeau.results.metric.Basis;
import io.fizeau.results.metric.ForkMetrics;
import io.fizeau.results.metric.Percentile;
import io.fizeau.results.run.Manifest;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.TransportEntry;
import io.fizeau.results.run.Variant;
import io.fizeau.results.stats.Summary;
import io.fizeau.results.validity.FindingKind;
import io.fizeau.results.validity.Validity;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The result of a sweep: latency against offered load, and the highest sustainable rate.
 *
 * @param curves one for each variant, transport and scenario.
 */
public record SweepTable(Run run, Manifest.Sweep sweep, List<Curve> curves) implements Answer {
    private static final String CSV_HEADER =
            "label,complete,variant,transport,wait_strategy,message_bytes,impair,params,"
                    + "offered_per_s,sent_per_s,p50_ns,p99_ns,p999_ns,schedule_lag_p99_ns,held,failed,unclear,holds,why,"
                    + "highest_held_per_s,lowest_failed_per_s,state,parts,parts_disagree,valid,findings,reasons,warnings,basis";

    private static final String RATE = "rate";
    private static final Set<String> ALWAYS_NAMED = Set.of(Variant.PARAMETER, "transport", "messageBytes", "impair");

    /**
     * The probes of one transport in one variant and scenario.
     *
     * @param key the parameters without the rate. Its benchmark is empty.
     * @param scenario the message size, the impairment and the other parameters that differ between curves.
     * @param edges the result of the search in each part of the run; at least one.
     * @param points in ascending order of rate, with the forks of all parts.
     * @param setup the findings about the transport and the JVMs, which apply to all rates.
     */
    public record Curve(
            RowKey key,
            String scenario,
            String waitStrategy,
            List<Manifest.Edge> edges,
            List<Point> points,
            Validity setup) {
        /** Returns the transport, after the variant if there is one. */
        public String name() {
            return Document.joined(": ", key.variant(), key.transport());
        }

        /** Returns whether a row is one of the probes. */
        public boolean contains(final Row row) {
            return withoutRate(row).equals(key.params());
        }

        /** Returns the result of the part that sustained the lowest rate. Unfinished parts count only if all are. */
        public Manifest.Edge edge() {
            return edges.stream()
                    .min(Comparator.comparing(Manifest.Edge::isUnfinished)
                            .thenComparingDouble(Manifest.Edge::heldPerSecond))
                    .orElseThrow();
        }

        /** Returns whether one part sustained a rate at or above one that failed in another part. */
        public boolean partsDisagree() {
            return edges.stream()
                    .anyMatch(one -> edges.stream().anyMatch(other -> one.heldPerSecond() >= other.failedPerSecond()));
        }

        /** Returns the highest sustained rate, or the next lower valid one if its probes are invalid; 0 if there is none. */
        public double highestPerSecond() {
            final double held = edge().heldPerSecond();
            if (points.stream()
                    .noneMatch(point ->
                            point.ratePerSecond() == held && !point.validity().isValid())) {
                return held;
            }
            return points.stream()
                    .filter(point -> point.ratePerSecond() < held)
                    .filter(point ->
                            point.outcome() == Outcome.HOLDS && point.validity().isValid())
                    .mapToDouble(Point::ratePerSecond)
                    .max()
                    .orElse(0);
        }
    }

    /** Whether the forks at one rate sustained it. */
    public enum Outcome {
        /** All forks sustained it. */
        HOLDS,
        /** No fork sustained it. */
        FAILS,
        /** Some forks sustained it and others did not. */
        DISPUTED,
        /** Forks had too few samples for a decision. */
        UNCLEAR;

        String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * One offered rate. Summaries are over forks. A fork that did not reach the rate has no latency.
     *
     * @param held the number of forks that sustained the rate.
     * @param failed the number of forks that did not.
     * @param unclear the number of forks without a decision.
     * @param whys the distinct explanations of the failed and unclear forks.
     */
    public record Point(
            double ratePerSecond,
            Summary achievedPerSecond,
            Summary p50Ns,
            Summary p99Ns,
            Summary p999Ns,
            Summary scheduleLagP99Ns,
            int held,
            int failed,
            int unclear,
            List<String> whys,
            Validity validity) {
        /** Returns the combined outcome of the forks. */
        public Outcome outcome() {
            if (held > 0) {
                return failed + unclear == 0 ? Outcome.HOLDS : failed == 0 ? Outcome.UNCLEAR : Outcome.DISPUTED;
            }
            return failed > 0 && unclear == 0 ? Outcome.FAILS : Outcome.UNCLEAR;
        }

        /** Returns the number of forks that count. */
        public int forks() {
            return held + failed + unclear;
        }
    }

    /** Returns whether the sweep is complete and found a valid sustainable rate for each curve. */
    public boolean isValid() {
        return run.manifest().complete()
                && curves.stream().allMatch(curve -> curve.setup().isValid() && curve.highestPerSecond() > 0);
    }

    /** Returns the table of a run; throws {@link java.util.NoSuchElementException} if it is not a sweep. */
    public static SweepTable of(final Run run) {
        final Manifest.Sweep sweep = run.manifest().sweep().orElseThrow();
        final Map<Map<String, String>, List<Manifest.Edge>> edges = sweep.edges().stream()
                .collect(Collectors.groupingBy(Manifest.Edge::params, LinkedHashMap::new, Collectors.toList()));
        final Set<String> differing = RowNames.differing(List.copyOf(edges.keySet()));
        differing.removeAll(ALWAYS_NAMED);
        return new SweepTable(
                run,
                sweep,
                edges.values().stream()
                        .map(ofCurve -> curve(run, ofCurve, differing))
                        .toList());
    }

    @Override
    public Document document(final boolean isShort) {
        return new SweepDocument(this).document();
    }

    @Override
    public Fields data() {
        return new Fields()
                .with("schema", "fizeau.sweep/2")
                .with("run", run.location())
                .with("label", run.manifest().label())
                .with("topology", run.manifest().topology())
                .with("complete", run.manifest().complete())
                .with("incompleteReason", run.manifest().incompleteReason())
                .with("slo", sweep.slo())
                .with("precision", sweep.precision())
                .with("repeats", sweep.repeats())
                .with("curves", curves.stream().map(SweepTable::json).toList());
    }

    private static Fields json(final Curve curve) {
        return fields(curve)
                .with("summary", SweepDocument.highest(curve))
                .with(curve.setup().fields())
                .with(
                        "edges",
                        curve.edges().stream()
                                .map(edge -> new Fields()
                                        .with("part", edge.part())
                                        .with("heldPerSecond", edge.heldPerSecond())
                                        .with("failedPerSecond", edge.failedPerSecond())
                                        .with("state", edge.state())
                                        .with("generatorLimited", edge.isGeneratorLimited()))
                                .toList())
                .with(
                        "points",
                        curve.points().stream()
                                .map(point ->
                                        fields(point).with(point.validity().fields()))
                                .toList());
    }

    private static Fields fields(final Curve curve) {
        return new Fields()
                .with("variant", curve.key().variant())
                .with("transport", curve.key().transport())
                .with("waitStrategy", curve.waitStrategy())
                .with("messageBytes", curve.key().number("messageBytes"))
                .with("impair", curve.key().param("impair"))
                .with("params", curve.key().params())
                .with("highestHeldPerSecond", curve.highestPerSecond())
                .with("lowestFailedPerSecond", curve.edge().failedPerSecond())
                .with("state", curve.edge().state())
                .with("parts", curve.edges().size())
                .with("partsDisagree", curve.partsDisagree());
    }

    private static Fields fields(final Point point) {
        return new Fields()
                .with("offeredPerSecond", point.ratePerSecond())
                .with("sentPerSecond", point.achievedPerSecond())
                .with("basis", Basis.RAW.label())
                .with("p50Ns", point.p50Ns())
                .with("p99Ns", point.p99Ns())
                .with("p999Ns", point.p999Ns())
                .with("scheduleLagP99Ns", point.scheduleLagP99Ns())
                .with("held", point.held())
                .with("failed", point.failed())
                .with("unclear", point.unclear())
                .with("holds", point.outcome().label())
                .with("why", point.whys());
    }

    @Override
    public Records records() {
        return new Records(
                CSV_HEADER,
                curves.stream()
                        .flatMap(curve -> curve.points().stream().map(point -> record(curve, point)))
                        .toList());
    }

    private Fields record(final Curve curve, final Point point) {
        final Validity validity =
                new Validity(Stream.concat(curve.setup().findings().stream(), point.validity().findings().stream())
                        .toList());
        return fields(curve)
                .with(fields(point))
                .columns()
                .with(validity.columns())
                .with("label", run.manifest().label())
                .with("complete", run.manifest().complete());
    }

    private static Curve curve(final Run run, final List<Manifest.Edge> edges, final Set<String> differing) {
        final RowKey key = new RowKey("", edges.get(0).params());
        final List<Row> rows = run.rows().stream()
                .filter(row -> withoutRate(row).equals(key.params()))
                .sorted(Comparator.comparingDouble(row -> row.key().number(RATE)))
                .toList();
        return new Curve(
                key,
                Document.joined(
                        ", ",
                        key.param("messageBytes") + " B",
                        key.param("impair"),
                        differing.stream()
                                .map(name -> name + '=' + key.param(name))
                                .collect(Collectors.joining(" "))),
                run.transport(key).map(TransportEntry::regime).orElse(""),
                edges,
                rows.stream().map(row -> point(run, row)).toList(),
                new Validity(rows.stream()
                        .flatMap(row -> Validity.of(run, row).findings().stream())
                        .filter(finding -> finding.kind().group() == FindingKind.Group.SETUP)
                        .distinct()
                        .toList()));
    }

    /** Uses the decisions that the search made and recorded in the notes of each fork. */
    private static Point point(final Run run, final Row row) {
        final int held = count(row, Outcome.HOLDS);
        final int unclear = count(row, Outcome.UNCLEAR);
        return new Point(
                row.key().number(RATE),
                ForkMetrics.over(row, ForkMetrics::perSecond),
                latency(row, "response", "p50"),
                latency(row, "response", "p99"),
                latency(row, "response", "p99.9"),
                latency(row, "lateness", "p99"),
                held,
                count(row, Outcome.FAILS),
                unclear,
                row.forks().stream()
                        .map(fork -> fork.note("sweepWhy"))
                        .filter(why -> !why.isEmpty())
                        .distinct()
                        .toList(),
                Validity.of(run, row).only(kind -> isRelevant(kind, held + unclear == 0)));
    }

    /** The search reports why a rate failed. Only a contribution of the host, the link or the harness is added then. */
    private static boolean isRelevant(final FindingKind kind, final boolean hasFailed) {
        return switch (kind.group()) {
            case INVARIANT, CPU, NOISE, LINK -> true;
            case SETUP -> false;
            default -> !hasFailed || kind == FindingKind.WARM_UP_UNSETTLED;
        };
    }

    private static Summary latency(final Row row, final String latency, final String point) {
        return ForkMetrics.over(
                row,
                new Percentile(latency, point)
                        .where(fork -> !fork.note("sweepRateKept").equals("false")));
    }

    private static int count(final Row row, final Outcome outcome) {
        return (int) row.forks().stream()
                .filter(fork -> fork.note("sweep").equals(outcome.label()))
                .count();
    }

    private static Map<String, String> withoutRate(final Row row) {
        final Map<String, String> params = new TreeMap<>(row.key().params());
        params.remove(RATE);
        return params;
    }
}
