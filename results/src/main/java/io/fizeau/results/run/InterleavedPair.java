package io.fizeau.results.run;

/**
 * The association between two runs whose forks were interleaved. Round i of one run is paired with round i of the
 * other.
 *
 * @param id the identifier of the pair.
 * @param side the role of this run: {@code base} or {@code candidate}.
 * @param other the name of the other run's folder, which is in the same parent directory.
 */
public record InterleavedPair(String id, String side, String other) {}
