package io.fizeau.core.process;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The output of a managed process. It passes the first lines on at once and the last ones at the end, so that a program
 * that logs every request neither fills the disk nor keeps the coordinator busy. Thread-safe.
 */
final class ProcessOutput {
    static final int MAX_LINES = 500;

    private static final int MAX_LINE_CHARS = 500;
    private static final int QUOTED_LINES = 3;
    private static final Pattern VERSION =
            Pattern.compile("(?i)\\bversion\\b[=: ]+(?:[\\w-]+/)?v?(\\d[\\w.+-]*\\w|\\d)");

    /** A server may log its token without the scheme, such as "Bearer" (RFC 9110, section 11.4). */
    private static final Pattern AUTH_SCHEME = Pattern.compile("^\\w+ +");

    private final Consumer<String> consumer;
    private final List<String> secrets;
    private final Deque<String> lastLines = new ArrayDeque<>();
    private long lineCount; // guarded by this, as is version
    private String version = "";

    ProcessOutput(final Consumer<String> consumer, final Collection<String> secrets) {
        this.consumer = consumer;
        this.secrets = secrets.stream()
                .flatMap(secret -> Stream.of(secret, AUTH_SCHEME.matcher(secret).replaceFirst("")))
                .filter(secret -> !secret.isEmpty())
                .distinct()
                .sorted(Comparator.comparingInt(String::length).reversed())
                .toList();
    }

    synchronized void add(final String rawLine) {
        String wholeLine = rawLine;
        for (final String secret : secrets) {
            wholeLine = wholeLine.replace(secret, "<value>");
        }
        final String line = truncate(wholeLine);
        if (lastLines.size() == MAX_LINES) {
            lastLines.removeFirst();
        }
        lastLines.addLast(line);
        if (++lineCount <= MAX_LINES) {
            consumer.accept(line);
            // A secret such as "1" can occur in the version by chance.
            final Matcher matcher = VERSION.matcher(truncate(rawLine));
            if (version.isEmpty()
                    && matcher.find()
                    && secrets.stream().noneMatch(secret -> secret.contains(matcher.group(1)))) {
                version = matcher.group(1);
            }
        }
    }

    /** Passes on the last lines. Called once, at the end of the output. */
    synchronized void finish() {
        if (lineCount > 2L * MAX_LINES) {
            consumer.accept("(" + (lineCount - 2L * MAX_LINES) + " lines omitted)");
        }
        lastLines.stream()
                .skip(Math.max(0, lastLines.size() - (lineCount - MAX_LINES)))
                .forEach(consumer);
    }

    synchronized String version() {
        return version;
    }

    /** Returns the end of the output as a clause of an error message. */
    synchronized String describeEnd() {
        final var lines = lastLines.stream()
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .toList();
        return lines.isEmpty()
                ? "it printed nothing"
                : OutputQuote.END.of(String.join(
                        " | ", lines.subList(Math.max(0, lines.size() - QUOTED_LINES), lines.size())));
    }

    private static String truncate(final String line) {
        return line.substring(0, Math.min(line.length(), MAX_LINE_CHARS));
    }
}
