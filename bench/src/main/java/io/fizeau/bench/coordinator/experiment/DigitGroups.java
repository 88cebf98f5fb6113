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
                    throw TransportException.badRequest(name + ": " + number + " is ambiguous: write " + value
                            + " for one value, or \"" + number.replaceAll(",0{0,2}", ", ") + "\" for a list");
                }
            }
        }
        return list;
    }
}
