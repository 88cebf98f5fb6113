package io.fizeau.bench.coordinator.plan;

import io.fizeau.results.compare.Verdict;
import io.fizeau.results.suite.LinkGrid;
import io.fizeau.results.suite.Suite;
import io.fizeau.results.suite.SuiteTrait;
import io.fizeau.results.suite.Suites;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Locale;

/** A preset for the duration of a run, which determines the smallest difference that the run can detect. */
@SuppressWarnings("ImmutableEnumChecker") // the lists come from List.of
public enum Profile {
    /** The default run: short forks, and one impaired link that applies only to the suites that need a link. */
    OVERVIEW(5, 600, 600, List.of(32), List.of("batched"), Duration.ofMinutes(6), Duration.ofMinutes(10)),
    /** A run of a few minutes. Default transports that exceed the time budget are skipped. */
    QUICK(6, 1_000, 1_000, List.of(32), List.of("batched"), Duration.ofSeconds(450), Duration.ofMinutes(10)),
    /** A run of less than an hour with the default suites and transports. */
    STANDARD(10, 3_000, 5_000, List.of(32), List.of("each", "batched"), Duration.ofHours(3), Duration.ofHours(1)),
    /** A run of several hours. */
    THOROUGH(
            20,
            5_000,
            10_000,
            List.of(32, 256, 1024),
            List.of("each", "batched"),
            Duration.ofDays(1),
            Duration.ofHours(8));

    /**
     * The offered rate of the overview profile's open-loop benchmark over an emulated link. The rate yields enough
     * messages and losses to estimate p99.
     */
    static final String OVERVIEW_RATE = "1k";

    private static final Duration OVERVIEW_LINK_MEASUREMENT_TIME = Duration.ofSeconds(2);

    private static final int MAX_QUICK_CONNECTIONS = 1_000;

    private final int rounds;
    private final long warmupMs;
    private final long measurementMs;
    private final List<Integer> sizesBytes;
    private final List<String> sends;
    private final Duration budget;
    private final Duration timeLimit;

    Profile(
            final int rounds,
            final long warmupMs,
            final long measurementMs,
            final List<Integer> sizesBytes,
            final List<String> sends,
            final Duration budget,
            final Duration timeLimit) {
        this.rounds = rounds;
        this.warmupMs = warmupMs;
        this.measurementMs = measurementMs;
        this.sizesBytes = sizesBytes;
        this.sends = sends;
        this.budget = budget;
        this.timeLimit = timeLimit;
    }

    /** Returns the lower-case name used on the command line and in the manifest. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the number of rounds of a suite that takes part in every round. */
    public int rounds() {
        return rounds;
    }

    /** Returns the number of rounds of a suite if the user selected transports or variants. */
    int rounds(final Suite suite) {
        // The overview profile gives the most rounds to the smallest difference: the round-trip times of TCP and Aeron.
        return this == OVERVIEW && !suite.equals(Suites.ROUND_TRIP) ? Verdict.MIN_ROUNDS : rounds;
    }

    /** Returns the number of rounds of a suite if the user selected neither transports nor variants; at least 1. */
    int roundsWithDefaultTransports(final Suite suite) {
        if (this == QUICK && suite.plan().has(SuiteTrait.CLUSTER)) {
            return Verdict.MIN_ROUNDS;
        }
        final boolean isReduced =
                this == QUICK || (this == THOROUGH && suite.plan().usesEmulatedLink());
        return isReduced ? Math.max(1, rounds / suite.plan().roundsDivisor()) : rounds;
    }

    /** Returns the fixed part of the warm-up of a suite's fork. */
    public Duration warmup(final Suite suite) {
        return Duration.ofMillis(Math.max(1_000L * suite.plan().minWarmupSeconds(), warmupMs));
    }

    /** Returns the measurement time of a suite's fork. */
    public Duration measurementTime(final Suite suite) {
        if (this == OVERVIEW && suite.equals(Suites.ONE_WAY)) {
            return Duration.ofMillis(measurementMs);
        }
        return isShortened(suite)
                ? OVERVIEW_LINK_MEASUREMENT_TIME
                : Duration.ofMillis(Math.max(1_000L * suite.plan().minMeasuredSeconds(), measurementMs));
    }

    /**
     * Returns whether this profile runs a suite as one short scenario with a fixed warm-up, instead of running its
     * whole {@link LinkGrid}.
     */
    boolean isShortened(final Suite suite) {
        return this == OVERVIEW && suite.plan().usesEmulatedLink();
    }

    /** Returns the default time limit of a sequential run. */
    public Duration timeLimit() {
        return timeLimit;
    }

    /** Returns the default message sizes. */
    public List<Integer> sizesBytes() {
        return sizesBytes;
    }

    /** Returns the default values of the {@code sends} parameter, as written in specs. */
    public List<String> sends() {
        return sends;
    }

    /**
     * Returns the time budget for all rounds of the default transports. Transports that exceed it are skipped and
     * reported.
     */
    public Duration budget() {
        return budget;
    }

    /** Returns the larger of {@link #budget()} and the budgets that the given suites declare. */
    public Duration budget(final Collection<Suite> suites) {
        return suites.stream()
                .map(suite -> Duration.ofMinutes(suite.plan().budgetMinutes()))
                .reduce(budget, (max, suiteBudget) -> max.compareTo(suiteBudget) < 0 ? suiteBudget : max);
    }

    /**
     * Filters a benchmark's default connection counts. The quick and overview profiles exclude high counts, because
     * connecting takes too long.
     */
    List<String> connections(final List<String> counts) {
        return this == QUICK || this == OVERVIEW
                ? counts.stream()
                        .filter(count -> Integer.parseInt(count) <= MAX_QUICK_CONNECTIONS)
                        .toList()
                : counts;
    }
}
