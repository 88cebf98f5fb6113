package io.fizeau.bench.coordinator.experiment;

import io.fizeau.core.error.TransportException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds a number with thousands separators in a list whose elements are separated by commas. Stateless. */
public final class DigitGroups {
    /** Matches at the start of each candidate, because candidates may overlap. */
    private static final Pattern NUMBER = Pattern.compile("(?<![\\w.])(?=([1-9]\\d{0,2}(?:,\\d{3}(?![\\d.])){1,3}))");

    private static final int GROUP_LENGTH = ",000".length();

    private DigitGroups() {}

    /**
     * Checks a list as it was typed, and returns it.
     *
     * @throws TransportException if a group has a leading zero, or if groups form a power of two.
     */
    public static String requireNone(final String name, final String list) {
        for (final Matcher matcher = NUMBER.matcher(list); matcher.find(); ) {
            final String groups = matcher.group(1);
            for (int end = groups.length(); end > GROUP_LENGTH; end -= GROUP_LENGTH) {
                final String number = groups.substring(0, end);
                final long value = Long.parseLong(number.replace(",", ""));
                if (Long.bitCount(value) == 1 || number.matches("\\d+,0.*")) {
                    throw ambiguous(
                            name, number, list.substring(matcher.start() + end).replaceFirst("(?s)\\P{Alpha}.*", ""));
                }
            }
        }
        return list;
    }

    /**
     * Checks an element of a YAML list, in which a comma is more likely to separate thousands, and returns it.
     *
     * @throws TransportException if it is a number with groups.
     */
    static String requireNoneInElement(final String name, final String element) {
        final Matcher matcher = NUMBER.matcher(element);
        if (matcher.lookingAt()) {
            throw ambiguous(name, matcher.group(1), element.substring(matcher.end(1)));
        }
        return element;
    }

    private static TransportException ambiguous(final String name, final String number, final String unit) {
        return TransportException.badRequest(
                name + ": " + number + unit + " is ambiguous: write " + number.replace(",", "") + unit
                        + " for one value, or \"" + number.replaceAll(",0{0,2}", ", ") + unit + "\" for a list");
    }
}
