package io.fizeau.bench.coordinator.plain;

import io.fizeau.bench.coordinator.link.RunLink;
import io.fizeau.bench.coordinator.runfolder.Redaction;
import io.fizeau.results.document.NumberFormats;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.results.format.ResultFormatType;
import org.openjdk.jmh.runner.Defaults;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.format.OutputFormatFactory;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.VerboseMode;

/** Runs rows one after another with JMH's runner, and prints their results. The result file is updated after each row. */
record JmhRun(JmhCommandLine commandLine, List<JmhRow> rows, Optional<RunLink> link) {
    private static final Duration MAX_TIME_IN_SECONDS = Duration.ofMinutes(3);

    /** Returns the number of failed rows. */
    int run(final PrintStream out, final PrintStream err) throws IOException, RunnerException {
        final Redaction redaction = Redaction.ofSecrets(rows.stream()
                .flatMap(row -> row.options().getJvmArgs().orElse(List.of()).stream())
                .toList());
        if (!commandLine.options().getOutput().hasValue()) {
            return runTo(filter(out, redaction), filter(err, redaction), redaction);
        }
        try (PrintStream file =
                new PrintStream(commandLine.options().getOutput().get(), StandardCharsets.UTF_8)) {
            return runTo(filter(file, redaction), filter(err, redaction), redaction);
        }
    }

    /** The result need not be closed, because all output ends with a line break. */
    private static PrintStream filter(final PrintStream target, final Redaction redaction) {
        return new PrintStream(redaction.filter(target), true, StandardCharsets.UTF_8);
    }

    /** Returns the line that announces the run. */
    String describe() {
        final Duration time = rows.stream().map(JmhRow::minTime).reduce(Duration.ZERO, Duration::plus);
        return "Measuring " + NumberFormats.pluralize(rows.size(), "row") + ", for at least "
                + (time.compareTo(MAX_TIME_IN_SECONDS) < 0
                        ? Math.max(1, time.toSeconds()) + " s."
                        : time.toMinutes() + " min.");
    }

    private int runTo(final PrintStream out, final PrintStream err, final Redaction redaction)
            throws IOException, RunnerException {
        final Options options = commandLine.options();
        final VerboseMode verbosity = options.verbosity().orElse(Defaults.VERBOSITY);
        final FilteredJmhFormat jmhFormat =
                new FilteredJmhFormat(OutputFormatFactory.createFormatInstance(out, verbosity));
        final ResultFormatType format = options.getResultFormat().orElse(Defaults.RESULT_FORMAT);
        final Optional<String> file = Optional.of(options.getResult()
                        .orElse(Defaults.RESULT_FILE_PREFIX
                                + '.'
                                + format.name().toLowerCase(Locale.ROOT)))
                .filter(any -> options.getResult().hasValue()
                        || options.getResultFormat().hasValue());
        if (file.isPresent()) { // fails before the first fork, and keeps earlier results until there are new ones
            Files.write(Path.of(file.get()), new byte[0], StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        }
        final List<JmhRowResult> results = new ArrayList<>();
        for (int i = 0; i < rows.size(); i++) {
            if (verbosity != VerboseMode.SILENT) {
                err.println((i == 0 ? describe() + '\n' : "") + "[" + (i + 1) + '/' + rows.size() + "] "
                        + rows.get(i).row());
            }
            final JmhRow row = rows.get(i);
            try (RowReports reports = RowReports.open(
                    link.filter(any -> row.usesLink()), row.timing().stored())) {
                for (final RunResult result : new Runner(
                                row.options(), commandLine.needsJmhOutput() ? jmhFormat : new QuietJmhFormat(err))
                        .run()) {
                    results.add(new JmhRowResult(row.withPlannedParams(result), reports.of(result)));
                    if (file.isPresent()) {
                        JmhRowResult.write(results, format, Path.of(file.get()), redaction);
                    }
                }
            }
        }
        if (!results.isEmpty() && verbosity != VerboseMode.SILENT) {
            if (commandLine.needsJmhOutput()) {
                jmhFormat.printSummary(
                        results.stream().map(JmhRowResult::result).toList());
            }
            JmhResultTable.lines(results, commandLine, redaction).forEach(out::println);
            file.ifPresent(name -> err.println("All results are in " + name + '.'));
        }
        return rows.size() - results.size();
    }
}
