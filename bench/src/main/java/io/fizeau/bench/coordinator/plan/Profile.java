package io.fizeau.bench.coordinator.plan;

import io.fizeau.results.compare.Verdict;
import io.fizeau.results.suite.Suite;
import io.fizeau.results.suite.Suites;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Locale;

/** How much time a run takes, and so how small a difference it can tell. */
@SuppressWarnings("ImmutableEnumChecker") // the lists come from List.of
public enum Profile {
    /** The default run: short forks, and one impaired link that applies only to the suites that need a link. */
    OVERVIEW(5, 600, 600, List.of(32), List.of("gathered"), Duration.ofMinutes(6), Duration.ofMinutes(10)),
    /** A few minutes; the number of transports gives way to the time. */
    QUICK(6, 1_000, 1_000, List.of(32), List.of("gathered"), Duration.ofSeconds(450), Duration.ofMinutes(10)),
    /** Under an hour for the default set. */
    STANDARD(10, 3_000, 5_000, List.of(32), List.of("each", "gathered"), Duration.ofHours(3), Duration.ofHours(1)),
    /** Hours. */
    THOROUGH(
            20,
            5_000,
            10_000,
            List.of(32, 256, 1024),
            List.of("each", "gathered"),
            Duration.ofDays(1),
            Duration.ofHours(8));

    /** The overview's open loop over a link: enough messages and losses for a p99. */
    static final String OVERVIEW_RATE = "1k";

    private static final Duration OVERVIEW_OVER_LINK = Duration.ofSeconds(2);

    private static final int MOST_CONNECTIONS_IN_QUICK = 1_000;

    private final int rounds;
    private final long warmupMs;
    private final long measuredMs;
    private final List<Integer> sizesBytes;
    private final List<String> sends;
    private final Duration budget;
    private final Duration timeLimit;

    Profile(
            final int rounds,
            final long warmupMs,
            final long measuredMs,
            final List<Integer> sizesBytes,
            final List<String> sends,
            final Duration budget,
            final Duration timeLimit) {
        this.rounds = rounds;
        this.warmupMs = warmupMs;
        this.measuredMs = measuredMs;
        this.sizesBytes = sizesBytes;
        this.sends = sends;
        this.budget = budget;
        this.timeLimit = timeLimit;
    }

    /**
     * Its name on the command line and in the manifest.
     *
     * @return lower case.
     */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /**
     * How many rounds.
     *
     * @return the rounds of a suite that takes part in all of them.
     */
    public int rounds() {
        return rounds;
    }

    /** Returns the rounds of a suite in a run that selects its transports or variants. */
    int rounds(final Suite suite) {
        // The overview spends its time on the closest comparison, the round trips of TCP and Aeron.
        return this == OVERVIEW && !suite.equals(Suites.ROUND_TRIP) ? Verdict.MIN_ROUNDS : rounds;
    }

    /** Returns the rounds of a suite in a run that selects neither transports nor variants; at least 1. */
    int surveyRounds(final Suite suite) {
        final boolean isReduced =
                this == QUICK || (this == THOROUGH && suite.plan().isOverLink());
        return isReduced ? Math.max(1, rounds / suite.plan().roundsDivisor()) : rounds;
    }

    /** Returns the fixed part of the warm-up of a suite's fork. */
    public Duration warmup(final Suite suite) {
        return Duration.ofMillis(Math.max(1_000L * suite.plan().minWarmupSeconds(), warmupMs));
    }

    /** Returns the measurement time of a suite's fork. */
    public Duration measured(final Suite suite) {
        if (this == OVERVIEW && suite.equals(Suites.ONE_WAY)) {
            return Duration.ofMillis(measuredMs);
        }
        return isShortened(suite)
                ? OVERVIEW_OVER_LINK
                : Duration.ofMillis(Math.max(1_000L * suite.plan().minMeasuredSeconds(), measuredMs));
    }

    /** Returns whether a suite gets one short scenario and a fixed warm-up instead of its grid of links. */
    boolean isShortened(final Suite suite) {
        return this == OVERVIEW && suite.plan().isOverLink();
    }

    /** Returns the default time limit of a sequential run. */
    public Duration timeLimit() {
        return timeLimit;
    }

    /**
     * The message sizes.
     *
     * @return bytes.
     */
    public List<Integer> sizesBytes() {
        return sizesBytes;
    }

    /**
     * The values of the parameter {@code sends}, for benchmarks that have it.
     *
     * @return names as in spec strings.
     */
    public List<String> sends() {
        return sends;
    }

    /**
     * Returns the time budget of the default set of transports. Those that exceed it are skipped and reported.
     *
     * @return the time for all rounds.
     */
    public Duration budget() {
        return budget;
    }

    /**
     * The same for suites of which some have transports of their own, whose grid takes more.
     *
     * @param suites those of the run.
     * @return the time for all rounds.
     */
    public Duration budget(final Collection<Suite> suites) {
        return suites.stream()
                .map(suite -> Duration.ofMinutes(suite.plan().budgetMinutes()))
                .reduce(budget, (most, own) -> most.compareTo(own) < 0 ? own : most);
    }

    /**
     * How many connections, of those that a benchmark has as its default.
     *
     * @param counts the benchmark's.
     * @return in the quick profile those that are set up in no time.
     */
    List<String> connections(final List<String> counts) {
        return this == QUICK || this == OVERVIEW
                ? counts.stream()
                        .filter(count -> Integer.parseInt(count) <= MOST_CONNECTIONS_IN_QUICK)
                        .toList()
                : counts;
    }
}
