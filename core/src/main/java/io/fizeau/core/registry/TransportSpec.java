package io.fizeau.core.registry;

import io.fizeau.core.error.TransportException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A parsed spec, which names a transport, its options and its layers. Immutable.
 *
 * <pre>{@code
 * tcp-nio
 * aeron-udp?mtu=8192
 * tcp-nio?wait=select&sends=batched+crc32c
 * }</pre>
 *
 * <p>The syntax is {@code name[?option=value[&option=value]...]} for the transport, followed by {@code +} and the same
 * syntax for each layer, innermost first. In values, all characters except letters, digits and {@code -._~/:@} are
 * percent-encoded. {@link #parse} requires that only for {@code ,&+%}.
 *
 * @param transport the transport and its options.
 * @param layers the layers and their options, innermost first.
 */
public record TransportSpec(SpecPart transport, List<SpecPart> layers) {
    /** Stores an unmodifiable copy of the list. */
    public TransportSpec {
        layers = List.copyOf(layers);
    }

    /**
     * Parses a spec. Only the syntax is checked; {@link Transports#resolve(String)} validates the names.
     *
     * @throws TransportException if the text is malformed.
     */
    public static TransportSpec parse(final String text) {
        if (text.contains(",")) {
            throw TransportException.badRequest(
                    "spec '" + text + "' must not contain a comma: name one transport, and write %2c inside a value");
        }
        final List<SpecPart> parts =
                Stream.of(text.split("\\+", -1)).map(SpecPart::parse).toList();
        return new TransportSpec(parts.get(0), parts.subList(1, parts.size()));
    }

    /**
     * Returns a copy with one option of the transport set.
     *
     * @param value the value, without percent-encoding.
     */
    public TransportSpec with(final String name, final String value) {
        final Map<String, String> options = new LinkedHashMap<>(transport.options());
        options.put(name, value);
        return new TransportSpec(new SpecPart(transport.name(), options), layers);
    }

    /** Returns the text form, which {@link #parse(String)} converts to an equal spec. */
    public String text() {
        return Stream.concat(Stream.of(transport), layers.stream())
                .map(SpecPart::text)
                .collect(Collectors.joining("+"));
    }

    @Override
    public String toString() {
        return text();
    }
}
