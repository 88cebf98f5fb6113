package io.fizeau.transports.aeron;

import io.aeron.ChannelUriStringBuilder;
import io.aeron.CommonContext;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Settings;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** The user's Aeron channel URI parameters, which apply to every publication and subscription of a node. Stateless. */
final class ChannelParameters {
    static final Option<String> OPTION =
            Option.text("channel", "", "Aeron channel URI parameters, such as pub-wnd=256k|linger=0");

    private ChannelParameters() {}

    /**
     * Validates the parameters, and moves those that have an equivalent option into that option. Aeron itself ignores
     * unknown parameters, so a misspelt one would silently measure the default.
     *
     * @param equivalents the options by URI parameter name.
     * @param forwarded the parameters that are passed to Aeron unchanged.
     * @throws TransportException if a parameter is unsupported, malformed, or set twice.
     */
    static Settings resolve(
            final Settings settings, final Map<String, Option<?>> equivalents, final Set<String> forwarded) {
        if (settings.get(OPTION).isEmpty()) {
            return settings;
        }
        Settings resolved = settings;
        final Map<String, String> remaining = new LinkedHashMap<>();
        for (final String parameter : settings.get(OPTION).split("\\|", -1)) {
            final String[] pair = parameter.split("=", 2);
            final Option<?> option = equivalents.get(pair[0]);
            if (pair.length < 2 || (option == null && !forwarded.contains(pair[0]))) {
                final Set<String> supported = new TreeSet<>(forwarded);
                supported.addAll(equivalents.keySet());
                throw TransportException.badRequest("channel parameter '" + parameter
                        + (pair.length < 2 ? "' is not name=value" : "' is not supported")
                        + ": join parameters with '|'. These keep the transport's guarantees: "
                        + String.join(", ", supported));
            }
            if (option == null ? remaining.containsKey(pair[0]) : resolved.isGiven(option)) {
                throw TransportException.badRequest(
                        "channel parameter '" + parameter + "' sets a value that the spec already sets");
            }
            if (option == null) {
                remaining.put(pair[0], validated(parameter));
            } else {
                resolved = resolved.with(option, pair[1]);
            }
        }
        return resolved.with(OPTION, String.join("|", remaining.values()));
    }

    private static String validated(final String parameter) {
        try {
            new ChannelUriStringBuilder(CommonContext.IPC_CHANNEL + '?' + parameter).validate();
            return parameter;
        } catch (final RuntimeException e) {
            throw TransportException.badRequest(
                    "channel parameter '" + parameter + "' is invalid: " + e.getMessage(), e);
        }
    }
}
