package io.fizeau.bench.protocol;

/**
 * The cumulative counters of an {@link EchoHandler} over all connections.
 *
 * @param messages the number of received messages, excluding control frames.
 * @param bytes their total length.
 * @param corrupt the number of messages with a wrong length, phase or content.
 */
public record EchoCounts(long messages, long bytes, long corrupt) {}
