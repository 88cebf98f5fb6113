package io.fizeau.bench.server;

import io.fizeau.bench.common.noise.NoiseMeter;
import io.fizeau.bench.common.noise.NoiseMeter.NoiseReport;
import io.fizeau.bench.server.ControlLine.JsonLine;
import io.fizeau.core.host.HostFiles;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * What a server has done since it started.
 *
 * @param messages how many messages arrived.
 * @param bytes their bytes.
 * @param wrong how many had a wrong length, phase or content.
 * @param errors how many errors the transport or the handler reported, peers were refused, and messages dropped that a peer may
 *     have made up.
 * @param cpuNs processor time of the serving threads, in nanoseconds.
 * @param allocatedBytes what the serving threads have allocated, in bytes.
 * @param polls how often threads that do not sleep in it have polled; 0 if they are not ours.
 * @param usefulPolls how many of these found something.
 */
public record ServerStatistics(
        long messages,
        long bytes,
        long wrong,
        long errors,
        long cpuNs,
        long allocatedBytes,
        long polls,
        long usefulPolls) {
    /**
     * What was done since an earlier time.
     *
     * @param earlier the figures then.
     * @return the differences.
     */
    public ServerStatistics since(final ServerStatistics earlier) {
        return new ServerStatistics(
                messages - earlier.messages,
                bytes - earlier.bytes,
                wrong - earlier.wrong,
                errors - earlier.errors,
                cpuNs - earlier.cpuNs,
                allocatedBytes - earlier.allocatedBytes,
                polls - earlier.polls,
                usefulPolls - earlier.usefulPolls);
    }

    /** Returns these costs with the message counters of a later snapshot. */
    public ServerStatistics withCountsOf(final ServerStatistics later) {
        return new ServerStatistics(
                later.messages, later.bytes, later.wrong, later.errors, cpuNs, allocatedBytes, polls, usefulPolls);
    }

    /**
     * As one line.
     *
     * @return what {@link #parse(String)} reads.
     */
    public String line() {
        return "messages=" + messages + " bytes=" + bytes + " wrong=" + wrong + " errors=" + errors + " cpuNs=" + cpuNs
                + " allocatedBytes=" + allocatedBytes + " polls=" + polls + " usefulPolls=" + usefulPolls;
    }

    /**
     * From one line; figures that are missing are 0.
     *
     * @param line {@code name=value} pairs, separated by a space.
     * @throws NumberFormatException if a value is no number.
     */
    public static ServerStatistics parse(final String line) {
        final Map<String, Long> values = ControlLine.parseCounters(line);
        return new ServerStatistics(
                values.getOrDefault("messages", 0L),
                values.getOrDefault("bytes", 0L),
                values.getOrDefault("wrong", 0L),
                values.getOrDefault("errors", 0L),
                values.getOrDefault("cpuNs", 0L),
                values.getOrDefault("allocatedBytes", 0L),
                values.getOrDefault("polls", 0L),
                values.getOrDefault("usefulPolls", 0L));
    }

    /**
     * How often one thread polled, and how often it found something. One thread counts, in variables of its own, and adds here once in
     * many polls; any thread reads. The stores need no fence, because nobody waits for them.
     */
    static final class PollCounter {
        private final AtomicLong polls = new AtomicLong();
        private final AtomicLong useful = new AtomicLong();

        /** By the polling thread only. */
        void add(final long morePolls, final long moreUseful) {
            polls.lazySet(polls.getPlain() + morePolls);
            useful.lazySet(useful.getPlain() + moreUseful);
        }

        long polls() {
            return polls.get();
        }

        long useful() {
            return useful.get();
        }
    }

    /** What disturbs the process of a server, from when somebody first asks. Used by the thread that answers. */
    public static final class ServerNoise {
        private @Nullable NoiseMeter meter;

        ServerNoise() {}

        void begin() {
            NoiseMeter running = meter;
            if (running == null) {
                running = new NoiseMeter(HostFiles.ofThisHost());
                meter = running;
            }
            running.begin();
        }

        String end() {
            return meter == null
                    ? HostFiles.UNAVAILABLE + "nobody asked before"
                    : JsonLine.of(meter.end().texts());
        }

        /**
         * Reads what {@link Server#endNoise()} gave.
         *
         * @return the report, or empty if there is only a reason.
         */
        public static Optional<NoiseReport> parse(final String line) {
            final Map<String, String> texts = JsonLine.parse(line);
            return texts.isEmpty() ? Optional.empty() : Optional.of(NoiseReport.parse(texts));
        }
    }
}
