package io.fizeau.results.compare;

import io.fizeau.results.compare.ComparedLine.ComparisonVerdict;
import io.fizeau.results.document.Answer;
import io.fizeau.results.document.Answer.Records;
import io.fizeau.results.document.Document;
import io.fizeau.results.document.Fields;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.ShortNames;
import io.fizeau.results.stats.RatioEstimate;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Two sides beside each other.
 *
 * @param base what it is compared with.
 * @param candidate what is judged.
 * @param design how they were measured.
 * @param threshold the margin of equivalence, as a share.
 * @param family how many latencies and rates Holm's correction took together: all that may get a verdict.
 * @param others how many lines of other measures it took together.
 * @param lines one for each measure of each row, in the order in which the rows ran.
 * @param differences in what the manifests differ.
 * @param problems what could not be read or compared, one line each.
 */
public record RunComparison(
        Side base,
        Side candidate,
        Design design,
        double threshold,
        int family,
        int others,
        List<ComparedLine> lines,
        List<ManifestDifference> differences,
        List<String> problems)
        implements Answer {
    private static final String CSV_HEADER = "run_base,run_candidate,benchmark,transport,message_bytes,rate,impair,"
            + "params,metric,unit,better,base,base_low,base_high,candidate,candidate_low,candidate_high,ratio,"
            + "ratio_low,ratio_high,p,p_holm,rank_p,cliffs_delta,detectable,n_base,n_candidate,design,verdict,"
            + "reasons,benchmark_full,basis";

    /**
     * {@return how many lines have a verdict}
     *
     * @param verdict any.
     */
    public long count(final ComparisonVerdict verdict) {
        return lines.stream().filter(line -> line.verdict() == verdict).count();
    }

    /** {@return the names of a side's run folders or files, separated by spaces} */
    public String names(final Side side) {
        final Map<Path, String> names = ShortNames.ofFiles(Stream.of(base, candidate)
                .flatMap(each -> each.sessions().stream())
                .map(Run::location)
                .toList());
        return side.sessions().stream()
                .map(run -> names.getOrDefault(run.location(), ""))
                .collect(Collectors.joining(" "));
    }

    @Override
    public Document document(final boolean isShort) {
        return new ComparisonDocument(this, isShort).document();
    }

    @Override
    public Fields data() {
        return new Fields()
                .with("schema", "fizeau.comparison/1")
                .with("base", base.sessions().stream().map(Run::location).toList())
                .with(
                        "candidate",
                        candidate.sessions().stream().map(Run::location).toList())
                .with("design", design.name())
                .with("threshold", threshold)
                .with("family", family)
                .with("others", others)
                .with("lines", lines.stream().map(this::data).toList())
                .with(
                        "differences",
                        differences.stream()
                                .map(difference -> new Fields()
                                        .with("field", difference.field())
                                        .with("base", difference.base())
                                        .with("candidate", difference.candidate()))
                                .toList())
                .with("problems", problems);
    }

    private Fields data(final ComparedLine line) {
        final RatioEstimate ratio = line.ratio();
        return new Fields()
                .with("benchmark", line.row().benchmark())
                .with("params", line.row().params())
                .with(line.measure().fields())
                .with("base", Fields.of(line.base()).with("samples", ratio.baseCount()))
                .with("candidate", Fields.of(line.candidate()).with("samples", ratio.candidateCount()))
                .with("ratio", ratio.ratio())
                .with("low", ratio.low())
                .with("high", ratio.high())
                .with("p", pValue(line))
                .with("pHolm", line.holmP())
                .with("rankP", line.rankP())
                .with("cliffsDelta", line.cliffsDelta())
                .with("detectable", line.detectable())
                .with("verdict", line.verdict().label())
                .with("reasons", line.reasons());
    }

    /** Between two sessions, the test of the forks answers a question that nobody asked. */
    private double pValue(final ComparedLine line) {
        return design == Design.SESSION_CONFOUNDED ? Double.NaN : line.ratio().pValue();
    }

    @Override
    public Records records() {
        return new Records(CSV_HEADER, lines.stream().map(this::record).toList());
    }

    private Fields record(final ComparedLine line) {
        final RatioEstimate ratio = line.ratio();
        return data(line)
                .columns()
                .with(line.row().columns())
                .with("run_base", names(base))
                .with("run_candidate", names(candidate))
                .with("base", line.base())
                .with("base_low", line.base().min())
                .with("base_high", line.base().max())
                .with("candidate", line.candidate())
                .with("candidate_low", line.candidate().min())
                .with("candidate_high", line.candidate().max())
                .with("ratio_low", ratio.low())
                .with("ratio_high", ratio.high())
                .with("n_base", ratio.baseCount())
                .with("n_candidate", ratio.candidateCount())
                .with("design", design.name());
    }

    /** How two sides were measured, which decides what the sample is. */
    public enum Design {
        /** In turn within one interleaved run: the fork is the sample, and forks of the same round are a pair. */
        PAIRED,
        /** In several sessions a side: the session is the sample. */
        SESSIONS,
        /** In one session a side, at different times: what differs may be the sessions, so there is no verdict. */
        SESSION_CONFOUNDED
    }

    /**
     * One thing in which the manifests of two sides differ.
     *
     * @param field its path, for example {@code host.cpuModel}.
     * @param base what the base says; several sessions that differ among themselves, joined; empty if it says nothing.
     * @param candidate what the candidate says.
     */
    public record ManifestDifference(String field, String base, String candidate) {}

    /**
     * One side of a comparison.
     *
     * @param label what it is called in tables.
     * @param sessions the runs that measured it, at least one, each at another time.
     */
    public record Side(String label, List<Run> sessions) {
        /** Copies the list. */
        public Side {
            sessions = List.copyOf(sessions);
            if (sessions.isEmpty()) {
                throw new IllegalArgumentException("side '" + label + "' has no session: at least one is needed");
            }
        }

        /**
         * {@return a side of one session}
         *
         * @param run that measured it.
         */
        public static Side of(final Run run) {
            return new Side(run.name(), List.of(run));
        }
    }
}
