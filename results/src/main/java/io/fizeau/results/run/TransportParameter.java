package io.fizeau.results.run;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The parts of a row's transport spec, such as {@code aeron-udp?mtu=8192+crc32c}. Immutable.
 *
 * @param name the name of the transport; empty if the row has none.
 * @param options the options of the transport, without those of its layers.
 * @param topLayer the name of the outermost layer; empty if there is none.
 */
public record TransportParameter(String name, Map<String, String> options, String topLayer) {
    /** Parses a spec. It never fails, because the spec of a received run can be any text. */
    public static TransportParameter parse(final String spec) {
        final List<String> stack = SpecOptions.parse(spec).stack();
        return new TransportParameter(
                stack.get(0),
                new TreeMap<>(SpecOptions.parse(spec.split("\\+", 2)[0]).values()),
                stack.size() > 1 ? stack.get(stack.size() - 1) : "");
    }
}
