package io.fizeau.results.artifact;

import io.fizeau.results.stats.RatioEstimate;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Formats claim results, one per line. Broken claims come last, where they are most visible. Stateless. */
final class ClaimTable {
    private static final List<ClaimVerdict> VERDICT_ORDER =
            List.of(ClaimVerdict.RECORDED, ClaimVerdict.HOLDS, ClaimVerdict.INCONCLUSIVE, ClaimVerdict.BROKEN);

    private ClaimTable() {}

    static List<String> format(final List<ClaimResult> results) {
        final int idWidth =
                maxWidth(results.stream().map(result -> result.claim().id()).toList());
        final int claimedColumnWidth =
                maxWidth(results.stream().map(ClaimTable::formatClaimed).toList());
        final List<String> lines = new ArrayList<>();
        lines.add(String.format(
                Locale.ROOT,
                "%-12s  %-" + idWidth + "s  %-" + claimedColumnWidth + "s  measured (95 %%)",
                "verdict",
                "claim",
                "claimed"));
        for (final ClaimVerdict verdict : VERDICT_ORDER) {
            results.stream()
                    .filter(result -> result.verdict() == verdict)
                    .map(result -> String.format(
                                    Locale.ROOT,
                                    "%-12s  %-" + idWidth + "s  %-" + claimedColumnWidth + "s  %s",
                                    verdict,
                                    result.claim().id(),
                                    formatClaimed(result),
                                    formatMeasured(result))
                            .stripTrailing())
                    .forEach(lines::add);
        }
        results.stream()
                .filter(result -> result.verdict() == ClaimVerdict.BROKEN)
                .forEach(result -> lines.addAll(details(result)));
        lines.add(summary(results));
        return lines;
    }

    private static int maxWidth(final List<String> cells) {
        return cells.stream().mapToInt(String::length).max().orElse(0);
    }

    private static String formatClaimed(final ClaimResult result) {
        final Optional<ClaimCriterion> criterion = result.claim().criterion();
        if (criterion.isEmpty()) {
            return "";
        }
        final double low = criterion.get().lowerBound();
        final double high = criterion.get().upperBound();
        final String unit = criterion.get().unit();
        if (Double.isInfinite(low)) {
            return "at most " + formatQuantity(high, unit);
        }
        return Double.isInfinite(high)
                ? "at least " + formatQuantity(low, unit)
                : formatQuantity(low, unit) + " to " + formatQuantity(high, unit);
    }

    private static String formatMeasured(final ClaimResult result) {
        final String explanation = result.verdict() == ClaimVerdict.BROKEN ? "" : result.explanation();
        if (result.estimate().isEmpty()) {
            return result.verdict() == ClaimVerdict.RECORDED ? "not checked: " + explanation : explanation;
        }
        final RatioEstimate estimate = result.estimate().get();
        final String unit = result.claim().criterion().map(ClaimCriterion::unit).orElse("");
        return formatQuantity(estimate.ratio(), unit)
                + (estimate.pairs() < 2
                        ? ""
                        : " (" + formatQuantity(estimate.low(), unit) + " to " + formatQuantity(estimate.high(), unit)
                                + ", " + estimate.pairs() + " forks)")
                + (explanation.isEmpty() ? "" : "; " + explanation);
    }

    private static List<String> details(final ClaimResult result) {
        final List<String> lines = new ArrayList<>();
        lines.add("");
        lines.add(result.verdict() + " " + result.claim().id() + ", "
                + result.claim().doc() + ": \"" + result.claim().quote() + "\"");
        result.claim()
                .criterion()
                .ifPresent(criterion -> lines.add("  " + criterion.runName() + ": " + criterion.selector()
                        + criterion
                                .denominator()
                                .map(denominator -> ", over " + denominator)
                                .orElse("")));
        if (!result.explanation().isEmpty()) {
            lines.add("  " + result.explanation());
        }
        return lines;
    }

    private static String summary(final List<ClaimResult> results) {
        final StringBuilder text = new StringBuilder();
        for (final ClaimVerdict verdict : ClaimVerdict.values()) {
            final long count = results.stream()
                    .filter(result -> result.verdict() == verdict)
                    .count();
            text.append(text.isEmpty() ? "" : ", ").append(count).append(' ').append(verdict);
        }
        return "\n" + text;
    }

    /** Formats a value, scaling times and rates with an SI prefix. */
    private static String formatQuantity(final double value, final String unit) {
        return switch (unit) {
            case "ns" ->
                value >= 1e6
                        ? formatThreeDigits(value / 1e6) + " ms"
                        : value >= 1e3 ? formatThreeDigits(value / 1e3) + " us" : formatThreeDigits(value) + " ns";
            case "1/s" ->
                value >= 1e6 ? formatThreeDigits(value / 1e6) + " M/s" : formatThreeDigits(value / 1e3) + " k/s";
            default -> formatThreeDigits(value) + ' ' + unit;
        };
    }

    private static String formatThreeDigits(final double value) {
        return Double.isFinite(value)
                ? new BigDecimal(value).round(new MathContext(3)).toPlainString()
                : "-";
    }
}
