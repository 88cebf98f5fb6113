package io.fizeau.results.run;

import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.document.NumberParser;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The value of the parameter {@code rate}: a constant rate, or steps that repeat, as in {@code 1k/9s;4k/1s}. Immutable.
 *
 * @param steps in the user's order; a single one for a constant rate.
 */
public record OfferedRate(List<Step> steps) {
    /** The most steps. Each has its own latency histogram. */
    public static final int MAX_STEPS = 16;

    /** The form of steps, for an error message. */
    public static final String STEPS_SYNTAX = "2 to " + MAX_STEPS
            + " steps of different rates, each of 10ms or more and together of at most 10m, such as '1k/9s;4k/1s'";

    private static final double NS_PER_SECOND = 1e9;
    private static final double MIN_STEP_NS = 1e7;
    private static final double MAX_PERIOD_NS = 600e9;

    /** A rate, which may be 0, and how long it lasts. */
    public record Step(double ratePerSecond, long durationNs) {
        /** Returns its mean number of messages. */
        public double messageCount() {
            return ratePerSecond * durationNs / NS_PER_SECOND;
        }

        /** Returns a label such as {@code 4000/s for 1.00 s}. */
        public String label() {
            return (ratePerSecond == 0 ? "0" : NumberFormats.rate(ratePerSecond)) + "/s for "
                    + NumberFormats.duration((double) durationNs);
        }
    }

    /** Copies the list. */
    public OfferedRate {
        steps = List.copyOf(steps);
    }

    /** Returns a constant rate. */
    public static OfferedRate constant(final double ratePerSecond) {
        return new OfferedRate(List.of(new Step(ratePerSecond, (long) NS_PER_SECOND)));
    }

    /** Parses a value; empty if it is malformed. The caller checks the range of the rates. */
    public static Optional<OfferedRate> parse(final String text) {
        if (!text.contains("/")) {
            return Optional.of(NumberParser.count(text))
                    .filter(rate -> !rate.isNaN())
                    .map(OfferedRate::constant);
        }
        final List<Step> steps = new ArrayList<>();
        for (final String step : text.split(";", MAX_STEPS)) {
            final String[] parts = step.split("/", 2);
            final double ratePerSecond = NumberParser.count(parts[0]);
            final double durationNs = parts.length == 2 ? NumberParser.durationNs(parts[1].strip()) : Double.NaN;
            if (!(ratePerSecond >= 0 && durationNs >= MIN_STEP_NS && durationNs <= MAX_PERIOD_NS)) {
                return Optional.empty();
            }
            steps.add(new Step(ratePerSecond, (long) durationNs));
        }
        return Optional.of(new OfferedRate(steps))
                .filter(rate -> rate.periodNs() <= MAX_PERIOD_NS
                        && steps.stream().anyMatch(step -> step.ratePerSecond != rate.peakPerSecond()));
    }

    /** Returns the steps of a row; empty if its rate is constant, or it has none. */
    public static Optional<OfferedRate> stepsOf(final Map<String, String> params) {
        return parse(params.getOrDefault("rate", "")).filter(OfferedRate::hasSteps);
    }

    /** Returns whether the rate changes. */
    public boolean hasSteps() {
        return steps.size() > 1;
    }

    /** Returns the time after which the steps repeat. */
    public long periodNs() {
        return steps.stream().mapToLong(Step::durationNs).sum();
    }

    /** Returns the mean rate of a period. */
    public double meanPerSecond() {
        return hasSteps()
                ? steps.stream().mapToDouble(Step::messageCount).sum() * NS_PER_SECOND / periodNs()
                : peakPerSecond();
    }

    /** Returns the highest rate. */
    public double peakPerSecond() {
        return steps.stream().mapToDouble(Step::ratePerSecond).max().orElseThrow();
    }

    /**
     * Returns the indices of the steps in the order of a measurement. That begins where the load is furthest behind its mean. Every
     * queue that sustains the mean rate is empty there, so one period has each backlog from its start until it has drained.
     */
    public List<Integer> measuredOrder() {
        int first = 0;
        double lead = 0;
        double minLead = 0;
        for (int i = 0; i < steps.size() - 1; i++) {
            lead += (steps.get(i).ratePerSecond - meanPerSecond()) * steps.get(i).durationNs;
            if (lead < minLead) {
                minLead = lead;
                first = i + 1;
            }
        }
        final List<Integer> order = new ArrayList<>();
        for (int i = 0; i < steps.size(); i++) {
            order.add((first + i) % steps.size());
        }
        return order;
    }

    /** Returns whether the rate falls after a step, so that a backlog can drain. */
    public boolean fallsAfter(final int index) {
        return steps.get((index + 1) % steps.size()).ratePerSecond < steps.get(index).ratePerSecond;
    }
}
