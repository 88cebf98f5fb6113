package io.fizeau.results.table;

import io.fizeau.results.document.Answer;
import io.fizeau.results.document.Answer.Records;
import io.fizeau.results.document.Document;
import io.fizeau.results.document.Fields;
import io.fizeau.results.metric.Basis;
import io.fizeau.results.metric.ForkMetrics;
import io.fizeau.results.metric.OpenLoopMetrics;
import io.fizeau.results.metric.Percentile;
import io.fizeau.results.metric.WarmUpMetrics;
import io.fizeau.results.run.Manifest;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.TransportEntry;
import io.fizeau.results.stats.Summary;
import io.fizeau.results.validity.Validity;
import io.fizeau.results.validity.ValidityRules;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Latency against load: for each transport of a sweep a line for each rate that was offered, and the highest that holds.
 *
 * @param run what it was made from.
 * @param sweep what was looked for.
 * @param curves one for each transport and size.
 */
public record SweepTable(Run run, Manifest.Sweep sweep, List<Curve> curves) implements Answer {
    private static final String CSV_HEADER = "label,complete,transport,regime,message_bytes,variant,offered_per_s,"
            + "sent_per_s,p50_ns,p99_ns,p999_ns,lateness_p99_ns,held,failed,unclear,holds,why,highest_held_per_s,"
            + "lowest_failed_per_s,state,doubts,valid,reasons,basis";

    private static final String RATE = "rate";

    /**
     * One transport.
     *
     * @param spec its spec string.
     * @param title the transport, the size, the regime and what else differs between curves.
     * @param regime spinning or blocking.
     * @param messageBytes the size, as the parameter says it.
     * @param variant what else differs; empty as a rule.
     * @param edge where its highest sustainable rate lies.
     * @param points by rising rate.
     * @param doubts why it must not be believed, such as a conformance kit that did not pass.
     */
    public record Curve(
            String spec,
            String title,
            String regime,
            String messageBytes,
            String variant,
            Manifest.Edge edge,
            List<Point> points,
            List<String> doubts) {
        /**
         * {@return the highest rate that held in all its forks and may be believed, in messages a second} The highest that the sweep
         * found, or, where that one is invalid, the next below; 0 if there is none.
         */
        public double highestPerSecond() {
            return points.stream()
                    .filter(point -> point.ratePerSecond() <= edge.heldPerSecond())
                    .filter(point ->
                            point.word().equals(Point.HOLDS) && point.validity().isValid())
                    .mapToDouble(Point::ratePerSecond)
                    .max()
                    .orElse(0);
        }
    }

    /**
     * One offered rate. Summaries are over forks; a fork that did not keep the rate has no latency, for its queue grows for as long as
     * one looks.
     *
     * @param ratePerSecond what was offered.
     * @param achievedPerSecond what was sent.
     * @param p50Ns the median response.
     * @param p99Ns the 99th percentile, in the forks in which enough stands behind it.
     * @param p999Ns the same for the 99.9th.
     * @param latenessP99Ns how late the generator was.
     * @param held in how many forks the rate held.
     * @param failed in how many it did not.
     * @param unclear in how many that could not be told.
     * @param whys what failed or could not be told, each once.
     * @param validity whether its forks may be believed, by the rules of a run.
     * @param warmUpWarning present if forks were measured before they had settled.
     */
    public record Point(
            double ratePerSecond,
            Summary achievedPerSecond,
            Summary p50Ns,
            Summary p99Ns,
            Summary p999Ns,
            Summary latenessP99Ns,
            int held,
            int failed,
            int unclear,
            List<String> whys,
            Validity validity,
            Optional<String> warmUpWarning) {
        static final String HOLDS = "holds";
        static final String FAILS = "fails";

        /** {@return one word about the rate: {@code holds}, {@code fails}, {@code disputed} or {@code unclear}} */
        String word() {
            if (held > 0) {
                return failed + unclear == 0 ? HOLDS : failed == 0 ? "unclear" : "disputed";
            }
            return failed > 0 && unclear == 0 ? FAILS : "unclear";
        }
    }

    /** {@return whether a sustainable rate that may be believed was found for each transport, all of which passed the kit} */
    public boolean isValid() {
        return run.manifest().complete()
                && curves.stream().allMatch(curve -> curve.doubts().isEmpty() && curve.highestPerSecond() > 0);
    }

    /**
     * {@return the table of a sweep}
     *
     * @param run a run whose manifest says that it was a sweep.
     */
    public static SweepTable of(final Run run) {
        final Manifest.Sweep sweep = run.manifest().sweep().orElseThrow();
        final Set<String> differing = SuiteLines.differing(
                sweep.edges().stream().map(Manifest.Edge::params).toList(), Set.of());
        return new SweepTable(
                run,
                sweep,
                sweep.edges().stream().map(edge -> curve(run, edge, differing)).toList());
    }

    @Override
    public Document document(final boolean isShort) {
        return new SweepDocument(this).document();
    }

    @Override
    public Fields data() {
        final Map<String, String> headlines = new LinkedHashMap<>();
        document(false).facts().forEach(fact -> headlines.put(fact.name(), fact.text()));
        return new Fields()
                .with("schema", "fizeau.sweep/1")
                .with("run", run.location())
                .with("label", run.manifest().label())
                .with("topology", run.manifest().topology())
                .with("complete", run.manifest().complete())
                .with("incompleteReason", run.manifest().incompleteReason())
                .with("slo", sweep.slo())
                .with("precision", sweep.precision())
                .with("repeats", sweep.repeats())
                .with("headlines", headlines)
                .with(
                        "curves",
                        curves.stream()
                                .map(curve -> data(curve)
                                        .with(
                                                "points",
                                                curve.points().stream()
                                                        .map(SweepTable::data)
                                                        .toList()))
                                .toList());
    }

    private static Fields data(final Curve curve) {
        return new Fields()
                .with("transport", curve.spec())
                .with("regime", curve.regime())
                .with("messageBytes", curve.messageBytes())
                .with("variant", curve.variant())
                .with("highestHeldPerSecond", curve.highestPerSecond())
                .with("heldInTheSweepPerSecond", curve.edge().heldPerSecond())
                .with("lowestFailedPerSecond", curve.edge().failedPerSecond())
                .with("state", curve.edge().state())
                .with("said", SweepDocument.edge(curve))
                .with("doubts", curve.doubts());
    }

    private static Fields data(final Point point) {
        return new Fields()
                .with("offeredPerSecond", point.ratePerSecond())
                .with("sentPerSecond", point.achievedPerSecond())
                .with("basis", Basis.RAW.label())
                .with("p50Ns", point.p50Ns())
                .with("p99Ns", point.p99Ns())
                .with("p999Ns", point.p999Ns())
                .with("latenessP99Ns", point.latenessP99Ns())
                .with("held", point.held())
                .with("failed", point.failed())
                .with("unclear", point.unclear())
                .with("holds", point.word())
                .with("whys", point.whys())
                .with("valid", point.validity().isValid())
                .with("reasons", point.validity().reasons())
                .with("remarks", point.validity().remarks());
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
        return data(curve)
                .with(data(point))
                .columns()
                .with("label", run.manifest().label())
                .with("complete", run.manifest().complete())
                .with("why", point.whys());
    }

    private static Curve curve(final Run run, final Manifest.Edge edge, final Set<String> differing) {
        final String spec = edge.params().getOrDefault("transport", "");
        final String bytes = edge.params().getOrDefault("messageBytes", "");
        final Optional<TransportEntry> transport = run.manifest().transport(spec);
        final String regime = transport.map(TransportEntry::regime).orElse("regime unknown");
        final String variant = SuiteLines.named(differing, edge.params(), " ");
        return new Curve(
                spec,
                Document.joined(", ", spec, bytes + " B", regime, variant),
                regime,
                bytes,
                variant,
                edge,
                run.rows().stream()
                        .filter(row -> OpenLoopMetrics.isOpenLoop(row)
                                && withoutRate(row).equals(edge.params()))
                        .map(row -> point(run, row))
                        .sorted(Comparator.comparingDouble(Point::ratePerSecond))
                        .toList(),
                transport.map(SweepTable::doubts).orElse(List.of("the manifest does not name this transport")));
    }

    private static List<String> doubts(final TransportEntry transport) {
        return transport.kit().passed()
                ? List.of()
                : List.of("INVALID: " + transport.kit().text());
    }

    /**
     * Whether a rate held was decided while the sweep ran, for the next rate followed from it; it stands in the notes of each fork, and is
     * not decided here a second time.
     */
    private static Point point(final Run run, final Row row) {
        final int held = count(row, "holds");
        final int failed = count(row, "fails");
        final int unclear = count(row, "unclear");
        return new Point(
                row.key().number(RATE),
                ForkMetrics.over(row, ForkMetrics::perSecond),
                latency(row, "response", "p50"),
                latency(row, "response", "p99"),
                latency(row, "response", "p99.9"),
                latency(row, "lateness", "p99"),
                held,
                failed,
                unclear,
                row.forks().stream()
                        .map(fork -> fork.note("sweepWhy"))
                        .filter(why -> !why.isEmpty())
                        .distinct()
                        .toList(),
                Validity.of(run, row, ValidityRules.ofSweep(held + unclear == 0)),
                WarmUpMetrics.warning(row.okForks()));
    }

    private static Summary latency(final Row row, final String latency, final String point) {
        return ForkMetrics.over(
                row,
                new Percentile(latency, point)
                        .where(fork -> !fork.note("sweepRateKept").equals("false")));
    }

    private static int count(final Row row, final String verdict) {
        return (int) row.forks().stream()
                .filter(fork -> fork.note("sweep").equals(verdict))
                .count();
    }

    private static Map<String, String> withoutRate(final Row row) {
        final Map<String, String> params = new TreeMap<>(row.key().params());
        params.remove(RATE);
        return params;
    }
}
