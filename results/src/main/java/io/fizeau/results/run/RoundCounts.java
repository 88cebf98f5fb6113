package io.fizeau.results.run;

/**
 * The round counts of a run. A round runs each row once.
 *
 * @param planned the number of planned rounds; 0 if unknown.
 * @param finished the number of completed rounds.
 */
public record RoundCounts(int planned, int finished) {}
