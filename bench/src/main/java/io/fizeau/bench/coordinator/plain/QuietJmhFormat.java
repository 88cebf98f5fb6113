package io.fizeau.bench.coordinator.plain;

import java.io.PrintStream;
import java.util.Collection;
import java.util.regex.Pattern;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.results.BenchmarkResult;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.format.OutputFormat;

/** A JMH output format that prints only JMH's warnings, its errors without stack traces, and what the forks print. */
final class QuietJmhFormat implements OutputFormat {
    private static final String COMMENT = "# ";
    private static final String WARNING = "# ***";
    private static final Pattern STACK_FRAME = Pattern.compile("\t+(at|[.]{3}) ");

    private final PrintStream err;
    private final StringBuilder unfinishedLine = new StringBuilder();

    QuietJmhFormat(final PrintStream err) {
        this.err = err;
    }

    @Override
    public void startBenchmark(final BenchmarkParams params) {}

    @Override
    public void println(final String text) {
        final String lines = unfinishedLine.append(text).toString();
        unfinishedLine.setLength(0);
        lines.lines()
                .filter(line -> !line.isBlank() && !STACK_FRAME.matcher(line).lookingAt())
                .filter(line -> !line.startsWith(COMMENT) || line.startsWith(WARNING))
                .forEach(err::println);
    }

    @Override
    public void print(final String text) {
        unfinishedLine.append(text);
    }

    @Override
    public void write(final int value) {
        err.write(value);
    }

    @Override
    public void write(final byte[] bytes) {
        err.writeBytes(bytes);
    }

    @Override
    public void flush() {
        err.flush();
    }

    @Override
    public void close() {
        err.flush();
    }

    @Override
    public void verbosePrintln(final String text) {}

    @Override
    public void startRun() {}

    @Override
    public void iteration(final BenchmarkParams benchmark, final IterationParams params, final int iteration) {}

    @Override
    public void iterationResult(
            final BenchmarkParams benchmark,
            final IterationParams params,
            final int iteration,
            final IterationResult result) {}

    @Override
    public void endBenchmark(final BenchmarkResult result) {}

    @Override
    public void endRun(final Collection<RunResult> results) {}
}
