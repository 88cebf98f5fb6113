package io.fizeau.results.artifact;

import io.fizeau.results.metric.ForkMetrics;
import io.fizeau.results.metric.RowMetric;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.run.PackedRun;
import io.fizeau.results.run.ResultsException;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.stats.RatioEstimate;
import io.fizeau.results.validity.Validity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Checks the claims in the docs against the reference runs. A value is the geometric mean over forks, and a ratio pairs
 * forks by round. Both have a 95% confidence interval from Student's t on the logarithms ({@link RatioEstimate}). A
 * claim holds if the interval is entirely within the claimed bounds, and is broken if the interval is entirely outside
 * them. A claim about an invalid row is inconclusive. Not thread-safe.
 */
final class ClaimChecker {
    private final Path projectRoot;
    private final ReferenceDirectory referenceDirectory;
    private final Map<String, Run> runs = new HashMap<>();

    ClaimChecker(final Path projectRoot) {
        this.projectRoot = projectRoot;
        this.referenceDirectory = new ReferenceDirectory(projectRoot);
    }

    List<ClaimResult> check(final List<Claim> claims) {
        final List<ClaimResult> results = new ArrayList<>();
        for (final Claim claim : claims) {
            try {
                results.add(check(claim));
            } catch (final ResultsException e) {
                results.add(inconclusive(claim, String.valueOf(e.getMessage()).replace(projectRoot + "/", "")));
            }
        }
        return results;
    }

    private ClaimResult check(final Claim claim) {
        if (!normalizeWhitespace(readPage(claim)).contains(normalizeWhitespace(claim.quote()))) {
            return broken(claim, "the page does not contain the quote: update the page or the claim");
        }
        if (claim.criterion().isEmpty()) {
            return new ClaimResult(claim, ClaimVerdict.RECORDED, Optional.empty(), claim.reproductionNote());
        }
        final ClaimCriterion criterion = claim.criterion().get();
        final Path runPath = referenceDirectory.resolve(criterion.runName());
        if (!Files.exists(runPath) && PackedRun.resolveArchive(runPath).isEmpty()) {
            return broken(
                    claim,
                    "there is no run " + criterion.runName() + ": results/reference/artifact --only "
                            + criterion.runName() + " creates it");
        }
        final Run run = runs.computeIfAbsent(criterion.runName(), name -> RunReader.read(runPath));
        final Optional<String> rowError = Stream.concat(
                        Stream.of(criterion.selector()), criterion.denominator().stream())
                .filter(selector -> matchingRows(run, selector).size() != 1)
                .map(selector -> "the run has " + matchingRows(run, selector).size() + " rows " + selector.benchmark()
                        + ' ' + new TreeMap<>(selector.params()))
                .findFirst();
        if (rowError.isPresent()) {
            return broken(claim, rowError.get());
        }
        final Row row = row(run, criterion.selector());
        final RowMetric metric = findMetric(row, criterion.selector());
        final RatioEstimate estimate;
        if (criterion.denominator().isPresent()) {
            final Row denominatorRow = row(run, criterion.denominator().get());
            final RowMetric denominator =
                    findMetric(denominatorRow, criterion.denominator().get());
            if (!metric.unit().equals(denominator.unit()) && !(isTime(metric.unit()) && isTime(denominator.unit()))) {
                return inconclusive(claim, "the metrics are in " + metric.unit() + " and " + denominator.unit());
            }
            estimate = ratio(row, metric, denominatorRow, denominator);
        } else if (metric.unit().equals(criterion.unit())) {
            estimate = absoluteEstimate(row, metric);
        } else {
            return inconclusive(claim, "the metric is in " + metric.unit() + " and the claim in " + criterion.unit());
        }
        final int uncertainForkCount =
                ForkMetrics.summarize(row, metric.forkMetric()).uncertainCount();
        final ClaimResult result = evaluate(claim, criterion, estimate);
        return uncertainForkCount > 0 && result.verdict() == ClaimVerdict.HOLDS
                ? new ClaimResult(
                        claim,
                        ClaimVerdict.INCONCLUSIVE,
                        Optional.of(estimate),
                        metric.id() + " is uncertain in " + uncertainForkCount + " forks: too few messages")
                : result;
    }

    private static ClaimResult evaluate(
            final Claim claim, final ClaimCriterion criterion, final RatioEstimate estimate) {
        if (estimate.pairs() < 2) {
            return new ClaimResult(
                    claim,
                    ClaimVerdict.INCONCLUSIVE,
                    Optional.of(estimate),
                    estimate.pairs() + " fork has a value: no confidence interval");
        }
        if (estimate.low() >= criterion.lowerBound() && estimate.high() <= criterion.upperBound()) {
            return new ClaimResult(claim, ClaimVerdict.HOLDS, Optional.of(estimate), "");
        }
        final boolean isOutside = estimate.high() < criterion.lowerBound() || estimate.low() > criterion.upperBound();
        return new ClaimResult(
                claim,
                isOutside ? ClaimVerdict.BROKEN : ClaimVerdict.INCONCLUSIVE,
                Optional.of(estimate),
                isOutside ? "" : "the confidence interval spans the bound: use more rounds");
    }

    /** Returns the result for a claim whose quote, run or row is missing. */
    private static ClaimResult broken(final Claim claim, final String explanation) {
        return new ClaimResult(claim, ClaimVerdict.BROKEN, Optional.empty(), explanation);
    }

    private static ClaimResult inconclusive(final Claim claim, final String explanation) {
        return new ClaimResult(claim, ClaimVerdict.INCONCLUSIVE, Optional.empty(), explanation);
    }

    private String readPage(final Claim claim) {
        final Path pagePath = projectRoot.resolve(claim.doc());
        try {
            return Files.readString(pagePath);
        } catch (final IOException e) {
            throw ResultsException.unreadable(pagePath, e);
        }
    }

    private static String normalizeWhitespace(final String text) {
        return text.replaceAll("\\s+", " ").strip();
    }

    private static List<Row> matchingRows(final Run run, final MetricSelector selector) {
        return run.rows().stream()
                .filter(row -> row.key().simpleName().equals(selector.benchmark()))
                .filter(row -> selector.params().entrySet().stream()
                        .allMatch(p -> row.key().param(p.getKey()).equals(p.getValue())))
                .toList();
    }

    private static Row row(final Run run, final MetricSelector selector) {
        final Row row = matchingRows(run, selector).get(0);
        final Validity validity = Validity.of(run, row);
        if (!validity.isValid()) {
            throw new ResultsException(
                    "the row is INVALID: " + validity.reasons().get(0));
        }
        return row;
    }

    private static RowMetric findMetric(final Row row, final MetricSelector selector) {
        return RowMetrics.find(row, selector.metricName())
                .orElseThrow(() -> new ResultsException("the row has no metric " + selector.metricName()));
    }

    private static RatioEstimate absoluteEstimate(final Row row, final RowMetric metric) {
        final double[] values =
                row.successfulForks().stream().mapToDouble(metric::valueIn).toArray();
        final double[] ones = new double[values.length];
        Arrays.fill(ones, 1);
        return RatioEstimate.paired(ones, values);
    }

    private static RatioEstimate ratio(
            final Row row, final RowMetric metric, final Row denominatorRow, final RowMetric denominatorMetric) {
        final double[][] values = ForkMetrics.valuesByRound(
                denominatorRow,
                fork -> denominatorMetric.valueIn(fork) * nanosPerUnit(denominatorMetric.unit()),
                row,
                fork -> metric.valueIn(fork) * nanosPerUnit(metric.unit()));
        return RatioEstimate.paired(values[0], values[1]);
    }

    private static boolean isTime(final String unit) {
        return unit.equals("ns") || nanosPerUnit(unit) != 1;
    }

    /** Returns the nanoseconds per time unit, or 1 for other units, which must match on both sides. */
    private static double nanosPerUnit(final String unit) {
        return switch (unit) {
            case "s" -> 1e9;
            case "ms" -> 1e6;
            case "us" -> 1e3;
            default -> 1;
        };
    }
}
