package io.fizeau.results.run;

import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.document.Phrases;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes the messages of a row for headings, such as {@code 200 B requests, 4 KiB responses}. Stateless. */
public final class WorkloadLabel {
    /** The parameter with a size distribution or {@code trace:HASH:ROWS[:FILE_ROWS]}; absent if all messages have one size. */
    public static final String WORKLOAD = "workload";

    /** The parameter with the content hash of the sample files; absent for incompressible bytes. */
    public static final String PAYLOAD = "payload";

    /** The parameter with the message size. In a row with a workload, it is the size of the largest message. */
    public static final String MESSAGE_BYTES = "messageBytes";

    /** The parameter that describes a fixed request, such as {@code GET /items}. The message size of such a row has no meaning. */
    public static final String REQUEST = "request";

    /** The parameters that the label describes. */
    public static final List<String> PARAMS = List.of(MESSAGE_BYTES, WORKLOAD, PAYLOAD, REQUEST);

    private static final String RANGE = "(\\d{1,9}(?:-\\d{1,9})?)";
    private static final Pattern COMPONENT = Pattern.compile(RANGE + "(?:/" + RANGE + ")?(?:@([\\d.]+%))?");
    private static final Pattern TRACE = Pattern.compile("trace:(\\p{XDigit}+):(\\d{1,18})(?::(\\d{1,18}))?");

    private WorkloadLabel() {}

    /** Returns the label of a row's parameters. */
    public static String of(final Map<String, String> params) {
        if (isRequest(params)) {
            return params.getOrDefault(REQUEST, "");
        }
        final String payload = params.getOrDefault(PAYLOAD, "random");
        return Phrases.joinNonEmpty(
                ", ",
                hasWorkload(params)
                        ? workload(params.getOrDefault(WORKLOAD, ""))
                        : params.containsKey(MESSAGE_BYTES) ? params.get(MESSAGE_BYTES) + " B" : "",
                payload.equals("random") ? "" : "samples " + payload);
    }

    /** Returns whether a row measures a server that gets a fixed request, and not a transport. */
    public static boolean isRequest(final Map<String, String> params) {
        return params.containsKey(REQUEST);
    }

    /** Returns the unit of a row's offered rate. */
    public static String rateUnit(final Map<String, String> params) {
        return isRequest(params) ? "requests/s" : "msg/s";
    }

    /** Returns whether the requests and responses of a row have more than one size. */
    public static boolean hasWorkload(final Map<String, String> params) {
        return !params.getOrDefault(WORKLOAD, "none").equals("none") || isRequest(params);
    }

    /** Returns whether the label of a row's message size already describes another of its parameters. */
    public static boolean isCoveredBySize(final Map<String, String> params, final String name) {
        return params.containsKey(MESSAGE_BYTES)
                && (name.equals(WORKLOAD) || name.equals(PAYLOAD) || name.equals(REQUEST));
    }

    private static String workload(final String text) {
        final Matcher trace = TRACE.matcher(text);
        if (trace.matches()) {
            return "trace " + trace.group(1) + " ("
                    + (trace.group(3) == null
                            ? NumberFormats.pluralize(Long.parseLong(trace.group(2)), "row")
                            : "first " + trace.group(2) + " of " + trace.group(3) + " rows")
                    + ')';
        }
        final String[] sizesAndSeed = text.split(":", 2);
        return Stream.of(sizesAndSeed[0].split("\\+", -1))
                        .map(WorkloadLabel::component)
                        .collect(Collectors.joining(" + "))
                + (sizesAndSeed.length > 1 ? ", " + sizesAndSeed[1] : "");
    }

    private static String component(final String text) {
        final Matcher component = COMPONENT.matcher(text);
        if (!component.matches()) {
            return text;
        }
        final String request = range(component.group(1));
        final String percent = component.group(3) == null ? "" : component.group(3) + ' ';
        if (component.group(2) == null) {
            return percent + request;
        }
        final String response = range(component.group(2));
        return percent.isEmpty()
                ? request + " requests, " + response + " responses"
                : percent + request + '/' + response;
    }

    private static String range(final String text) {
        return Stream.of(text.split("-", -1))
                .map(size -> NumberFormats.bytes(Integer.parseInt(size)))
                .collect(Collectors.joining("-"));
    }
}
