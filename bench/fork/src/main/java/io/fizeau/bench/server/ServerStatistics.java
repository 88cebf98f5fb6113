package io.fizeau.bench.server;

import io.fizeau.bench.common.usage.Usage;
import io.fizeau.bench.common.usage.UsageCounter;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The cumulative statistics of a server.
 *
 * @param messages the number of messages received.
 * @param bytes the number of bytes received.
 * @param invalidMessages the number of messages with an invalid length, phase or content.
 * @param errors the sum of transport and handler errors, rejected peers, and messages dropped as possibly forged.
 * @param cpuNs the CPU time of the server, by a {@code SideCpuClock}.
 * @param allocatedBytes the heap allocation of the serving threads.
 * @param polls the number of non-blocking polls; 0 if the transport's internal threads poll.
 * @param usefulPolls the number of polls that found work.
 * @param usage how the process and the thread that handles the messages spent their time.
 */
public record ServerStatistics(
        long messages,
        long bytes,
        long invalidMessages,
        long errors,
        long cpuNs,
        long allocatedBytes,
        long polls,
        long usefulPolls,
        Usage usage) {
    /** Returns the difference from an earlier snapshot. */
    public ServerStatistics since(final ServerStatistics earlier) {
        return new ServerStatistics(
                messages - earlier.messages,
                bytes - earlier.bytes,
                invalidMessages - earlier.invalidMessages,
                errors - earlier.errors,
                cpuNs - earlier.cpuNs,
                allocatedBytes - earlier.allocatedBytes,
                polls - earlier.polls,
                usefulPolls - earlier.usefulPolls,
                usage.since(earlier.usage));
    }

    /**
     * Returns a copy that keeps the CPU time, allocation and poll counts, and takes the message and error counters from
     * a later snapshot.
     */
    public ServerStatistics withCountsOf(final ServerStatistics later) {
        return new ServerStatistics(
                later.messages,
                later.bytes,
                later.invalidMessages,
                later.errors,
                cpuNs,
                allocatedBytes,
                polls,
                usefulPolls,
                usage);
    }

    ServerStatistics withUsage(final Usage other) {
        return new ServerStatistics(
                messages, bytes, invalidMessages, errors, cpuNs, allocatedBytes, polls, usefulPolls, other);
    }

    /** Formats the statistics as one line for {@link #parse(String)}. */
    public String format() {
        return "messages=" + messages + " bytes=" + bytes + " invalid=" + invalidMessages + " errors=" + errors
                + " cpuNs=" + cpuNs + " allocatedBytes=" + allocatedBytes + " polls=" + polls + " usefulPolls="
                + usefulPolls
                + Stream.of(UsageCounter.values())
                        .map(counter -> " " + counter + '=' + usage.get(counter))
                        .collect(Collectors.joining());
    }

    /**
     * Parses space-separated {@code name=value} pairs. Missing values default to 0.
     *
     * @throws NumberFormatException if a value is not a number.
     */
    public static ServerStatistics parse(final String text) {
        final Map<String, Long> values = CounterLine.parse(text);
        return new ServerStatistics(
                values.getOrDefault("messages", 0L),
                values.getOrDefault("bytes", 0L),
                values.getOrDefault("invalid", 0L),
                values.getOrDefault("errors", 0L),
                values.getOrDefault("cpuNs", 0L),
                values.getOrDefault("allocatedBytes", 0L),
                values.getOrDefault("polls", 0L),
                values.getOrDefault("usefulPolls", 0L),
                Usage.of(counter -> values.getOrDefault(counter.name(), 0L)));
    }
}
