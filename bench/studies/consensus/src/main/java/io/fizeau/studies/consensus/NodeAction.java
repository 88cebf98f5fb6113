package io.fizeau.studies.consensus;

import java.time.Duration;
import java.util.Locale;

/** A fault that a shell script injects into a node's process from outside, on the node's host. */
public enum NodeAction {
    /** Sends SIGKILL. */
    KILL("kill -KILL $pid", "true"),
    /** Sends SIGSTOP, and SIGCONT at the end. */
    PAUSE("kill -STOP $pid", "kill -CONT $pid"),
    /** Makes every write to a file fail, as on a full disk. The error is EFBIG instead of ENOSPC. Needs Linux. */
    FILL_DISK("prlimit --pid $pid --fsize=0:", "prlimit --pid $pid --fsize=unlimited:");

    /** The line that a script prints when the fault has begun. */
    public static final String BEGUN = "fizeau-begun";

    private final String beginCommand;
    private final String endCommand;

    NodeAction(final String beginCommand, final String endCommand) {
        this.beginCommand = beginCommand;
        this.endCommand = endCommand;
    }

    /**
     * Returns a script that begins the fault, waits, and ends it. It ends the fault even if its caller has died, so that no
     * stopped process outlives a run.
     *
     * @param pidExpression a shell expression for the node's process ID.
     */
    public String script(final String pidExpression, final Duration duration) {
        return String.format(
                Locale.ROOT,
                "trap '' HUP INT TERM PIPE; pid=%s && %s || exit; echo %s; sleep %.3f; %s 2>/dev/null; exit 0",
                pidExpression,
                beginCommand,
                BEGUN,
                duration.toMillis() / 1e3,
                endCommand);
    }
}
