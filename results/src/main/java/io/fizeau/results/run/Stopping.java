package io.fizeau.results.run;

/**
 * The goal and the end of a sequential run. Immutable.
 *
 * @param precision the half-width of the confidence intervals to reach, as a fraction; 0 to stop at a verdict.
 * @param timeLimitSeconds no round after the minimum starts if it would end later than this.
 */
public record Stopping(double precision, long timeLimitSeconds, State state) {
    /** Why the run has stopped. */
    public enum State {
        /** It has not stopped by its rule. */
        RUNNING,
        /** No comparison needed more rounds. */
        RESOLVED,
        /** More rounds would not make any comparison testable. */
        NOTHING_TESTABLE,
        /** Another round would have exceeded the time limit. */
        TIME_LIMIT,
        /** The last round that the rule allows has ended. */
        MAX_ROUNDS
    }

    /** Returns a copy with another state. */
    public Stopping with(final State newState) {
        return new Stopping(precision, timeLimitSeconds, newState);
    }
}
