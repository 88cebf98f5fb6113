package io.fizeau.bench.server;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/** Encodes counters as space-separated {@code name=value} pairs for the control protocol. Stateless. */
final class CounterLine {
    private CounterLine() {}

    static String format(final Map<String, Long> counters) {
        return counters.entrySet().stream()
                .map(entry -> entry.getKey() + '=' + entry.getValue())
                .collect(Collectors.joining(" "));
    }

    static Map<String, Long> parse(final String line) {
        final Map<String, Long> counters = new LinkedHashMap<>();
        for (final String pair : line.strip().split(" ", -1)) {
            final int equalsIndex = pair.indexOf('=');
            if (equalsIndex > 0) {
                counters.put(pair.substring(0, equalsIndex), Long.parseLong(pair.substring(equalsIndex + 1)));
            }
        }
        return counters;
    }
}
