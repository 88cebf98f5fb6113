package io.fizeau.results.aa;

import io.fizeau.results.compare.RunComparison;
import io.fizeau.results.document.Answer;
import io.fizeau.results.document.Answer.Records;
import io.fizeau.results.document.Document;
import io.fizeau.results.document.Fields;
import io.fizeau.results.metric.Measure;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.stats.DetectableEffect;
import io.fizeau.results.stats.PairedRatio;
import io.fizeau.results.stats.Proportion;
import io.fizeau.results.stats.RoundsNeeded;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A machine beside itself.
 *
 * @param comparison what {@code fizeau compare} says of the two sides; here each IMPROVED and REGRESSED is false.
 * @param isSameBuild whether both sides were the same jar, as far as their manifests say.
 * @param rounds in how many both sides were measured.
 * @param rates one for each measure.
 * @param lines one for each measure of each valid row.
 * @param notes what a reader should know.
 */
public record AaReport(
        RunComparison comparison,
        boolean isSameBuild,
        int rounds,
        List<AaRate> rates,
        List<AaLine> lines,
        List<String> notes)
        implements Answer {
    private static final String CSV_HEADER =
            "run_base,run_candidate,benchmark,transport,message_bytes,params,metric,rounds,ratio,ratio_low,ratio_high,p,"
                    + "spread,relabelled"
                    + AaLine.FORKS.stream().map(forks -> ",detects_" + forks).collect(Collectors.joining())
                    + AaLine.FORKS.stream()
                            .map(forks -> ",detects_" + forks + "_at_most")
                            .collect(Collectors.joining()) + ",basis";

    @Override
    public Document document(final boolean isShort) {
        return new AaDocument(this).document(isShort);
    }

    @Override
    public Fields data() {
        return new Fields()
                .with("schema", "fizeau.aa/1")
                .with("base", comparison.names(comparison.base()))
                .with("candidate", comparison.names(comparison.candidate()))
                .with("sameBuild", isSameBuild)
                .with("rounds", rounds)
                .with("rates", rates.stream().map(AaReport::data).toList())
                .with("lines", lines.stream().map(AaReport::data).toList())
                .with("notes", notes)
                .with("problems", comparison.problems());
    }

    private static Fields data(final AaRate rate) {
        return new Fields()
                .with("metric", rate.measure())
                .with("rows", rate.rows())
                .with("paired", data(rate.paired()))
                .with("relabelled", rate.relabelled())
                .with("relabelledLow", rate.relabelledLow())
                .with("relabelledHigh", rate.relabelledHigh())
                .with("separate", data(rate.separate()));
    }

    private static Fields data(final Proportion proportion) {
        return new Fields()
                .with("called", proportion.hits())
                .with("of", proportion.trials())
                .with("share", proportion.share())
                .with("low", proportion.low())
                .with("high", proportion.high());
    }

    private static Fields data(final AaLine line) {
        final Fields detects = new Fields();
        final Fields atMost = new Fields();
        for (final int forks : AaLine.FORKS) {
            detects.with("" + forks, line.detectable(forks));
            atMost.with("" + forks, line.detectableAtMost(forks));
        }
        return new Fields()
                .with("benchmark", line.row().benchmark())
                .with("params", line.row().params())
                .with("metric", line.measure().name())
                .with("basis", line.measure().basis().label())
                .with("rounds", line.ratio().pairs())
                .with("ratio", line.ratio().ratio())
                .with("low", line.ratio().low())
                .with("high", line.ratio().high())
                .with("p", line.ratio().pValue())
                .with("spread", line.ratio().sdLog())
                .with("relabelled", line.relabelled())
                .with("detects", detects)
                .with("detectsAtMost", atMost);
    }

    /** One record for each measure of each row. The rates of the measures are in the JSON. */
    @Override
    public Records records() {
        return new Records(CSV_HEADER, lines.stream().map(this::record).toList());
    }

    private Fields record(final AaLine line) {
        final Fields fields = data(line)
                .with(line.row().columns())
                .with("run_base", comparison.names(comparison.base()))
                .with("run_candidate", comparison.names(comparison.candidate()))
                .with("ratio_low", line.ratio().low())
                .with("ratio_high", line.ratio().high());
        AaLine.FORKS.forEach(forks -> fields.with("detects_" + forks, line.detectable(forks)));
        AaLine.FORKS.forEach(forks -> fields.with("detects_" + forks + "_at_most", line.detectableAtMost(forks)));
        return fields;
    }

    /**
     * One measure of one row, beside itself.
     *
     * @param row the row.
     * @param measure what was measured.
     * @param ratio of the two sides, by round; 1 apart from chance where both are the same program.
     * @param relabelled the share of relabelings of its rounds in which the paired test finds a difference.
     */
    public record AaLine(RowKey row, Measure measure, PairedRatio ratio, double relabelled) {
        /** The numbers of forks a side for which a line says what could be seen. */
        public static final List<Integer> FORKS = List.of(6, 10, 20, 40);

        /**
         * {@return the smallest difference that a paired comparison of so many rounds would find in four of five, as a share}
         *
         * @param forks a side, which is the number of rounds.
         */
        public double detectable(final int forks) {
            return DetectableEffect.relative(ratio.sdLog(), forks);
        }

        /**
         * {@return the same with the upper bound of the spread, which is itself known from a few rounds only; the true one lies below it in
         * four of five cases}
         *
         * @param forks a side.
         */
        public double detectableAtMost(final int forks) {
            return DetectableEffect.relative(RoundsNeeded.upperBound(ratio.sdLog(), ratio.pairs()), forks);
        }
    }

    /**
     * How often a measure was called different where nothing differs, at p &lt; 0.05 before any correction; one in twenty is what the test
     * promises.
     *
     * @param measure its name.
     * @param rows how many rows have it.
     * @param paired of the paired comparisons that the rounds allow without using one twice.
     * @param relabelled the same for the rounds with their sides swapped at random, averaged over the rows.
     * @param relabelledLow lower end of its 95 % interval, from resampling the rounds.
     * @param relabelledHigh upper end.
     * @param separate of the comparisons of earlier rounds of the base with later ones, which is what two runs one after the other
     *     would be; without a trial where there are too few rounds.
     */
    public record AaRate(
            String measure,
            int rows,
            Proportion paired,
            double relabelled,
            double relabelledLow,
            double relabelledHigh,
            Proportion separate) {}
}
