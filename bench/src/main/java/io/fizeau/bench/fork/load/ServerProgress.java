package io.fizeau.bench.fork.load;

/**
 * The server's counters for a phase.
 *
 * @param received the number of distinct messages received.
 * @param nextSequence the highest received sequence plus 1.
 * @param corrupt the number of messages with a wrong length, phase or content.
 * @param outOfOrder the number of duplicate or reordered messages, which are not included in {@code received}.
 */
public record ServerProgress(long received, long nextSequence, long corrupt, long outOfOrder) {}
