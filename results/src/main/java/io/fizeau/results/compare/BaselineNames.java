package io.fizeau.results.compare;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the transport that {@code --baseline} abbreviates. Stateless. */
public final class BaselineNames {
    private BaselineNames() {}

    /**
     * Returns the spec that equals a name, or else the only one that adds options or layers to it. Empty if there is none, or more
     * than one.
     */
    public static Optional<String> match(final String name, final Collection<String> specs) {
        if (specs.contains(name)) {
            return Optional.of(name);
        }
        final List<String> matches = specs.stream()
                .distinct()
                .filter(spec -> spec.replaceAll("\\?[^+]*", "").equals(name)
                        || Stream.of("?", "&", "+").map(name::concat).anyMatch(spec::startsWith))
                .toList();
        return matches.size() == 1 ? Optional.of(matches.get(0)) : Optional.empty();
    }
}
