package io.fizeau.bench.engine;

/**
 * The outcome of a run.
 *
 * @param isComplete false if the run stopped early.
 * @param writeError the write error that stopped it, or empty.
 * @param failedForks the number of failed forks.
 */
public record RunOutcome(boolean isComplete, String writeError, long failedForks) {
    /** Returns the notice that is printed with the path of an incomplete run; empty if the run is complete. */
    public String notice() {
        if (isComplete) {
            return "";
        }
        return "INCOMPLETE: " + (writeError.isEmpty() ? "interrupted. " : writeError + ". Earlier results are kept. ");
    }

    /**
     * Returns the manifest's reason for an incomplete run.
     *
     * @param position where the run ended, such as {@code in round 3}.
     * @param writeError the write error; empty if the run was interrupted.
     */
    public static String stopReason(final String position, final String writeError) {
        return writeError.isEmpty() ? "interrupted " + position : "stopped " + position + ": " + writeError;
    }
}
