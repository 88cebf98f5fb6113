package io.fizeau.bench.plan;

import io.fizeau.results.suite.Suite;
import io.fizeau.results.suite.Suites;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Locale;

/** How much time a run takes, and so how small a difference it can tell. */
@SuppressWarnings("ImmutableEnumChecker") // the lists come from List.of
public enum Profile {
    /** A few minutes; the number of transports gives way to the time. */
    QUICK(6, 1, 1, List.of(32), List.of("gathered"), Duration.ofSeconds(450)),
    /** Under an hour for the default set. */
    STANDARD(10, 3, 5, List.of(32), List.of("each", "gathered"), Duration.ofHours(3)),
    /** Hours. */
    THOROUGH(20, 5, 10, List.of(32, 256, 1024), List.of("each", "gathered"), Duration.ofDays(1));

    private static final int MOST_CONNECTIONS_IN_QUICK = 1_000;

    private final int rounds;
    private final int warmupSeconds;
    private final int measuredSeconds;
    private final List<Integer> sizesBytes;
    private final List<String> sends;
    private final Duration budget;

    Profile(
            final int rounds,
            final int warmupSeconds,
            final int measuredSeconds,
            final List<Integer> sizesBytes,
            final List<String> sends,
            final Duration budget) {
        this.rounds = rounds;
        this.warmupSeconds = warmupSeconds;
        this.measuredSeconds = measuredSeconds;
        this.sizesBytes = sizesBytes;
        this.sends = sends;
        this.budget = budget;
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

    /**
     * How many of a run's rounds a suite takes part in. In the quick profile, round trips and the open loop take part in all, so that there
     * are enough for a verdict; one-way rows in a third, and the others in half. In the thorough one, those over a bad link take part in
     * half, because their grid is large.
     *
     * @return at least 1.
     */
    public int roundsOf(final Suite suite, final int runRounds) {
        final int divisor = switch (this) {
            case QUICK ->
                suite.equals(Suites.ROUND_TRIP) || suite.equals(Suites.OPEN_LOOP)
                        ? 1
                        : suite.equals(Suites.ONE_WAY) ? 3 : 2;
            case STANDARD -> 1;
            case THOROUGH -> suite.plan().isOverLink() ? 2 : 1;
        };
        return Math.max(1, runRounds / divisor);
    }

    /**
     * Warm-up of one fork of a suite.
     *
     * @return seconds.
     */
    public int warmupSeconds(final Suite suite) {
        return Math.max(suite.plan().leastWarmupSeconds(), warmupSeconds);
    }

    /**
     * Measurement of one fork of a suite.
     *
     * @return seconds.
     */
    public int measuredSeconds(final Suite suite) {
        return Math.max(suite.plan().leastMeasuredSeconds(), measuredSeconds);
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
     * What the default set of transports may take; what does not fit is left out and named.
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
                .map(suite -> Duration.ofMinutes(suite.plan().leastMinutes()))
                .reduce(budget, (most, own) -> most.compareTo(own) < 0 ? own : most);
    }

    /**
     * How many connections, of those that a benchmark has as its default.
     *
     * @param counts the benchmark's.
     * @return in the quick profile those that are set up in no time.
     */
    List<String> connections(final List<String> counts) {
        return this == QUICK
                ? counts.stream()
                        .filter(count -> Integer.parseInt(count) <= MOST_CONNECTIONS_IN_QUICK)
                        .toList()
                : counts;
    }
}
