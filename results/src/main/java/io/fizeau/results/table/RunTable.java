package io.fizeau.results.table;

import io.fizeau.results.compare.RowNames;
import io.fizeau.results.compare.TransportComparisons.Comparison;
import io.fizeau.results.document.Answer;
import io.fizeau.results.document.Answer.Records;
import io.fizeau.results.document.Csv;
import io.fizeau.results.document.Document;
import io.fizeau.results.document.Fields;
import io.fizeau.results.metric.Basis;
import io.fizeau.results.metric.CorrectedLatency;
import io.fizeau.results.metric.ForkMetrics;
import io.fizeau.results.metric.Percentile;
import io.fizeau.results.run.Manifest;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.TransportEntry;
import io.fizeau.results.stats.PairedRatio;
import io.fizeau.results.stats.Summary;
import io.fizeau.results.suite.Suite;
import io.fizeau.results.suite.Suites;
import io.fizeau.results.validity.Validity;
import io.fizeau.results.validity.Validity.ValidityRule;
import io.fizeau.results.validity.ValidityRules;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The tables of a run.
 *
 * @param lines of all suites with a table, in the order to show.
 * @param others the rows of all other benchmarks.
 * @param leftOut what was not measured, and why.
 */
public record RunTable(Run run, List<SuiteLine> lines, List<OtherLine> others, List<Manifest.LeftOut> leftOut)
        implements Answer {
    private static final String CSV_HEADER = "label,complete,row,transport,regime,message_bytes,params,"
            + "p50_ns,p50_min_ns,p50_max_ns,p99_ns,forks,reference,ratio,ratio_low,ratio_high,pairs,p_value,p_holm,"
            + "p_wilcoxon,detectable,verdict,gathered_per_s,each_per_s,mb_per_s,client_bytes_per_op,"
            + "server_bytes_per_op,valid,reasons,remarks,guarantees,offered_rate,sent_per_s,p999_ns,max_ns,"
            + "lateness_p99_ns,due,missing,link_figures,uncertain,benchmark_full,"
            + "basis,corrected_p99_low_ns,corrected_p99_high_ns,ratio_basis,at_least";

    /** The values of round trips and of the open loop that have a column of their own in CSV. */
    private static final Map<String, String> CSV_NAMES = Map.ofEntries(
            Map.entry("p50Ns", "p50_ns"),
            Map.entry("p99Ns", "p99_ns"),
            Map.entry("p999Ns", "p999_ns"),
            Map.entry("maxNs", "max_ns"),
            Map.entry("latenessP99Ns", "lateness_p99_ns"),
            Map.entry("gatheredPerSecond", "gathered_per_s"),
            Map.entry("eachPerSecond", "each_per_s"),
            Map.entry("megabytesPerSecond", "mb_per_s"),
            Map.entry("clientBytesPerOp", "client_bytes_per_op"),
            Map.entry("serverBytesPerOp", "server_bytes_per_op"),
            Map.entry("achievedPerSecond", "sent_per_s"),
            Map.entry("due", "due"),
            Map.entry("missing", "missing"));

    /**
     * A row of a benchmark without a suite: a baseline, or any benchmark of another project.
     *
     * @param label names the row for a person: the transport, the size, then only what differs between rows.
     * @param forks the number that did not fail.
     * @param timeNs per operation; absent if the benchmark measures something else.
     * @param perSecond operations; absent if the benchmark measures something else.
     */
    public record OtherLine(
            Row row, String label, int forks, Summary timeNs, Summary p99Ns, Summary perSecond, Validity validity) {}

    /** {@return the tables of any run that could be read, however little of it is there} */
    public static RunTable of(final Run run) {
        return of(run, run.suites());
    }

    static RunTable of(final Run run, final List<Suite> suites) {
        final List<ValidityRule> rules = ValidityRules.standard();
        final SuiteLines lines = new SuiteLines(run, suites, rules);
        final List<Row> rows =
                run.rows().stream().filter(row -> lines.suite(row).isEmpty()).toList();
        final RowNames names = new RowNames(rows.stream().map(Row::key).toList());
        final List<OtherLine> others = rows.stream()
                .map(row -> other(run, row, names, rules))
                .sorted(Comparator.comparing(
                                (OtherLine line) -> line.row().key().simpleName())
                        .thenComparingInt(line -> transportOrder(run, line.row().key()))
                        .thenComparingDouble(line -> line.row().key().number(SuiteLines.MESSAGE_BYTES)))
                .toList();
        return new RunTable(run, lines.lines(), others, leftOut(run));
    }

    private static int transportOrder(final Run run, final RowKey key) {
        final List<String> specs =
                run.manifest().transports().stream().map(TransportEntry::spec).toList();
        final int index = specs.indexOf(key.transport());
        return index < 0 ? specs.size() : index;
    }

    private static OtherLine other(final Run run, final Row row, final RowNames names, final List<ValidityRule> rules) {
        final Validity validity = Validity.of(run, row, rules);
        final List<String> remarks = new ArrayList<>(validity.remarks());
        Summary timeNs = ForkMetrics.over(row, ForkMetrics::timeNs);
        final double jmhMedianNs = ForkMetrics.jmhMedianNs(row);
        if (!timeNs.isPresent() && !Double.isNaN(jmhMedianNs)) {
            timeNs = Summary.of(jmhMedianNs);
            remarks.add("the median is JMH's over all forks: the file has no histogram, so that of a fork is unknown");
        }
        return new OtherLine(
                row,
                names.full(row.key()),
                row.okForks().size(),
                timeNs,
                ForkMetrics.over(row, new Percentile(Percentile.CLOSED, "p99")),
                ForkMetrics.over(row, ForkMetrics::perSecond),
                new Validity(validity.reasons(), remarks));
    }

    private static List<Manifest.LeftOut> leftOut(final Run run) {
        final Set<String> known = Stream.concat(
                        run.rows().stream().map(row -> row.key().transport()),
                        run.manifest().leftOut().stream().map(Manifest.LeftOut::spec))
                .collect(Collectors.toSet());
        final Stream<Manifest.LeftOut> unavailable = run.manifest().transports().stream()
                .filter(transport -> !known.contains(transport.spec()))
                .map(transport -> new Manifest.LeftOut(
                        transport.spec(),
                        transport.available()
                                ? "no fork of it was finished"
                                : "cannot run here: " + transport.reason()));
        return Stream.concat(run.manifest().leftOut().stream(), unavailable).toList();
    }

    /** {@return the lines of one table, by their headings} */
    Map<String, List<SuiteLine>> groups(final Predicate<SuiteLine> isMeant) {
        return lines.stream()
                .filter(isMeant)
                .collect(Collectors.groupingBy(SuiteLine::heading, LinkedHashMap::new, Collectors.toList()));
    }

    static boolean isRoundTrip(final SuiteLine line) {
        return SuiteLines.isRoundTrip(line.suite()) && !line.heading().isEmpty();
    }

    /** The harness's own round trip is no competitor. */
    static boolean isFloor(final SuiteLine line) {
        return SuiteLines.isRoundTrip(line.suite()) && line.heading().isEmpty();
    }

    /** {@return the lines of the open loop} */
    public List<SuiteLine> openLoop() {
        return lines.stream().filter(RunTable::isOpenLoop).toList();
    }

    static boolean isOpenLoop(final SuiteLine line) {
        return Suites.OPEN_LOOP.holds(line.key().benchmark());
    }

    /** The transport with which a group is compared; empty if there is none. */
    static String reference(final List<SuiteLine> group) {
        return group.stream()
                .flatMap(line -> line.comparison().stream())
                .map(comparison -> comparison.reference().transport())
                .findFirst()
                .orElse("");
    }

    @Override
    public Document document(final boolean isShort) {
        return isShort ? new FirstScreen(this).document() : new RunDocument(this).document();
    }

    @Override
    public Fields data() {
        final Manifest manifest = run.manifest();
        final RunHeader header = new RunHeader(this);
        final Map<String, String> headlines = new LinkedHashMap<>();
        header.facts().forEach(fact -> headlines.put(fact.name(), fact.text()));
        return new Fields()
                .with("schema", "fizeau.table/1")
                .with("run", run.location())
                .with("label", manifest.label())
                .with("topology", manifest.topology())
                .with("complete", manifest.complete())
                .with("incompleteReason", manifest.incompleteReason())
                .with("basis", Basis.RAW.label())
                .with("title", header.title())
                .with("headlines", headlines)
                .with("floors", data(RunTable::isFloor))
                .with(
                        "groups",
                        groups(RunTable::isRoundTrip).entrySet().stream()
                                .map(group -> new Fields()
                                        .with("title", group.getKey())
                                        .with("regime", group.getValue().get(0).waiting())
                                        .with("reference", reference(group.getValue()))
                                        .with(
                                                "transports",
                                                group.getValue().stream()
                                                        .map(this::data)
                                                        .toList()))
                                .toList())
                .with("openLoop", data(RunTable::isOpenLoop))
                .with("overLink", data(line -> line.suite().plan().isOverLink()))
                .with(
                        "figures",
                        data(line -> !isCommon(line) && !line.suite().plan().isOverLink()))
                .with("others", others.stream().map(RunTable::data).toList())
                .with(
                        "leftOut",
                        leftOut.stream()
                                .map(left ->
                                        new Fields().with("spec", left.spec()).with("reason", left.reason()))
                                .toList())
                .with("problems", run.problems());
    }

    /** Lines of the round trip and of the open loop have fields of their own for each value. */
    private static boolean isCommon(final SuiteLine line) {
        return SuiteLines.isRoundTrip(line.suite()) || isOpenLoop(line);
    }

    private List<Fields> data(final Predicate<SuiteLine> isMeant) {
        return lines.stream().filter(isMeant).map(this::data).toList();
    }

    private Fields data(final SuiteLine line) {
        final Fields fields = new Fields();
        if (isCommon(line)) {
            fields.with("transport", line.transport()).with("messageBytes", line.messageBytes());
            if (isOpenLoop(line)) {
                fields.with("regime", line.waiting())
                        .with("rate", line.key().param("rate"))
                        .with("variant", line.variant())
                        .with("atLeast", line.lowerBounds());
            }
            // Totals over all forks are numbers. Everything else has a median and a range.
            final Set<String> totals = Set.of("due", "missing", "megabytesPerSecond");
            line.values().forEach((name, value) -> fields.with(name, totals.contains(name) ? value.median() : value));
            fields.with("guarantees", guarantees(line));
        } else {
            fields.with("benchmark", line.key().benchmark())
                    .with("regime", line.waiting())
                    .with("params", line.key().params())
                    .with("figures", line.values())
                    .with("theory", line.theory());
        }
        line.correctedP99()
                .ifPresent(value -> fields.with(
                        "correctedP99Ns",
                        new Fields()
                                .with("low", value.lowNs())
                                .with("high", value.highNs())
                                .with("uncertain", value.isUncertain())));
        line.comparison().ifPresent(comparison -> fields.with("comparison", data(comparison)));
        return fields.with("valid", line.reasons().isEmpty())
                .with("reasons", line.reasons())
                .with("remarks", line.remarks());
    }

    private static Fields data(final Comparison comparison) {
        final PairedRatio ratio = comparison.ratio();
        return new Fields()
                .with("reference", comparison.reference().transport())
                .with("basis", comparison.basis().label())
                .with("pairs", ratio.pairs())
                .with("ratio", ratio.ratio())
                .with("low", ratio.low())
                .with("high", ratio.high())
                .with("pValue", ratio.pValue())
                .with("holmP", comparison.holmP())
                .with("wilcoxonP", ratio.wilcoxonP())
                .with("detectableEffect", comparison.detectableEffect())
                .with("verdict", comparison.verdict().name());
    }

    private static Fields data(final OtherLine line) {
        return new Fields()
                .with("benchmark", line.row().key().benchmark())
                .with("params", line.row().key().params())
                .with("mode", line.row().mode())
                .with("forks", line.forks())
                .with("timeNs", line.timeNs())
                .with("p99Ns", line.p99Ns())
                .with("perSecond", line.perSecond())
                .with("valid", line.validity().isValid())
                .with("reasons", line.validity().reasons())
                .with("remarks", line.validity().remarks());
    }

    private List<String> guarantees(final SuiteLine line) {
        return run.manifest()
                .transport(line.transport())
                .map(TransportEntry::guarantees)
                .orElse(List.of());
    }

    @Override
    public Records records() {
        final List<Fields> records = new ArrayList<>();
        lines.forEach(line -> records.add(record(line)));
        for (final OtherLine line : others) {
            records.add(start(line.row().key().simpleName(), line.row().key())
                    .with(latencies(line.timeNs(), line.p99Ns(), line.forks()))
                    .with("gathered_per_s", line.perSecond().median())
                    .with(validity(line.validity().reasons(), line.validity().remarks()))
                    .with("uncertain", uncertain(Map.of("p99_ns", line.p99Ns()))));
        }
        for (final Manifest.LeftOut left : leftOut) {
            records.add(new Fields()
                    .with("label", run.manifest().label())
                    .with("complete", run.manifest().complete())
                    .with("row", "left out")
                    .with("transport", left.spec())
                    .with("valid", "NOT_MEASURED")
                    .with("reasons", left.reason()));
        }
        return new Records(CSV_HEADER, records);
    }

    private Fields start(final String row, final RowKey key) {
        return key.columns()
                .with("label", run.manifest().label())
                .with("complete", run.manifest().complete())
                .with("row", row)
                .with("basis", Basis.RAW.label())
                .with("params", key.paramText());
    }

    private Fields record(final SuiteLine line) {
        final Summary p50Ns = line.value("p50Ns");
        final Summary p99Ns = line.value("p99Ns");
        final int forks =
                line.values().values().stream().mapToInt(Summary::count).max().orElse(0);
        final Fields fields = start(line.key().simpleName(), line.key())
                .with("regime", isFloor(line) ? "" : line.waiting())
                .with(latencies(p50Ns, p99Ns, SuiteLines.isRoundTrip(line.suite()) ? p50Ns.count() : forks))
                .with(validity(line.reasons(), line.remarks()));
        line.comparison().ifPresent(comparison -> fields.with(record(line, comparison)));
        if (SuiteLines.isRoundTrip(line.suite())) {
            fields.with("row", isFloor(line) ? "floor" : "transport")
                    .with("params", "")
                    .with("guarantees", String.join(" ", guarantees(line)));
        } else if (isOpenLoop(line)) {
            fields.with("row", "open loop")
                    .with("params", line.variant())
                    .with("offered_rate", line.key().param("rate"));
        }
        final Map<String, String> names = isCommon(line) ? CSV_NAMES : Map.of();
        final List<String> figures = new ArrayList<>();
        final Map<String, Summary> medians = new TreeMap<>();
        line.values().forEach((name, value) -> {
            if (names.containsKey(name)) {
                fields.with(names.get(name), value.median());
            } else if (value.isPresent()) {
                figures.add(name + '=' + Csv.number(value.median()));
            }
            medians.put(names.getOrDefault(name, name), value);
        });
        line.correctedP99()
                .ifPresent(value -> fields.with("corrected_p99_low_ns", value.lowNs())
                        .with("corrected_p99_high_ns", value.highNs()));
        final String uncertainCorrected =
                line.correctedP99().filter(CorrectedLatency::isUncertain).isPresent()
                        ? "corrected_p99_low_ns corrected_p99_high_ns"
                        : "";
        return fields.with("link_figures", String.join(";", figures))
                .with(
                        "at_least",
                        line.lowerBounds().stream()
                                .map(name -> names.getOrDefault(name, name))
                                .sorted()
                                .collect(Collectors.joining(" ")))
                .with("uncertain", Document.joined(" ", uncertain(medians), uncertainCorrected));
    }

    private static Fields record(final SuiteLine line, final Comparison comparison) {
        final PairedRatio ratio = comparison.ratio();
        final Fields fields = new Fields()
                .with("reference", comparison.reference().transport())
                .with("ratio", ratio.ratio())
                .with("ratio_basis", comparison.basis().label())
                .with("ratio_low", ratio.low())
                .with("ratio_high", ratio.high())
                .with("pairs", ratio.pairs());
        // Beside itself without security, a transport gets no verdict.
        return line.suite().reference() == Suite.Reference.BARE
                ? fields
                : fields.with("p_value", ratio.pValue())
                        .with("p_holm", comparison.holmP())
                        .with("p_wilcoxon", ratio.wilcoxonP())
                        .with("detectable", comparison.detectableEffect())
                        .with("verdict", comparison.verdict().name());
    }

    private static Fields latencies(final Summary p50Ns, final Summary p99Ns, final int forks) {
        return new Fields()
                .with("p50_ns", p50Ns.median())
                .with("p50_min_ns", p50Ns.min())
                .with("p50_max_ns", p50Ns.max())
                .with("p99_ns", p99Ns.median())
                .with("forks", forks);
    }

    private static Fields validity(final List<String> reasons, final List<String> remarks) {
        return new Fields()
                .with("valid", reasons.isEmpty() ? "VALID" : "INVALID")
                .with("reasons", reasons)
                .with("remarks", remarks);
    }

    /** The names of uncertain medians. */
    private static String uncertain(final Map<String, Summary> medians) {
        return new TreeMap<>(medians)
                .entrySet().stream()
                        .filter(median ->
                                Objects.requireNonNull(median.getValue()).isMedianUncertain())
                        .map(Map.Entry::getKey)
                        .collect(Collectors.joining(" "));
    }
}
