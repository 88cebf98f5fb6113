package io.fizeau.bench.coordinator.run;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Filters {@code System.out} and {@code System.err} while it is open, so that each line appears once, and without secrets. JMH copies the output of every
 * fork to these streams, on one thread per fork, and has no API to redirect it.
 * Code that obtained a stream earlier bypasses the filter. Thread-safe.
 */
final class RepeatedLineFilter implements AutoCloseable {
    /** Bounds the memory if a library logs every message. */
    private static final int MAX_REMEMBERED_LINES = 10_000;

    private final PrintStream originalOut = System.out;
    private final PrintStream originalErr = System.err;
    private final LineStream out = new LineStream(originalOut);
    private final LineStream err = new LineStream(originalErr);
    private final Set<String> printedLines;
    private final UnaryOperator<String> mask;

    /**
     * Replaces both streams.
     *
     * @param printedLines a thread-safe set that the filters of one command share.
     * @param mask removes the secrets from a line.
     */
    RepeatedLineFilter(final Set<String> printedLines, final UnaryOperator<String> mask) {
        this.printedLines = printedLines;
        this.mask = mask;
        System.setOut(new PrintStream(out, false, Charset.defaultCharset()));
        System.setErr(new PrintStream(err, false, Charset.defaultCharset()));
    }

    /** Restores both streams, and prints the unterminated lines. */
    @Override
    public void close() {
        System.setOut(originalOut);
        System.setErr(originalErr);
        out.close();
        err.close();
    }

    private final class LineStream extends OutputStream {
        private final PrintStream target;
        private final Map<Thread, PendingLine> lines = new HashMap<>();

        LineStream(final PrintStream target) {
            this.target = target;
        }

        @Override
        public synchronized void write(final int value) {
            final PendingLine line = lines.computeIfAbsent(Thread.currentThread(), any -> new PendingLine());
            if (value == '\n') {
                line.end(target);
            } else {
                line.bytes.append((char) (value & 0xFF));
            }
        }

        @Override
        public synchronized void close() {
            lines.values().stream().filter(line -> !line.bytes.isEmpty()).forEach(line -> line.end(target));
        }
    }

    private final class PendingLine {
        private final StringBuilder bytes = new StringBuilder(); // one per char, because a fork's charset is unknown
        private String heading = ""; // the last line without indentation; written by end

        void end(final PrintStream target) {
            final String text = bytes.append('\n').toString();
            bytes.setLength(0);
            // An indented line belongs to its heading, so that the stack traces of different errors keep their common
            // frames.
            if (!Character.isWhitespace(text.charAt(0))) {
                heading = text;
            }
            final String key = heading + text;
            if (printedLines.size() < MAX_REMEMBERED_LINES ? printedLines.add(key) : !printedLines.contains(key)) {
                final byte[] original = text.getBytes(StandardCharsets.ISO_8859_1);
                final String decoded = new String(original, Charset.defaultCharset());
                final String masked = mask.apply(decoded);
                target.writeBytes(masked.equals(decoded) ? original : masked.getBytes(Charset.defaultCharset()));
                target.flush();
            }
        }
    }
}
