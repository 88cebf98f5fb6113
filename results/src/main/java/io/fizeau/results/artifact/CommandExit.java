package io.fizeau.results.artifact;

/**
 * The exit status and output of an external command.
 *
 * @param status the exit status, or {@link #TIMED_OUT}.
 * @param output the standard output, without standard error.
 */
public record CommandExit(int status, String output) {
    /** The status of a command that was killed by the inactivity timeout. */
    public static final int TIMED_OUT = -1;

    /** Returns a description of the status for error messages. */
    String describe() {
        return status == TIMED_OUT ? "it timed out without output" : "it exited with status " + status;
    }
}
