package io.fizeau.bench.coordinator.sweep;

/**
 * The bracket of a rate search: the lower and upper bound of the maximum sustainable rate.
 *
 * @param sustainedPerSecond the highest rate that passed all its steps; 0 if none did.
 * @param failedPerSecond the lowest rate that failed all its steps and above which no rate passed; NaN if there is
 *     none.
 * @param state the state of the search.
 */
record RateBracket(double sustainedPerSecond, double failedPerSecond, SearchState state) {
    /** The state of a rate search. */
    enum SearchState {
        /** The bracket has the requested precision. */
        FOUND,
        /** Steps of the same rate disagreed or were inconclusive, so the bracket is wider than requested. */
        INCONSISTENT,
        /** No rate passed all its steps. */
        NONE_SUSTAINED,
        /** The maximum rate that can be offered was sustained. */
        NO_LIMIT,
        /** The search was stopped. */
        UNFINISHED
    }
}
