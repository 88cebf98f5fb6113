package io.fizeau.bench.coordinator.experiment;

import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.HEADER;

import io.fizeau.transports.http.HttpClientOptions;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The request headers of an experiment. A run stores its specs, so they have only {@linkplain HttpClientOptions#HEADERS keys} for the values. Stateless. */
public final class RequestHeaders {
    private static final Pattern SYNTAX = Pattern.compile("([\\w!#$%&'*+.^`|~-]+):([\\t -~]*)");
    private static final String SEPARATOR = ": ";

    private RequestHeaders() {}

    /** Returns the value for each key, given {@link ExperimentKeys#HEADER} of an {@linkplain ServerSpecs#expand expanded} experiment. */
    public static Map<String, String> valuesByKey(final List<String> headers) {
        final Map<String, String> values = new LinkedHashMap<>();
        headers.forEach(header -> values.put(key(header, headers), header.split(SEPARATOR, 2)[1]));
        return values;
    }

    /** Returns the key of one of the distinct headers of an experiment. */
    static String key(final String header, final List<String> headers) {
        final String name = HttpClientOptions.headerName(header);
        final int index = headers.stream()
                .filter(other -> HttpClientOptions.headerName(other).equals(name))
                .toList()
                .indexOf(header);
        return index == 0 ? name : name + ':' + (index + 1);
    }

    static String normalize(final String text) {
        final Matcher header = SYNTAX.matcher(text);
        HEADER.rejectIf(!header.matches(), "must have the form 'NAME: VALUE', in ASCII");
        HEADER.rejectIf(
                containsName(List.of("Content-Length", "Transfer-Encoding"), text),
                "cannot set " + header.group(1) + ", which follows from --body");
        return header.group(1) + SEPARATOR + header.group(2).strip();
    }

    /** Returns whether one of the headers has the name of the given one. */
    static boolean containsName(final List<String> headers, final String header) {
        return headers.stream()
                .map(HttpClientOptions::headerName)
                .anyMatch(HttpClientOptions.headerName(header)::equalsIgnoreCase);
    }

    /** Returns the defaults whose names are not overridden, and the overrides. */
    static List<String> merge(final List<String> defaults, final List<String> overrides) {
        return Stream.concat(defaults.stream().filter(header -> !containsName(overrides, header)), overrides.stream())
                .toList();
    }
}
