package io.fizeau.results.cli;

import io.fizeau.results.document.ControlCharacters;
import io.fizeau.results.store.ExportProgress;
import java.io.PrintWriter;
import java.util.List;

/** Prints a command's errors, warnings and progress. Stateless. */
final class ConsoleMessages {
    private static final int MAX_NOTICES = 10;

    private ConsoleMessages() {}

    /** Returns a reporter that prints the progress of long operations to the error output. */
    static ExportProgress progress(final PrintWriter err) {
        return new ExportProgress(line -> print(err, line), System::nanoTime);
    }

    /** Prints all errors, one per line, because the user must fix each of them. */
    static void printErrors(final PrintWriter err, final List<String> lines) {
        lines.forEach(line -> printPrefixed(err, line));
    }

    /** Prints informational notices, up to a maximum number. */
    static void printNotices(final PrintWriter err, final List<String> lines) {
        lines.stream().limit(MAX_NOTICES).forEach(line -> printPrefixed(err, line));
        if (lines.size() > MAX_NOTICES) {
            printPrefixed(err, "and " + (lines.size() - MAX_NOTICES) + " more similar lines");
        }
    }

    private static void printPrefixed(final PrintWriter err, final String line) {
        print(err, "fizeau: " + line);
    }

    /** Prints a line with its control characters escaped, and flushes. */
    static void print(final PrintWriter out, final String line) {
        out.println(ControlCharacters.escape(line));
        out.flush();
    }
}
