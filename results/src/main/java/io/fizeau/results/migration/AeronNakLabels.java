package io.fizeau.results.migration;

import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Corrects the labels of a stored result that has Aeron's counter {@code retransmits}. That counter holds answered NAKs, so the
 * retransmissions of such a result are no packets, and the drops that were inferred from them are unknown. The counter identifies
 * such a result, because a JMH file has no version of Fizeau. Stateless.
 */
public final class AeronNakLabels {
    private static final String OF_CLIENT = "aeron.client:retransmits";
    private static final String OF_SERVER = "aeron.server:retransmits";
    private static final String INFERRED_DROPS = "network:drops.norm";
    private static final Map<String, String> TRUE_LABELS = Map.ofEntries(
            Map.entry(OF_CLIENT, "aeron.client:naksAnswered"),
            Map.entry(OF_SERVER, "aeron.server:naksAnswered"),
            Map.entry("retransmissions", "naksAnswered"),
            Map.entry("wire:retransmissions.norm", "wire:naksAnswered.norm"));

    private AeronNakLabels() {}

    /** Changes the secondary results in place. */
    public static <T> void correct(final Map<String, T> secondary) {
        if (!secondary.containsKey(OF_CLIENT) && !secondary.containsKey(OF_SERVER)) {
            return;
        }
        secondary.remove(INFERRED_DROPS);
        TRUE_LABELS.forEach((stored, label) -> {
            final T metric = secondary.remove(stored);
            if (metric != null) {
                secondary.put(label, metric);
            }
        });
    }

    /** Returns the query that corrects a store's table with the column {@code metric}, given its table {@code forks}. */
    static String sql(final String table, final String forks) {
        final String labels = TRUE_LABELS.entrySet().stream()
                .map(label -> "WHEN '" + label.getKey() + "' THEN '" + label.getValue() + "'")
                .collect(Collectors.joining(" "));
        return String.format(Locale.ROOT, """
                SELECT * EXCLUDE (has_naks) REPLACE (if(has_naks, CASE metric %s ELSE metric END, metric) AS metric)
                FROM %s LEFT JOIN (SELECT DISTINCT run, row, true AS has_naks FROM %s WHERE metric IN ('%s', '%s')) USING (run, row)
                WHERE has_naks IS NULL OR metric <> '%s'
                """, labels, table, forks, OF_CLIENT, OF_SERVER, INFERRED_DROPS);
    }
}
