package io.fizeau.results.table;

import io.fizeau.results.document.Figures;
import io.fizeau.results.suite.Suites;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** What lost packets do to the p99 of each transport, beside the same link without loss. Stateless. */
final class LossAnswers {
    private static final String IMPAIR = "impair";
    private static final String LOSS = "(up\\.|down\\.)?(loss|burst|gilbert|drops|blackout)=.*";
    private static final String NONE = "none";

    private LossAnswers() {}

    /** {@return one sentence for each kind of loop and each link that loses packets; none without a row to compare with} */
    static List<String> of(final List<SuiteLine> lines) {
        final Map<String, List<String>> changes = new LinkedHashMap<>();
        for (final SuiteLine line : lines) {
            if (line.suite().label().equals(Suites.LOSSES) && line.reasons().isEmpty()) {
                without(line, lines)
                        .ifPresent(other -> changes.computeIfAbsent(line.heading(), any -> new ArrayList<>())
                                .add(name(line, lines) + ' ' + Figures.duration(line.value("p99Ns")) + " instead of "
                                        + Figures.duration(other.value("p99Ns"))));
            }
        }
        return changes.entrySet().stream()
                .map(change -> "raw p99 with and without loss, " + change.getKey() + ": "
                        + String.join("; ", change.getValue()) + '.')
                .toList();
    }

    /** With the settings of TCP only where lines differ in them. */
    private static String name(final SuiteLine line, final List<SuiteLine> lines) {
        final boolean isOnly = lines.stream()
                        .filter(other -> other.transport().equals(line.transport())
                                && other.heading().equals(line.heading()))
                        .count()
                == 1;
        return isOnly ? line.transport() : line.transport() + " (" + line.variant() + ')';
    }

    /** The line of the same measurement over the same link without loss. */
    private static Optional<SuiteLine> without(final SuiteLine line, final List<SuiteLine> lines) {
        final String impair = line.key().param(IMPAIR);
        final String link = withoutLoss(impair);
        // A row over a perfect link leaves TCP as the host has it.
        final List<String> ignored = link.equals(NONE) ? List.of(IMPAIR, "congestion", "rtoMin") : List.of(IMPAIR);
        return lines.stream()
                .filter(other -> !link.equals(impair)
                        && other.key().benchmark().equals(line.key().benchmark())
                        && other.key().param(IMPAIR).equals(link)
                        && others(other, ignored).equals(others(line, ignored))
                        && other.value("p99Ns").isPresent()
                        && other.reasons().isEmpty())
                .findFirst();
    }

    private static Map<String, String> others(final SuiteLine line, final Collection<String> names) {
        final Map<String, String> params = new TreeMap<>(line.key().params());
        params.keySet().removeAll(names);
        return params;
    }

    private static String withoutLoss(final String impair) {
        final String rest = Arrays.stream(impair.split(":"))
                .filter(word -> !word.matches(LOSS))
                .collect(Collectors.joining(":"));
        return rest.isEmpty() ? NONE : rest.startsWith("seed=") ? NONE + ':' + rest : rest;
    }
}
