package io.fizeau.results.run;

/**
 * The target and state of a sequential run's stopping rule. Immutable.
 *
 * @param precision the target half-width of the confidence intervals, as a fraction; 0 to stop at a verdict.
 * @param timeLimitSeconds the time limit. Once the minimum number of rounds has run, a round starts only if it would
 *     end within this limit.
 */
public record StoppingStatus(double precision, long timeLimitSeconds, StoppingState state) {

    /** Returns a copy with another state. */
    public StoppingStatus withState(final StoppingState newState) {
        return new StoppingStatus(precision, timeLimitSeconds, newState);
    }
}
