package io.fizeau.results.cli;

import io.fizeau.results.compare.RegressionGate;
import java.util.List;

/** The exit statuses of all commands. */
public final class ExitStatus {
    /** The command succeeded. */
    public static final int OK = 0;

    /** The result is negative: a regression, a failed fork or check, an unmet requirement, an unfinished job. */
    public static final int FAILED = 1;

    /** The command line or an input file cannot be used. */
    public static final int BAD_INPUT = 2;

    /** A row is invalid and the user passed {@code --strict}, or a gate or a requirement is undecided. */
    public static final int INVALID = 3;

    /** An I/O error, such as a full disk, stopped the command. Earlier results are kept. */
    public static final int IO_ERROR = 4;

    /** A bug or a lack of memory stopped the command. This is {@code EX_SOFTWARE} of {@code sysexits.h}. */
    public static final int INTERNAL_ERROR = 70;

    /** A signal stopped the command. */
    public static final int INTERRUPTED = 130;

    private ExitStatus() {}

    /** Returns the status of a regression gate. */
    public static int of(final RegressionGate gate) {
        return switch (gate.outcome()) {
            case PASSED -> OK;
            case REGRESSED -> FAILED;
            case UNDECIDED -> INVALID;
        };
    }

    /** Returns the lines that describe the statuses in the help text. */
    public static List<String> summary() {
        return List.of(
                "Exit status: " + OK + " success, " + FAILED + " regression or failed check, " + BAD_INPUT
                        + " bad input,",
                "  " + INVALID + " invalid row or undecided gate, " + IO_ERROR + " I/O error,",
                "  " + INTERNAL_ERROR + " internal error, " + INTERRUPTED + " interrupted.");
    }
}
