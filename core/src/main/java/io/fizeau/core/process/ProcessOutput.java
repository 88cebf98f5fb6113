package io.fizeau.core.process;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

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

    private final Consumer<String> consumer;
    private final List<String> secrets = new ArrayList<>();
    private final Deque<String> lastLines = new ArrayDeque<>();
    private long lineCount; // guarded by this, as is version
    private String version = "";

    ProcessOutput(final Consumer<String> consumer) {
        this.consumer = consumer;
    }

    synchronized void redact(final Collection<String> texts) {
        texts.stream()
                .filter(text -> !text.isEmpty())
                .sorted(Comparator.comparingInt(String::length).reversed())
                .forEach(secrets::add);
    }

    synchronized void add(final String rawLine) {
        String wholeLine = rawLine;
        for (final String secret : secrets) {
            wholeLine = wholeLine.replace(secret, "<value>");
        }
        final String line = wholeLine.substring(0, Math.min(wholeLine.length(), MAX_LINE_CHARS));
        if (lastLines.size() == MAX_LINES) {
            lastLines.removeFirst();
        }
        lastLines.addLast(line);
        if (++lineCount <= MAX_LINES) {
            consumer.accept(line);
            final Matcher matcher = VERSION.matcher(line);
            if (version.isEmpty() && matcher.find()) {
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
                : "its output ends with: "
                        + String.join(" | ", lines.subList(Math.max(0, lines.size() - QUOTED_LINES), lines.size()));
    }
}
