package io.fizeau.bench.common.latency;

/**
 * One of the messages with the highest latency.
 *
 * @param latencyNs the latency, measured from the intended send time.
 * @param intendedSendNs the intended send time on the recording clock.
 */
public record SlowMessage(long latencyNs, long intendedSendNs) {}
