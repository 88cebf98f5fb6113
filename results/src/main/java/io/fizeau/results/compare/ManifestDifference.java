package io.fizeau.results.compare;

/**
 * A manifest field that differs between the baseline and the candidate of a comparison.
 *
 * @param field the path, such as {@code host.cpuModel}.
 * @param base the baseline's value; distinct values of several runs are joined, and a missing one is empty.
 * @param candidate the candidate's value, in the same form.
 */
public record ManifestDifference(String field, String base, String candidate) {}
