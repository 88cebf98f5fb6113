package io.fizeau.results.compare;

import java.util.Comparator;
import java.util.List;

/**
 * A manifest field that differs between the baseline and the candidate of a comparison.
 *
 * @param field the path, such as {@code host.cpuModel}.
 * @param base the baseline's value; distinct values of several runs are joined, and a missing one is empty.
 * @param candidate the candidate's value, in the same form.
 */
public record ManifestDifference(String field, String base, String candidate) {
    /** Puts the CPU and the network first, because they change every value and a short list has room for few fields. */
    public static final Comparator<ManifestDifference> SETUP_FIRST = Comparator.comparingInt(ManifestDifference::rank);

    private static final List<String> SETUP_FIELDS =
            List.of("host.cpuModel", "host.availableProcessors", "topology", "impairment", "path");

    private int rank() {
        return SETUP_FIELDS.contains(field) ? SETUP_FIELDS.indexOf(field) : SETUP_FIELDS.size();
    }
}
