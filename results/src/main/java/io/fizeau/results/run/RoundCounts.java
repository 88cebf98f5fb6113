package io.fizeau.results.run;

/**
 * The round counts of a run. A round runs each row once.
 *
 * @param planned the number of planned rounds; 0 if unknown.
 * @param finished the number of completed rounds.
 * @param seed determines the order of the rows within each round.
 */
public record RoundCounts(int planned, int finished, long seed) {}
