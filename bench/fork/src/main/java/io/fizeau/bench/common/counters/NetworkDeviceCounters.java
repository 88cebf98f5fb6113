package io.fizeau.bench.common.counters;

import io.fizeau.core.host.HostFiles;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Reads the traffic per network device in this process's network namespace from {@code /proc/net/dev}. On
 * a single-device link, the count covers both directions, including IP and transport headers and ACKs.
 */
final class NetworkDeviceCounters {
    static final String DEVICES_FILE = "/proc/net/dev";
    private static final int TX_BYTES_FIELD = 8;

    private NetworkDeviceCounters() {}

    /** Returns the transmitted bytes by device name, or the reason why they are unavailable. */
    static CounterSet sentBytes(final String text) {
        return column(text, TX_BYTES_FIELD);
    }

    /** Returns the transmitted packets. With segmentation offload, as on loopback, one may hold many segments. */
    static CounterSet sentPackets(final String text) {
        return column(text, TX_BYTES_FIELD + 1);
    }

    static CounterSet receivedBytes(final String text) {
        return column(text, 0);
    }

    static CounterSet receivedPackets(final String text) {
        return column(text, 1);
    }

    private static CounterSet column(final String text, final int field) {
        if (!HostFiles.isAvailable(text)) {
            return CounterSet.unavailable(text);
        }
        final Map<String, Long> countsByDevice = new LinkedHashMap<>();
        text.lines().forEach(line -> {
            final int colon = line.indexOf(':');
            final String[] fields = line.substring(colon + 1).strip().split("\\s+", -1);
            if (colon > 0 && fields.length > field && fields[field].chars().allMatch(Character::isDigit)) {
                countsByDevice.put(line.substring(0, colon).strip(), Long.parseLong(fields[field]));
            }
        });
        return countsByDevice.isEmpty()
                ? CounterSet.unavailable(DEVICES_FILE + " lists no device")
                : CounterSet.of(countsByDevice);
    }
}
