package io.fizeau.results.cli;

import io.fizeau.results.compare.ComparedLine;
import io.fizeau.results.compare.ComparedLine.ComparisonVerdict;
import io.fizeau.results.compare.RunComparison;
import io.fizeau.results.compare.RunComparison.Side;
import io.fizeau.results.compare.RunComparisons;
import io.fizeau.results.compare.RunComparisons.ComparisonOptions;
import io.fizeau.results.metric.Measure.Direction;
import io.fizeau.results.metric.Measures;
import io.fizeau.results.run.ResultsException;
import io.fizeau.results.run.Run;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/** Compares two runs, or several of each side. */
@Command(
        name = "compare",
        description =
                "Compares two runs: run folders, or JMH JSON files of any project. Forks of one interleaved run are paired by"
                        + " round; of several sessions a side the session is the sample; two runs made at different times get the ratio and"
                        + " no verdict.",
        footer = {
            "",
            "Exit status: 0; 2 if something given could not be read or compared, named on a line of its own. With",
            "--fail-on-regression also 1 if a line REGRESSED, and 2 if a line of which a direction is better got no",
            "verdict, the candidate lacks a valid row that the base has, or has too few messages for a percentile that",
            "the base has: then nothing says that it did not. --allow-unjudged names such lines and judges by the others."
        },
        exitCodeOnExecutionException = CompareCommand.CRASHED,
        mixinStandardHelpOptions = true)
final class CompareCommand implements Callable<Integer> {
    /** The exit status where something regressed. */
    static final int REGRESSED = 1;
    /** The exit status of a fault of this program, which must not look like a regression. */
    static final int CRASHED = 70;

    @Parameters(
            index = "0",
            paramLabel = "BASE",
            description = "a run folder or packed run, its name or label under --runs, a JMH JSON file, or '"
                    + RunChoice.LATEST + "'")
    private String base = "";

    @Parameters(index = "1", paramLabel = "CANDIDATE", description = "what is judged, in the same forms")
    private String candidate = "";

    @Option(
            names = "--more-base",
            paramLabel = "RUN",
            description = "another session of the base; may be given several times")
    private List<String> moreBase = new ArrayList<>();

    @Option(
            names = "--more-candidate",
            paramLabel = "RUN",
            description = "another session of the candidate; may be given several times")
    private List<String> moreCandidate = new ArrayList<>();

    @Option(
            names = "--metric",
            paramLabel = "NAME",
            description =
                    "a measure to compare, such as p99.9; may be given several times (default: the headline of each row, p99,"
                            + " rate, and what the client allocates)")
    private List<String> metrics = new ArrayList<>();

    @Option(
            names = "--threshold",
            paramLabel = "SHARE",
            converter = Share.class,
            defaultValue = "3%",
            description =
                    "a difference that does not matter: an interval wholly within it is EQUIVALENT and no regression"
                            + " (default: ${DEFAULT-VALUE})")
    private double threshold = ComparisonOptions.DEFAULT_THRESHOLD;

    @Mixin
    private AnswerOutput output = new AnswerOutput();

    @Option(names = "--all", description = "show all lines as text, also those that do not fit on a screen")
    private boolean isAll;

    @Option(names = "--fail-on-regression", description = "end with exit status 1 if a line regressed")
    private boolean isFailing;

    @Option(
            names = "--allow-unjudged",
            description = "with --fail-on-regression: name the lines that cannot be judged, and let the others decide")
    private boolean isUnjudgedAllowed;

    @Option(
            names = "--force",
            description =
                    "compare also across topologies, and where a parameter has one value throughout the base and another"
                            + " throughout the candidate")
    private boolean isForced;

    @Mixin
    private RunsFolder runs = new RunsFolder();

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() {
        try {
            return compare();
        } catch (final OutOfMemoryError | StackOverflowError e) {
            // Picocli maps only exceptions to CRASHED. An uncaught error exits with 1, which means REGRESSED.
            throw new IllegalStateException(
                    "the runs are too large to compare: raise -Xmx or -Xss in _JAVA_OPTIONS", e);
        }
    }

    private int compare() {
        final List<String> unread = new ArrayList<>();
        final Side ofBase = side(base, moreBase, unread);
        final Side ofCandidate = side(candidate, moreCandidate, unread);
        final RunComparison comparison =
                RunComparisons.of(ofBase, ofCandidate, new ComparisonOptions(metrics, threshold, isForced));
        output.print(comparison, !isAll);
        final List<String> wrong = new ArrayList<>(unread);
        wrong.addAll(comparison.problems());
        final List<String> unjudged = isFailing ? unjudged(comparison) : List.of();
        ProblemLines.problems(spec.commandLine().getErr(), wrong);
        ProblemLines.problems(spec.commandLine().getErr(), unjudged);
        final boolean isJudged =
                comparison.lines().stream().anyMatch(line -> line.verdict().isDecided());
        if (!wrong.isEmpty() || (!unjudged.isEmpty() && !(isUnjudgedAllowed && isJudged))) {
            return ResultsCommand.BAD_INPUT;
        }
        return isFailing && comparison.count(ComparisonVerdict.REGRESSED) > 0 ? REGRESSED : 0;
    }

    /** A session that cannot be read is named, and the others of its side are compared; a side needs one. */
    private Side side(final String first, final List<String> more, final List<String> unread) {
        final List<Run> sessions = new ArrayList<>();
        final List<String> broken = new ArrayList<>();
        Stream.concat(Stream.of(first), more.stream()).forEach(given -> {
            try {
                sessions.add(runs.read(given));
            } catch (final ResultsException e) {
                broken.add(String.valueOf(e.getMessage()));
            }
        });
        if (sessions.isEmpty()) {
            ProblemLines.problems(spec.commandLine().getErr(), unread);
            ProblemLines.problems(spec.commandLine().getErr(), broken.subList(1, broken.size()));
            throw new ResultsException(broken.get(0));
        }
        unread.addAll(broken);
        return new Side(sessions.get(0).name(), sessions);
    }

    /** What a gate was asked about and cannot answer. */
    private static List<String> unjudged(final RunComparison comparison) {
        if (comparison.lines().stream().noneMatch(line -> line.verdict().isDecided())) {
            return List.of("no line got a verdict, so nothing says that there is no regression");
        }
        return comparison.lines().stream()
                .filter(CompareCommand::isOpen)
                .map(line -> line.row() + " " + line.measure().name() + ": " + what(line)
                        + (line.reasons().isEmpty() ? "" : " (" + String.join("; ", line.reasons()) + ')')
                        + ", so nothing says that there is no regression")
                .toList();
    }

    private static String what(final ComparedLine line) {
        if (line.verdict() == ComparisonVerdict.INCONCLUSIVE) {
            return "the base has it, and the candidate has too few messages for it";
        }
        return line.verdict() == ComparisonVerdict.INVALID || line.verdict() == ComparisonVerdict.ONE_SIDE_ONLY
                ? "valid in the base and not in the candidate"
                : "got no verdict";
    }

    /** What the candidate alone has, or what was invalid before, is no loss of the candidate's; a row without any number is. */
    private static boolean isOpen(final ComparedLine line) {
        if (line.measure().equals(Measures.NOTHING)) {
            return true;
        }
        return !line.isBaseInvalid()
                && switch (line.verdict()) {
                    case INVALID -> true;
                    case ONE_SIDE_ONLY -> line.base().isPresent();
                    case NO_VERDICT, SESSION_CONFOUNDED -> line.measure().better() != Direction.NEITHER;
                    // Slow forks have few messages: that a percentile is lost may be the regression.
                    case INCONCLUSIVE ->
                        !line.base().isMedianUncertain() && line.candidate().isMedianUncertain();
                    default -> false;
                };
    }

    /** Reads a share as a person writes it: {@code 2%}, {@code 2 %} or {@code 0.02}. */
    static final class Share implements ITypeConverter<Double> {
        @Override
        public Double convert(final String text) {
            try {
                final String share = text.strip();
                return share.endsWith("%")
                        ? Double.parseDouble(share.substring(0, share.length() - 1)) / 100
                        : Double.parseDouble(share);
            } catch (final NumberFormatException e) {
                throw new TypeConversionException("'" + text + "' is no share: it takes one such as 2% or 0.02");
            }
        }
    }
}
