package io.fizeau.results.document;

import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds phrases from optional parts. Stateless. */
public final class Phrases {
    private Phrases() {}

    /** Joins the non-empty parts with the separator. */
    public static String joinNonEmpty(final String separator, final String... parts) {
        return Stream.of(parts).filter(part -> !part.isEmpty()).collect(Collectors.joining(separator));
    }
}
