package io.fizeau.results.run;

import java.util.Map;

/**
 * Corrects the labels of a stored result that has Aeron's counter {@code retransmits}. That counter holds answered NAKs, so the
 * retransmissions of such a result are no packets, and the drops that were inferred from them are unknown. Stateless.
 */
final class AeronNakLabels {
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
    static void correct(final Map<String, JmhMetric> secondary) {
        if (!secondary.containsKey(OF_CLIENT) && !secondary.containsKey(OF_SERVER)) {
            return;
        }
        secondary.remove(INFERRED_DROPS);
        TRUE_LABELS.forEach((stored, label) -> {
            final JmhMetric metric = secondary.remove(stored);
            if (metric != null) {
                secondary.put(label, metric);
            }
        });
    }
}
