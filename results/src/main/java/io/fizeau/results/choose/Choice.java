package io.fizeau.results.choose;

import io.fizeau.results.document.Answer;
import io.fizeau.results.document.Document;
import io.fizeau.results.document.Document.Fact;
import io.fizeau.results.document.Document.Footnotes;
import io.fizeau.results.document.Fields;
import io.fizeau.results.document.Figures;
import io.fizeau.results.document.Grid;
import io.fizeau.results.document.Grid.Column;
import io.fizeau.results.metric.Basis;
import io.fizeau.results.run.Network;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The ranked candidates for a set of requirements. Immutable. */
public final class Choice implements Answer {
    private static final String CSV_HEADER =
            "transport,variant,qualifiers,wait_strategy,verdict,reason,detail,warnings,"
                    + "run,benchmark,message_bytes,rate,impair,forks,max_rate_per_s,metric,limit_ns,value_ns,min_ns,max_ns,"
                    + "worst_ns,forks_within,forks_beyond,margin,basis";

    private static final int MAX_RUN_NAMES = 6;
    /** A longer detail becomes a footnote. */
    private static final int MAX_CELL_LENGTH = 24;

    private final Requirements needs;
    private final Network network;
    private final List<String> runs;
    private final List<Candidate> candidates;
    private final List<Compression> compressions;

    Choice(
            final Requirements needs,
            final Network network,
            final List<String> runs,
            final List<Candidate> candidates,
            final List<Compression> compressions) {
        this.needs = needs;
        this.network = network;
        this.runs = List.copyOf(runs);
        this.candidates = List.copyOf(candidates);
        this.compressions = List.copyOf(compressions);
    }

    /** Returns whether no transport was measured in the selected network. */
    public boolean isEmpty() {
        return candidates.isEmpty();
    }

    /** Returns whether at least one candidate meets the requirements. */
    public boolean isMet() {
        return candidates.stream().anyMatch(candidate -> candidate.verdict() == Assessment.Verdict.MEETS);
    }

    List<Candidate> candidates() {
        return candidates;
    }

    List<String> nextRuns() {
        return new NextRun(needs, network).commands(candidates);
    }

    @Override
    public Document document(final boolean isShort) {
        final Grid grid = new Grid(
                Column.left("transport"),
                Column.left("wait"),
                Column.left("verdict"),
                Column.left("metric"),
                Column.right("value"),
                Column.right("worst"),
                Column.right("margin"),
                Column.right("max rate"),
                Column.left("measured at"),
                Column.left("run or reason"));
        final Footnotes notes = new Footnotes();
        final List<Candidate> listed = candidates.stream()
                .filter(candidate -> !isUnmeasured(candidate))
                .toList();
        listed.forEach(candidate -> grid.add(cells(candidate, notes)));
        final List<Fact> facts = new ArrayList<>(List.of(
                new Fact("needs", needs.text()),
                new Fact("network", network.toString()),
                new Fact(
                        "runs",
                        String.join(", ", runs.subList(0, Math.min(runs.size(), MAX_RUN_NAMES)))
                                + (runs.size() > MAX_RUN_NAMES
                                        ? " and " + (runs.size() - MAX_RUN_NAMES) + " more"
                                        : ""))));
        if (!needs.data().isEmpty()) {
            facts.add(new Fact("compress", compressionAdvice()));
        }
        final List<Fact> footer =
                new ArrayList<>(Fact.of("UNKNOWN", List.of(unmeasured())).toList());
        Fact.of("next", nextRuns()).forEach(footer::add);
        footer.add(new Fact(
                "legend",
                "metric: the tightest limit. value: geometric mean over forks. worst: the highest fork; an uncertain percentile"
                        + " counts as the next higher certain one, or as the max. margin: 1 - worst/limit. max rate: the highest"
                        + " measured rate that met all limits. Limits apply to raw latency."));
        return new Document(
                Document.WIDE,
                "Transports ranked by your requirements",
                facts,
                listed.isEmpty() ? List.of() : List.of(new Document.Table(grid)),
                notes.lines(),
                footer);
    }

    private static boolean isUnmeasured(final Candidate candidate) {
        return candidate.assessment().reason() == Assessment.Reason.NOT_MEASURED;
    }

    private String unmeasured() {
        final String names = candidates.stream()
                .filter(Choice::isUnmeasured)
                .collect(Collectors.groupingBy(
                        candidate -> candidate.assessment().detail(),
                        TreeMap::new,
                        Collectors.mapping(Candidate::name, Collectors.joining(", "))))
                .entrySet()
                .stream()
                .map(group -> group.getValue() + (group.getKey().isEmpty() ? "" : " (" + group.getKey() + ')'))
                .collect(Collectors.joining("; "));
        return names.isEmpty() ? "" : "not measured: " + names;
    }

    private static List<String> cells(final Candidate candidate, final Footnotes notes) {
        final Optional<Evidence> evidence = candidate.evidence();
        final Optional<LimitCheck> check = evidence.flatMap(Evidence::tightest);
        final Assessment assessment = candidate.assessment();
        final boolean isLong = assessment.detail().length() > MAX_CELL_LENGTH;
        final String reason = candidate.verdict() == Assessment.Verdict.MEETS
                ? evidence.map(Evidence::run).orElse("")
                : Document.joined(": ", assessment.reason().label(), isLong ? "" : assessment.detail());
        return List.of(
                candidate.name(),
                candidate.subject().transport().regime(),
                candidate.verdict().name(),
                check.map(found -> found.limit().metric().id()).orElse(""),
                check.map(found -> found.value().text()).orElse(""),
                check.map(LimitCheck::worstNs)
                        .filter(Double::isFinite)
                        .map(Figures::duration)
                        .orElse(""),
                Double.isFinite(candidate.margin())
                        ? String.format(Locale.ROOT, "%.0f %%", 100 * candidate.margin())
                        : "",
                Double.isNaN(candidate.maxRatePerSecond()) ? "" : Figures.count(candidate.maxRatePerSecond()) + "/s",
                evidence.map(Evidence::scenario).orElse(""),
                reason
                        + notes.marks(Stream.concat(
                                isLong ? Stream.of(assessment.detail()) : Stream.empty(),
                                evidence.stream().flatMap(row -> row.warnings().stream()))));
    }

    private String compressionAdvice() {
        final double mbit = needs.bandwidthMbit();
        if (compressions.isEmpty()) {
            return "unknown for data " + needs.data() + ": ./fizeau run --suites compression -- -p data="
                    + needs.data();
        }
        final String gains = compressions.stream()
                .filter(compression -> compression.gain(mbit) > 1)
                .sorted(Comparator.comparingDouble(compression -> -compression.gain(mbit)))
                .map(compression -> compression.spec() + " carries " + Figures.significant(compression.gain(mbit))
                        + " times as much")
                .collect(Collectors.joining(", "));
        final Compression best = Collections.max(compressions, Comparator.comparingDouble(Compression::breakEvenMbit));
        return gains.isEmpty()
                ? "no: the link is faster than every compressor. " + best.spec() + " pays below "
                        + Figures.significant(best.breakEvenMbit()) + " Mbit/s."
                : "yes: " + gains;
    }

    @Override
    public Fields data() {
        return new Fields()
                .with("schema", "fizeau.choice/2")
                .with("needs", needs.fields())
                .with("network", network)
                .with("runs", runs)
                .with(
                        "candidates",
                        candidates.stream()
                                .map(candidate -> fields(candidate).with("limits", limits(candidate)))
                                .toList())
                .with(
                        "compression",
                        compressions.stream()
                                .map(compression -> new Fields()
                                        .with("transport", compression.spec())
                                        .with("ratio", compression.ratio())
                                        .with("breakEvenMbit", compression.breakEvenMbit())
                                        .with("gain", compression.gain(needs.bandwidthMbit())))
                                .toList())
                .with("nextRuns", nextRuns());
    }

    /** Returns a record for each candidate and limit, or one for a candidate without checked limits. */
    @Override
    public Records records() {
        final List<Fields> records = new ArrayList<>();
        for (final Candidate candidate : candidates) {
            final List<Fields> limits = limits(candidate);
            (limits.isEmpty() ? List.of(new Fields()) : limits)
                    .forEach(limit -> records.add(fields(candidate).with(limit).columns()));
        }
        return new Records(CSV_HEADER, records);
    }

    private static Fields fields(final Candidate candidate) {
        final Fields fields = new Fields()
                .with("transport", candidate.subject().transport().spec())
                .with("variant", candidate.subject().variantName())
                .with("qualifiers", candidate.settings())
                .with("waitStrategy", candidate.subject().transport().regime())
                .with("verdict", candidate.verdict())
                .with("reason", candidate.assessment().reason())
                .with("detail", candidate.assessment().detail())
                .with("maxRatePerSecond", candidate.maxRatePerSecond());
        candidate
                .evidence()
                .ifPresent(row -> fields.with("run", row.run())
                        .with("benchmark", row.key().simpleName())
                        .with("messageBytes", row.key().number("messageBytes"))
                        .with("rate", row.key().number("rate"))
                        .with("impair", row.key().param("impair"))
                        .with("forks", row.forks())
                        .with("warnings", row.warnings()));
        return fields;
    }

    private static List<Fields> limits(final Candidate candidate) {
        return candidate.evidence().map(Evidence::checks).orElse(List.of()).stream()
                .map(check -> new Fields()
                        .with("metric", check.limit().metric().id())
                        .with("basis", Basis.RAW.label())
                        .with("limitNs", check.limit().limitNs())
                        .with("valueNs", check.value().value())
                        .with("minNs", check.value().forks().min())
                        .with("maxNs", check.value().forks().max())
                        .with("worstNs", check.worstNs())
                        .with("forksWithin", check.within())
                        .with("forksBeyond", check.beyond())
                        .with("margin", check.margin()))
                .toList();
    }
}
