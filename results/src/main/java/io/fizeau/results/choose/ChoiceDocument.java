package io.fizeau.results.choose;

import io.fizeau.results.choose.Choice.Candidate;
import io.fizeau.results.choose.Choice.Evidence;
import io.fizeau.results.document.Document;
import io.fizeau.results.document.Document.Fact;
import io.fizeau.results.document.Document.Footnotes;
import io.fizeau.results.document.Figures;
import io.fizeau.results.document.Grid;
import io.fizeau.results.document.Grid.Column;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a person reads of a choice. Stateless. */
final class ChoiceDocument {
    private static final int MOST_NAMES = 6;
    /** What is longer stands below the table. */
    private static final int LONGEST_REASON = 40;

    private ChoiceDocument() {}

    static Document of(final Choice choice) {
        final Grid grid = new Grid(
                Column.left("transport"),
                Column.left("waits"),
                Column.left("verdict"),
                Column.left("limit"),
                Column.right("measured"),
                Column.leftJoined("range"),
                Column.right("forks"),
                Column.right("room"),
                Column.right("at rate"),
                Column.right("room"),
                Column.left("run, or why not"));
        final Footnotes notes = new Footnotes();
        choice.candidates().forEach(candidate -> grid.add(line(choice.needs(), candidate, notes)));
        final List<Fact> remarks =
                new ArrayList<>(Fact.of("next", List.of(choice.nextRun())).toList());
        remarks.add(new Fact(
                "legend",
                "next: the command that tells the rest. room: what is left of the limit in the worst fork; of the rate,"
                        + " how much more was taken with the limits kept. On this kind of machine only."
                        + " Limits apply to raw latencies."));
        return new Document(
                Document.WIDE,
                "Which transports meet these needs",
                facts(choice),
                List.of(new Document.Table(grid)),
                notes.lines(),
                remarks);
    }

    private static List<Fact> facts(final Choice choice) {
        final List<Fact> facts = new ArrayList<>(List.of(
                new Fact("needs", choice.needs().text()),
                new Fact("measured", choice.machine() + "; " + runs(choice.used()))));
        if (!choice.needs().data().isEmpty()) {
            facts.add(new Fact("compress", compression(choice)));
        }
        return facts;
    }

    /** Whether it pays, and what. */
    private static String compression(final Choice choice) {
        final String data = choice.needs().data();
        final double mbit = choice.needs().bandwidthMbit();
        if (choice.compressed().isEmpty()) {
            return "unknown for data " + data + ": ./fizeau run --suites compression -- -p data=" + data;
        }
        final List<Compressed> paying = choice.compressed().stream()
                .filter(layers -> layers.gain(mbit) > 1)
                .sorted(Comparator.comparingDouble((Compressed layers) -> -layers.gain(mbit)))
                .toList();
        if (paying.isEmpty()) {
            final Compressed best =
                    Collections.max(choice.compressed(), Comparator.comparingDouble(Compressed::breakEvenMbit));
            return "no: the link is faster than every compressor. " + best.spec() + " pays below "
                    + Figures.significant(best.breakEvenMbit()) + " Mbit/s.";
        }
        return "yes: "
                + paying.stream()
                        .map(layers ->
                                layers.spec() + " carries " + Figures.significant(layers.gain(mbit)) + " times as much")
                        .collect(Collectors.joining(", "));
    }

    private static String runs(final List<String> used) {
        final List<String> last = used.subList(Math.max(0, used.size() - MOST_NAMES), used.size());
        return Figures.counted(used.size(), "run") + ": "
                + (last.size() < used.size() ? "..., " : "")
                + String.join(", ", last);
    }

    private static List<String> line(final Requirements needs, final Candidate candidate, final Footnotes notes) {
        final String run = candidate.evidence().map(Evidence::run).orElse("");
        final int colon = candidate.why().indexOf(": ");
        final boolean isLong = candidate.why().length() > LONGEST_REASON && colon > 0;
        final String said = candidate.why().isEmpty()
                ? run
                : !isLong
                        ? candidate.why()
                        : candidate.why().substring(0, colon)
                                + notes.marks(Stream.of((run.isEmpty() ? "" : run + ": ") + candidate.why()));
        final String marks = notes.marks(candidate.notes().stream());
        final Evidence evidence = candidate.evidence().orElse(null);
        final LimitReading reading =
                candidate.evidence().flatMap(Evidence::tightest).orElse(null);
        return List.of(
                candidate.title(),
                candidate.regime(),
                candidate.verdict().text(),
                reading == null
                        ? ""
                        : reading.limit().point() + " "
                                + Figures.duration(reading.limit().limitNs()),
                reading == null ? "" : value(reading),
                reading == null || reading.isBound() || isBounded(reading)
                        ? ""
                        : Figures.durationRange(reading.value()),
                evidence == null ? "" : Integer.toString(evidence.forks()),
                reading == null ? "" : percent(reading.headroom()),
                evidence == null || needs.ratePerSecond().isEmpty()
                        ? ""
                        : Figures.count(evidence.ratePerSecond()) + "/s",
                percent(candidate.rateHeadroom()),
                said + marks);
    }

    /** Where some fork does not tell the percentile, a later one that is no less stands for it. */
    private static String value(final LimitReading reading) {
        if (reading.isBound()) {
            return "lost";
        }
        return isBounded(reading)
                ? "<= " + Figures.duration(reading.worstNs())
                : Figures.duration(reading.value().median());
    }

    private static boolean isBounded(final LimitReading reading) {
        return reading.value().count() < reading.within() + reading.beyond() + reading.unknown();
    }

    private static String percent(final double share) {
        return Double.isFinite(share) ? String.format(Locale.ROOT, "%.0f %%", share * 100) : "";
    }
}
