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
}
