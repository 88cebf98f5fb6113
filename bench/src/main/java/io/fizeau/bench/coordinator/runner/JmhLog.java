package io.fizeau.bench.coordinator.runner;

import io.fizeau.bench.common.settings.BenchmarkJvm;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** JMH's output of one fork. What JMH says nowhere else is picked out of it. Used by one thread. */
final class JmhLog extends PrintStream {
    volatile boolean isTimedOut; // by print
    private String exitStatus = ""; // by println
    private final List<String> lastLines = new ArrayList<>();

    JmhLog(final OutputStream to, final boolean flushesLines) {
        super(to, flushesLines, StandardCharsets.UTF_8);
    }

    @Override
    public void print(final @Nullable String text) {
        isTimedOut |= text != null && text.startsWith("(benchmark timed out");
        super.print(text);
    }

    @Override
    public void println(final @Nullable String line) {
        super.println(line);
        if (line == null) {
            return;
        }
        if (line.startsWith("<forked VM failed with exit code ")) {
            exitStatus = line.replaceAll("\\D+", "");
        } else if (!exitStatus.isEmpty() && !line.startsWith("<") && BenchmarkJvm.saysSomething(line)) {
            // The last lines of the fork's output and errors follow.
            lastLines.add(line.strip());
        }
    }

    /** Of a JVM that could not start, or crashed: the first error and the line behind it, which names it. */
    String reasonOfExit() {
        int first = 0;
        while (first < lastLines.size() && !lastLines.get(first).matches("(?i).*\\berror\\b.*")) {
            first++;
        }
        final List<String> found = first < lastLines.size()
                ? lastLines.subList(first, Math.min(lastLines.size(), first + 2))
                : lastLines.subList(Math.max(0, lastLines.size() - 1), lastLines.size());
        return "the fork's JVM ended with exit status " + exitStatus + ": "
                + (found.isEmpty() ? "it said nothing" : String.join(": ", found))
                + BenchmarkJvm.optionsFromOutside();
    }
}
