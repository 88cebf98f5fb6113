package io.fizeau.results.run;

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
        final String[] parts = spec.split("\\+", -1);
        final String[] nameAndOptions = parts[0].split("[?&]", -1);
        final Map<String, String> options = new TreeMap<>();
        for (int i = 1; i < nameAndOptions.length; i++) {
            final String[] option = nameAndOptions[i].split("=", 2);
            options.put(option[0], option.length > 1 ? Variant.readable(option[1]) : "");
        }
        final String topLayer = parts.length > 1 ? parts[parts.length - 1].split("\\?", -1)[0] : "";
        return new TransportParameter(nameAndOptions[0], options, topLayer);
    }
}
