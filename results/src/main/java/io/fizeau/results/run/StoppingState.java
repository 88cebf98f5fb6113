package io.fizeau.results.run;

/** The state of a sequential run's stopping rule: either still running, or the reason why the run stopped. */
public enum StoppingState {
    /** The stopping rule has not fired. */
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
