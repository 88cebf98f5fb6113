package io.fizeau.results.choose;

import io.fizeau.results.document.CommandOutput;
import io.fizeau.results.document.CsvRecords;
import io.fizeau.results.document.Document;
import io.fizeau.results.document.DocumentTable;
import io.fizeau.results.document.Fields;
import io.fizeau.results.document.Footnotes;
import io.fizeau.results.document.Grid;
import io.fizeau.results.document.GridColumn;
import io.fizeau.results.document.LabeledText;
import io.fizeau.results.document.NumberFormats;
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
public final class TransportRanking implements CommandOutput {
    private static final String CSV_HEADER =
            "transport,variant,qualifiers,wait_strategy,verdict,reason,detail,warnings,"
                    + "run,benchmark,message_bytes,rate,impair,forks,max_rate_per_s,metric,limit_ns,value_ns,min_ns,max_ns,"
                    + "worst_ns,forks_within,forks_beyond,margin,basis";

    private static final int MAX_RUN_NAMES = 6;
    /** A longer detail becomes a footnote. */
    private static final int MAX_CELL_LENGTH = 24;

    private final Requirements requirements;
    private final Network network;
    private final List<String> runNames;
    private final List<TransportCandidate> candidates;
    private final List<CompressionEffect> compressions;

    TransportRanking(
            final Requirements requirements,
            final Network network,
            final List<String> runNames,
            final List<TransportCandidate> candidates,
            final List<CompressionEffect> compressions) {
        this.requirements = requirements;
        this.network = network;
        this.runNames = List.copyOf(runNames);
        this.candidates = List.copyOf(candidates);
        this.compressions = List.copyOf(compressions);
    }

    /** Returns whether no transport was measured in the selected network. */
    public boolean isEmpty() {
        return candidates.isEmpty();
    }

    /** Returns whether at least one candidate meets the requirements. */
    public boolean isMet() {
        return candidates.stream().anyMatch(candidate -> candidate.verdict() == AssessmentVerdict.MEETS);
    }

    List<TransportCandidate> candidates() {
        return candidates;
    }

    List<String> nextRunCommands() {
        return new NextRunPlanner(requirements, network).commands(candidates);
    }

    @Override
    public Document document(final boolean isShort) {
        final Grid grid = new Grid(
                GridColumn.left("transport"),
                GridColumn.left("wait"),
                GridColumn.left("verdict"),
                GridColumn.left("metric"),
                GridColumn.right("value"),
                GridColumn.right("worst"),
                GridColumn.right("margin"),
                GridColumn.right("max rate"),
                GridColumn.left("measured at"),
                GridColumn.left("run or reason"));
        final Footnotes footnotes = new Footnotes();
        final List<TransportCandidate> measuredCandidates = candidates.stream()
                .filter(candidate -> !isUnmeasured(candidate))
                .toList();
        measuredCandidates.forEach(candidate -> grid.add(cells(candidate, footnotes)));
        final List<LabeledText> metadata = new ArrayList<>(List.of(
                new LabeledText("needs", requirements.text()),
                new LabeledText("network", network.toString()),
                new LabeledText(
                        "runs",
                        String.join(", ", runNames.subList(0, Math.min(runNames.size(), MAX_RUN_NAMES)))
                                + (runNames.size() > MAX_RUN_NAMES
                                        ? " and " + (runNames.size() - MAX_RUN_NAMES) + " more"
                                        : ""))));
        if (!requirements.dataType().isEmpty()) {
            metadata.add(new LabeledText("compress", compressionAdvice()));
        }
        final List<LabeledText> footer = new ArrayList<>(
                LabeledText.of("UNKNOWN", List.of(unmeasuredSummary())).toList());
        LabeledText.of("next", nextRunCommands()).forEach(footer::add);
        footer.add(new LabeledText(
                "legend",
                "metric: the tightest limit. value: geometric mean over forks. worst: the highest fork; an uncertain percentile"
                        + " counts as the next higher certain one, or as the max. margin: 1 - worst/limit. max rate: the highest"
                        + " measured rate that met all limits. Limits apply to raw latency."));
        return new Document(
                Document.WIDE_WIDTH,
                "Transports ranked by your requirements",
                metadata,
                measuredCandidates.isEmpty() ? List.of() : List.of(new DocumentTable(grid)),
                footnotes.lines(),
                footer);
    }

    private static boolean isUnmeasured(final TransportCandidate candidate) {
        return candidate.assessment().reason() == AssessmentReason.NOT_MEASURED;
    }

    private String unmeasuredSummary() {
        final String names = candidates.stream()
                .filter(TransportRanking::isUnmeasured)
                .collect(Collectors.groupingBy(
                        candidate -> candidate.assessment().detail(),
                        TreeMap::new,
                        Collectors.mapping(TransportCandidate::name, Collectors.joining(", "))))
                .entrySet()
                .stream()
                .map(group -> group.getValue() + (group.getKey().isEmpty() ? "" : " (" + group.getKey() + ')'))
                .collect(Collectors.joining("; "));
        return names.isEmpty() ? "" : "not measured: " + names;
    }

    private static List<String> cells(final TransportCandidate candidate, final Footnotes footnotes) {
        final Optional<RowEvidence> evidence = candidate.evidence();
        final Optional<LimitCheck> check = evidence.flatMap(RowEvidence::tightestCheck);
        final CandidateAssessment assessment = candidate.assessment();
        final boolean isDetailLong = assessment.detail().length() > MAX_CELL_LENGTH;
        final String reason = candidate.verdict() == AssessmentVerdict.MEETS
                ? evidence.map(RowEvidence::runName).orElse("")
                : Document.joinNonEmpty(": ", assessment.reason().label(), isDetailLong ? "" : assessment.detail());
        return List.of(
                candidate.name(),
                candidate.subject().transport().waitStrategy(),
                candidate.verdict().name(),
                check.map(limitCheck -> limitCheck.limit().metric().id()).orElse(""),
                check.map(limitCheck -> limitCheck.value().text()).orElse(""),
                check.map(LimitCheck::worstNs)
                        .filter(Double::isFinite)
                        .map(NumberFormats::duration)
                        .orElse(""),
                Double.isFinite(candidate.margin())
                        ? String.format(Locale.ROOT, "%.0f %%", 100 * candidate.margin())
                        : "",
                Double.isNaN(candidate.maxRatePerSecond())
                        ? ""
                        : NumberFormats.count(candidate.maxRatePerSecond()) + "/s",
                evidence.map(RowEvidence::scenario).orElse(""),
                reason
                        + footnotes.references(Stream.concat(
                                isDetailLong ? Stream.of(assessment.detail()) : Stream.empty(),
                                evidence.stream().flatMap(row -> row.warnings().stream()))));
    }

    private String compressionAdvice() {
        final double mbit = requirements.bandwidthMbit();
        if (compressions.isEmpty()) {
            return "unknown for data " + requirements.dataType() + ": ./fizeau run --suites compression -- -p data="
                    + requirements.dataType();
        }
        final String benefits = compressions.stream()
                .filter(compression -> compression.goodputFactor(mbit) > 1)
                .sorted(Comparator.comparingDouble(compression -> -compression.goodputFactor(mbit)))
                .map(compression -> compression.spec() + " has "
                        + NumberFormats.significant(compression.goodputFactor(mbit)) + " times the goodput")
                .collect(Collectors.joining(", "));
        final CompressionEffect best =
                Collections.max(compressions, Comparator.comparingDouble(CompressionEffect::breakEvenMbit));
        return benefits.isEmpty()
                ? "no: the link is faster than every compressor. " + best.spec() + " is beneficial below "
                        + NumberFormats.significant(best.breakEvenMbit()) + " Mbit/s."
                : "yes: " + benefits;
    }

    @Override
    public Fields data() {
        return new Fields()
                .with("schema", "fizeau.choice/2")
                .with("needs", requirements.fields())
                .with("network", network)
                .with("runs", runNames)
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
                                        .with("gain", compression.goodputFactor(requirements.bandwidthMbit())))
                                .toList())
                .with("nextRuns", nextRunCommands());
    }

    /** Returns a record for each candidate and limit, or one for a candidate without checked limits. */
    @Override
    public CsvRecords records() {
        final List<Fields> records = new ArrayList<>();
        for (final TransportCandidate candidate : candidates) {
            final List<Fields> limits = limits(candidate);
            (limits.isEmpty() ? List.of(new Fields()) : limits)
                    .forEach(limit -> records.add(fields(candidate).with(limit).withCsvNames()));
        }
        return new CsvRecords(CSV_HEADER, records);
    }

    private static Fields fields(final TransportCandidate candidate) {
        final Fields fields = new Fields()
                .with("transport", candidate.subject().transport().spec())
                .with("variant", candidate.subject().variantName())
                .with("qualifiers", candidate.settings())
                .with("waitStrategy", candidate.subject().transport().waitStrategy())
                .with("verdict", candidate.verdict())
                .with("reason", candidate.assessment().reason())
                .with("detail", candidate.assessment().detail())
                .with("maxRatePerSecond", candidate.maxRatePerSecond());
        candidate
                .evidence()
                .ifPresent(row -> fields.with("run", row.runName())
                        .with("benchmark", row.key().simpleName())
                        .with("messageBytes", row.key().number("messageBytes"))
                        .with("rate", row.key().number("rate"))
                        .with("impair", row.key().param("impair"))
                        .with("forks", row.forkCount())
                        .with("warnings", row.warnings()));
        return fields;
    }

    private static List<Fields> limits(final TransportCandidate candidate) {
        return candidate.evidence().map(RowEvidence::checks).orElse(List.of()).stream()
                .map(check -> new Fields()
                        .with("metric", check.limit().metric().id())
                        .with("basis", Basis.RAW.label())
                        .with("limitNs", check.limit().limitNs())
                        .with("valueNs", check.value().value())
                        .with("minNs", check.value().forks().min())
                        .with("maxNs", check.value().forks().max())
                        .with("worstNs", check.worstNs())
                        .with("forksWithin", check.passedForkCount())
                        .with("forksBeyond", check.failedForkCount())
                        .with("margin", check.margin()))
                .toList();
    }
}
