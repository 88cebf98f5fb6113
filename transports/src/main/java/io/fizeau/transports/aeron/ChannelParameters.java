package io.fizeau.transports.aeron;

import io.aeron.ChannelUriStringBuilder;
import io.aeron.CommonContext;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Settings;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The user's Aeron channel URI parameters, which apply to every publication and subscription of a node. Stateless. */
final class ChannelParameters {
    static final Option<String> OPTION =
            Option.text("channel", "", "Aeron channel URI parameters, such as pub-wnd=256k|linger=0");

    private ChannelParameters() {}

    /**
     * Validates the parameters, and replaces each parameter that has an equivalent transport option with that option.
     * Aeron itself ignores unknown parameters, so with a misspelt parameter the benchmark would silently measure the
     * default.
     *
     * @param equivalentOptions the equivalent options by URI parameter name.
     * @param forwardedNames the names of the parameters that are passed to Aeron unchanged.
     * @throws TransportException if a parameter is unsupported, malformed, or set twice.
     */
    static Settings resolve(
            final Settings settings, final Map<String, Option<?>> equivalentOptions, final Set<String> forwardedNames) {
        if (settings.get(OPTION).isEmpty()) {
            return settings;
        }
        Settings resolvedSettings = settings;
        final Map<String, String> remainingParameters = new LinkedHashMap<>();
        for (final String parameter : settings.get(OPTION).split("\\|", -1)) {
            final String[] nameAndValue = parameter.split("=", 2);
            final Option<?> option = equivalentOptions.get(nameAndValue[0]);
            if (nameAndValue.length < 2 || (option == null && !forwardedNames.contains(nameAndValue[0]))) {
                final Set<String> supportedNames = new TreeSet<>(forwardedNames);
                supportedNames.addAll(equivalentOptions.keySet());
                throw TransportException.badRequest("channel parameter '" + parameter
                        + (nameAndValue.length < 2
                                ? "' is not name=value: join parameters with '|'"
                                : "' is not supported")
                        + ". These keep the transport's guarantees: "
                        + String.join(", ", supportedNames));
            }
            if (option == null
                    ? remainingParameters.containsKey(nameAndValue[0])
                    : resolvedSettings.isExplicit(option)) {
                throw TransportException.badRequest(
                        "channel parameter '" + parameter + "' sets a value that the spec already sets");
            }
            if (option == null) {
                remainingParameters.put(nameAndValue[0], requireValid(parameter));
            } else {
                resolvedSettings = resolvedSettings.with(option, nameAndValue[1]);
            }
        }
        return resolvedSettings.with(OPTION, String.join("|", remainingParameters.values()));
    }

    /** Returns the value of one of some parameters that are joined by {@code |}. */
    static Optional<String> value(final String parameters, final String name) {
        return Stream.of(parameters.split("\\|", -1))
                .filter(parameter -> parameter.startsWith(name + '='))
                .map(parameter -> parameter.substring(name.length() + 1))
                .findFirst();
    }

    private static String requireValid(final String parameter) {
        try {
            new ChannelUriStringBuilder(CommonContext.IPC_CHANNEL + '?' + parameter).validate();
            return parameter;
        } catch (final RuntimeException e) {
            throw TransportException.badRequest(
                    "channel parameter '" + parameter + "' is invalid: " + e.getMessage(), e);
        }
    }
}
