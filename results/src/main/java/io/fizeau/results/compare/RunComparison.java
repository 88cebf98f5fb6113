package io.fizeau.results.compare;

import java.util.List;

/**
 * The comparison of the absolute values of two sides.
 *
 * @param comparisons one comparison for each metric of each row, in the order in which the rows ran.
 * @param differences the differences between the manifests of baseline and candidate.
 * @param errors one error for each metric that could not be compared.
 * @param refusals one sentence for each reason why some or all rows are compared only if the user forces it.
 */
public record RunComparison(
        ComparisonSide base,
        ComparisonSide candidate,
        ComparisonDesign design,
        List<MetricComparison> comparisons,
        List<ManifestDifference> differences,
        List<String> errors,
        List<String> refusals) {}
