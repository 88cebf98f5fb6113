package io.fizeau.bench.common.settings;

import java.io.PrintStream;

/**
 * The destination of user-facing output.
 *
 * @param out an auto-flushing stream.
 * @param isInteractive whether lines can be overwritten.
 * @param columns the width.
 */
public record Terminal(PrintStream out, boolean isInteractive, int columns) {
    /**
     * Truncates a line to the terminal's width, if the terminal is interactive.
     *
     * @param line text without colour codes.
     */
    public String truncate(final String line) {
        return isInteractive && line.length() >= columns ? line.substring(0, Math.max(1, columns - 1)) : line;
    }

    /**
     * Prints the elapsed time of an activity: in place if interactive, otherwise periodically on a new line.
     *
     * @param logIntervalSeconds the interval between lines if not interactive.
     */
    public void showElapsed(final String activity, final long seconds, final int logIntervalSeconds) {
        if (isInteractive) {
            out.print('\r' + activity + ", " + seconds + " s ");
        } else if (seconds % logIntervalSeconds == 0) {
            out.println(activity + ", " + seconds + " s");
        }
        out.flush();
    }

    /** Returns this terminal's standard error, where progress belongs. */
    public Terminal onStandardError() {
        return new Terminal(System.err, isInteractive(), columns());
    }
}
