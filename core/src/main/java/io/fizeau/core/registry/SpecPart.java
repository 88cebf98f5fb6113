package io.fizeau.core.registry;

import io.fizeau.core.error.TransportException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * One component of a {@link TransportSpec}: a transport or layer with its options.
 *
 * @param name the name of the transport or layer.
 * @param options the decoded option values by name, in spec order.
 */
public record SpecPart(String name, Map<String, String> options) {
    private static final Pattern NAME_PATTERN = Pattern.compile("[a-z][a-z0-9-]*");
    private static final Pattern PERCENT_ENCODED_PATTERN = Pattern.compile("(?:%[0-9a-fA-F]{2})+");
    private static final String UNRESERVED_CHARACTERS = "-._~/:@";

    /** Validates the name. */
    public SpecPart {
        if (!NAME_PATTERN.matcher(name).matches()) {
            throw TransportException.badRequest("'" + name
                    + "' is not a valid transport or layer name: use lower-case letters, digits and"
                    + " hyphens, as in tcp-nio");
        }
        options = Collections.unmodifiableMap(new LinkedHashMap<>(options));
    }

    static SpecPart parse(final String text) {
        final int queryIndex = text.indexOf('?');
        if (queryIndex < 0) {
            return new SpecPart(text, Map.of());
        }
        final Map<String, String> options = new LinkedHashMap<>();
        for (final String pair : text.substring(queryIndex + 1).split("&", -1)) {
            final int equalsIndex = pair.indexOf('=');
            if (equalsIndex <= 0) {
                throw TransportException.badRequest(
                        "'" + pair + "' in '" + text + "' is not a valid option: write name=value, joined by '&'");
            }
            final String name = pair.substring(0, equalsIndex);
            if (options.put(name, decode(pair.substring(equalsIndex + 1))) != null) {
                throw TransportException.badRequest("option " + name + " is given twice in '" + text + "'");
            }
        }
        return new SpecPart(text.substring(0, queryIndex), options);
    }

    String text() {
        return options.entrySet().stream()
                .map(option -> option.getKey() + '=' + encode(option.getValue()))
                .collect(Collectors.joining("&", options.isEmpty() ? name : name + '?', ""));
    }

    /** Reverses {@link #encode}. */
    public static String decode(final String value) {
        return PERCENT_ENCODED_PATTERN
                .matcher(value)
                .replaceAll(
                        match -> Matcher.quoteReplacement(URLDecoder.decode(match.group(), StandardCharsets.UTF_8)));
    }

    /** Returns the value of an option as a spec string has it, percent-encoded. */
    public static String encode(final String value) {
        final StringBuilder text = new StringBuilder();
        for (final byte b : value.getBytes(StandardCharsets.UTF_8)) {
            final char c = (char) (b & 0xff);
            if (c < 0x80 && (Character.isLetterOrDigit(c) || UNRESERVED_CHARACTERS.indexOf(c) >= 0)) {
                text.append(c);
            } else {
                text.append(String.format(Locale.ROOT, "%%%02x", b & 0xff));
            }
        }
        return text.toString();
    }
}
