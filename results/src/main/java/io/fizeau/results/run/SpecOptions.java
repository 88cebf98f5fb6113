package io.fizeau.results.run;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The options of a transport spec and of its layers. Immutable.
 *
 * @param stack the names of the transport and its layers.
 * @param values in the order of the spec. A layer's option has the layer's name and a dot as its prefix.
 */
public record SpecOptions(List<String> stack, Map<String, String> values) {
    /** Parses a spec. It never fails, because the spec of a received run can be any text. */
    public static SpecOptions parse(final String spec) {
        final List<String> stack = new ArrayList<>();
        final Map<String, String> values = new LinkedHashMap<>();
        for (final String part : spec.split("\\+", -1)) {
            final String[] nameAndOptions = part.split("[?&]", -1);
            for (int i = 1; i < nameAndOptions.length; i++) {
                final String[] option = nameAndOptions[i].split("=", 2);
                values.put(
                        (stack.isEmpty() ? "" : nameAndOptions[0] + '.') + option[0],
                        option.length > 1 ? Variant.readable(option[1]) : "");
            }
            stack.add(nameAndOptions[0]);
        }
        return new SpecOptions(List.copyOf(stack), Collections.unmodifiableMap(values));
    }

    /** Returns what the specs of one grid share: all but the values. */
    public List<List<String>> shape() {
        return List.of(stack, List.copyOf(values.keySet()));
    }
}
