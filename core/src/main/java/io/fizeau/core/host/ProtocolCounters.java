package io.fizeau.core.host;

import java.util.LinkedHashMap;
import java.util.Map;

/** A parser of the kernel's protocol counters in {@code /proc/net/snmp} and {@code /proc/net/netstat}. */
public final class ProtocolCounters {
    private ProtocolCounters() {}

    /**
     * Parses the counters of one protocol, which consist of a line of names and a line of values.
     *
     * @param text the file content.
     * @param protocol the line prefix before the colon.
     * @return the values by name. Values that cannot be parsed are omitted.
     */
    public static Map<String, Long> parse(final String text, final String protocol) {
        final String[][] lines = text.lines()
                .filter(line -> line.startsWith(protocol + ": "))
                .map(line -> line.split(" ", -1))
                .toArray(String[][]::new);
        final Map<String, Long> values = new LinkedHashMap<>();
        for (int i = 1; lines.length > 1 && i < Math.min(lines[0].length, lines[1].length); i++) {
            try {
                values.put(lines[0][i], Long.parseLong(lines[1][i]));
            } catch (final NumberFormatException e) {
                // Skip a non-numeric column and keep the others.
                values.remove(lines[0][i]);
            }
        }
        return values;
    }
}
