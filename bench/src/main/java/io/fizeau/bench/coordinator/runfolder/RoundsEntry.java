package io.fizeau.bench.coordinator.runfolder;

/**
 * The round counts in the run manifest.
 *
 * @param planned the number of planned rounds.
 * @param finished the number of completed rounds.
 * @param seed determines the order of rows within each round.
 */
public record RoundsEntry(int planned, int finished, long seed) {}
