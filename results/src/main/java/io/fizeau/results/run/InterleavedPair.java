package io.fizeau.results.run;

/**
 * The link between two runs whose forks were interleaved. Round i of one is paired with round i of the other.
 *
 * @param id unique to the pair.
 * @param side {@code base} or {@code candidate}.
 * @param other the name of the other side's run folder, in the same parent directory.
 */
public record InterleavedPair(String id, String side, String other) {}
