package io.fizeau.bench.common.noise;

import io.fizeau.core.host.HostFiles;
import io.fizeau.core.host.ProtocolCounters;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.function.ToLongFunction;

/**
 * A snapshot of kernel counters; see proc(5). Each string holds a number or the reason why it is unavailable.
 * Immutable.
 *
 * @param stealTicks the steal time in ticks, per CPU.
 * @param involuntarySwitches the involuntary context switches, per thread of this process.
 * @param pressureUs the CPU pressure stall time (PSI "some").
 * @param datagramDrops the UDP receive buffer overflows, IPv4 and IPv6.
 * @param backlogDrops the packets dropped by full backlog queues.
 * @param loadAverage the load average.
 */
record KernelSnapshot(
        Map<String, Long> stealTicks,
        Map<String, Long> involuntarySwitches,
        String pressureUs,
        String datagramDrops,
        String backlogDrops,
        String loadAverage) {
    private static final String STAT = "/proc/stat";
    private static final String TASKS = "/proc/self/task";
    private static final String PRESSURE = "/proc/pressure/cpu";
    private static final String SNMP = "/proc/net/snmp";
    private static final String SNMP6 = "/proc/net/snmp6";
    private static final String SOFTNET = "/proc/net/softnet_stat";
    private static final String LOAD = "/proc/loadavg";
    private static final String INVOLUNTARY_SWITCHES_FIELD = "nonvoluntary_ctxt_switches";
    private static final int STEAL_COLUMN = 8;
    private static final int DROPPED_COLUMN = 1;
    private static final int HEX = 16;
    /** The tick length in /proc/stat. USER_HZ is 100 on every architecture that Java runs on. */
    private static final double TICK_MS = 10;

    private static final double US_PER_MS = 1_000;

    static KernelSnapshot read(final HostFiles files) {
        return new KernelSnapshot(
                parseStealTicks(files.readText(STAT)),
                readInvoluntarySwitches(files),
                parsePressureUs(files.readText(PRESSURE)),
                readDatagramDrops(files),
                parseBacklogDrops(files.readText(SOFTNET)),
                parseLoadAverage(files.readText(LOAD)));
    }

    /**
     * Returns the deltas since an earlier snapshot. A counter that is missing in either snapshot, or that decreased, is
     * unavailable.
     */
    Map<NoiseMetric, NoiseValue> since(final KernelSnapshot earlier) {
        final Map<NoiseMetric, NoiseValue> values = new EnumMap<>(NoiseMetric.class);
        values.put(
                NoiseMetric.STEAL,
                stealTicks.isEmpty() || earlier.stealTicks.isEmpty()
                        ? NoiseValue.unavailable(STAT + " reports no steal time")
                        : NoiseValue.of(stealTicks.entrySet().stream()
                                        .mapToLong(increaseSince(earlier.stealTicks))
                                        .max()
                                        .orElse(0)
                                * TICK_MS));
        values.put(
                NoiseMetric.INVOLUNTARY,
                involuntarySwitches.isEmpty() || earlier.involuntarySwitches.isEmpty()
                        ? NoiseValue.unavailable(TASKS + " reports no " + INVOLUNTARY_SWITCHES_FIELD)
                        : NoiseValue.of(involuntarySwitches.entrySet().stream()
                                .mapToLong(increaseSince(earlier.involuntarySwitches))
                                .sum()));
        values.put(NoiseMetric.PRESSURE, difference(pressureUs, earlier.pressureUs, US_PER_MS));
        values.put(NoiseMetric.DATAGRAM_DROPS, difference(datagramDrops, earlier.datagramDrops, 1));
        values.put(NoiseMetric.BACKLOG_DROPS, difference(backlogDrops, earlier.backlogDrops, 1));
        values.put(NoiseMetric.LOAD, NoiseValue.parse(loadAverage));
        return values;
    }

    /** Returns the increase per key, clamped at zero because thread IDs are reused. New keys start at zero. */
    private static ToLongFunction<Map.Entry<String, Long>> increaseSince(final Map<String, Long> earlier) {
        return entry -> Math.max(0, entry.getValue() - earlier.getOrDefault(entry.getKey(), 0L));
    }

    private static NoiseValue difference(final String current, final String previous, final double divisor) {
        if (!HostFiles.isAvailable(current) || !HostFiles.isAvailable(previous)) {
            return NoiseValue.unavailable(HostFiles.isAvailable(current) ? previous : current);
        }
        final long difference = Long.parseLong(current) - Long.parseLong(previous);
        return difference < 0
                ? NoiseValue.unavailable("the counter fell from " + previous + " to " + current)
                : NoiseValue.of(difference / divisor);
    }

    private static Map<String, Long> parseStealTicks(final String stat) {
        final Map<String, Long> ticks = new HashMap<>();
        stat.lines().filter(line -> line.matches("cpu\\d+ .*")).forEach(line -> {
            final String[] fields = line.split("\\s+", -1);
            if (fields.length > STEAL_COLUMN) {
                addNumber(ticks, fields[0], fields[STEAL_COLUMN]);
            }
        });
        return ticks;
    }

    private static Map<String, Long> readInvoluntarySwitches(final HostFiles files) {
        final Map<String, Long> switches = new HashMap<>();
        for (final String task : files.listNames(TASKS)) {
            // A thread that exits meanwhile has no status file, so its last switches are lost.
            addNumber(switches, task, files.readField(TASKS + '/' + task + "/status", INVOLUNTARY_SWITCHES_FIELD));
        }
        return switches;
    }

    private static void addNumber(final Map<String, Long> counters, final String name, final String text) {
        final long number = parseCounter(text);
        if (number >= 0) {
            counters.put(name, number);
        }
    }

    private static String parsePressureUs(final String text) {
        if (!HostFiles.isAvailable(text)) {
            return text;
        }
        final String someLine = text.lines()
                .filter(line -> line.startsWith("some "))
                .findFirst()
                .orElse("");
        final String total = someLine.substring(someLine.lastIndexOf('=') + 1).strip();
        return parseCounter(total) >= 0 ? total : HostFiles.UNAVAILABLE + PRESSURE + " has no total of 'some'";
    }

    /** Sums the IPv4 and IPv6 drops. The IPv6 file may be missing. */
    private static String readDatagramDrops(final HostFiles files) {
        final String text = files.readText(SNMP);
        if (!HostFiles.isAvailable(text)) {
            return text;
        }
        final long dropped = ProtocolCounters.parse(text, "Udp").getOrDefault("RcvbufErrors", -1L);
        if (dropped >= 0) {
            return Long.toString(dropped + datagramDrops6(files.readText(SNMP6)));
        }
        return HostFiles.UNAVAILABLE + SNMP + " has no RcvbufErrors of Udp";
    }

    private static long datagramDrops6(final String text) {
        return text.lines()
                .map(line -> line.split("\\s+", -1))
                .filter(fields -> fields.length == 2 && fields[0].equals("Udp6RcvbufErrors"))
                .mapToLong(fields -> Math.max(0, parseCounter(fields[1])))
                .sum();
    }

    /** Sums the drops. The file has one hexadecimal line per CPU: processed, dropped, ... */
    private static String parseBacklogDrops(final String text) {
        if (!HostFiles.isAvailable(text)) {
            return text;
        }
        try {
            return Long.toString(text.lines()
                    .map(line -> line.strip().split("\\s+", -1))
                    .filter(fields -> fields.length > DROPPED_COLUMN)
                    .mapToLong(fields -> Long.parseLong(fields[DROPPED_COLUMN], HEX))
                    .sum());
        } catch (final NumberFormatException e) {
            return HostFiles.UNAVAILABLE + SOFTNET + " has an unexpected format";
        }
    }

    private static String parseLoadAverage(final String text) {
        return HostFiles.isAvailable(text) ? text.split("\\s+", 2)[0] : text;
    }

    /** Parses a counter value, or returns -1. */
    private static long parseCounter(final String text) {
        try {
            return Long.parseLong(text.strip());
        } catch (final NumberFormatException e) {
            return -1;
        }
    }
}
