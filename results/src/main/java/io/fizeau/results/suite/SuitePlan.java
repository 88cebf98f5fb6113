package io.fizeau.results.suite;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The planning settings of a suite: durations, time budget, traits, layers and links. Immutable.
 *
 * @param minWarmupSeconds the minimum warm-up time of a fork; 0 uses the profile's value.
 * @param minMeasuredSeconds the minimum measurement time of a fork; 0 uses the profile's value.
 * @param budgetMinutes the minimum time budget for the default transports; 0 uses the profile's value.
 * @param roundsDivisor divides the round count in the quick profile, and in the thorough profile if the suite uses an
 *     emulated link. At least 1. It applies only if the user selects neither transports nor variants.
 * @param layers the layers under test, such as {@code raft}; added to each selected transport unless its spec already
 *     names one.
 * @param grid the emulated links that the suite measures by default.
 */
public record SuitePlan(
        int minWarmupSeconds,
        int minMeasuredSeconds,
        int budgetMinutes,
        int roundsDivisor,
        List<SuiteTrait> traits,
        List<String> layers,
        LinkGrid grid) {
    /** Measures the run's transports and sizes, with the profile's times and rounds. */
    public static final SuitePlan STANDARD = new SuitePlan(0, 0, 0, 1, List.of(), List.of(), LinkGrid.NONE);

    private static final SuitePlan OWN_DEFAULTS = STANDARD.with(SuiteTrait.OWN_DEFAULTS);

    /**
     * The plan for suites on an emulated link. Forks measure for at least 5 s, because a shorter fork sees too few
     * packet losses.
     */
    private static final SuitePlan EMULATED_LINK =
            OWN_DEFAULTS.withMinDurations(0, 5).withBudgetMinutes(35).withRoundsDivisor(2);

    static final SuitePlan SLICED = STANDARD.with(SuiteTrait.SLICEABLE);
    static final SuitePlan LATENCY = SLICED.with(SuiteTrait.NOISE_FLOOR);
    /** Forks measure for at least 2 s, because host stalls affect mean throughput more than median latency. */
    static final SuitePlan THROUGHPUT = SLICED.withMinDurations(0, 2).withRoundsDivisor(3);

    static final SuitePlan BASELINE = STANDARD;
    static final SuitePlan OPEN_LOOP_LOSSES =
            EMULATED_LINK.withLinks(LinkGrid.OPEN_LOOP).with(SuiteTrait.PIPELINED);
    static final SuitePlan CLOSED_LOOP_LOSSES =
            EMULATED_LINK.withLinks(LinkGrid.CLOSED_LOOP).with(SuiteTrait.NEEDS_RELIABLE);
    static final SuitePlan GOODPUT = EMULATED_LINK.withLinks(LinkGrid.GOODPUT);
    static final SuitePlan BLACKOUT = EMULATED_LINK.withLinks(LinkGrid.BLACKOUT).with(SuiteTrait.CONTROLS_LINK);
    static final SuitePlan CONNECTIONS =
            OWN_DEFAULTS.withBudgetMinutes(30).withRoundsDivisor(2).with(SuiteTrait.NEEDS_RELIABLE);

    /** The plan for fan-out. Forks measure for at least 5 s, because a slow subscriber must first fill its buffers. */
    static final SuitePlan FAN_OUT =
            OWN_DEFAULTS.withMinDurations(0, 5).withBudgetMinutes(20).with(SuiteTrait.NEEDS_DUPLEX);

    private static final SuitePlan CLUSTER = OWN_DEFAULTS
            .with(SuiteTrait.CLUSTER)
            .with(SuiteTrait.PLACES_SERVERS)
            .withLayers("raft", "multi-paxos");

    static final SuitePlan CONSENSUS = CLUSTER.withMinDurations(0, 2);
    static final SuitePlan BALANCING =
            OWN_DEFAULTS.withMinDurations(0, 5).withBudgetMinutes(20).with(SuiteTrait.PLACES_SERVERS);
    static final SuitePlan CODECS = OWN_DEFAULTS.withBudgetMinutes(12);

    static final SuitePlan COMPRESSION = OWN_DEFAULTS
            .withBudgetMinutes(12)
            .withLinks(LinkGrid.COMPRESSION)
            .with(SuiteTrait.REPLACES_IMPAIRMENT)
            .with(SuiteTrait.NEEDS_KERNEL_PROTOCOL)
            .with(SuiteTrait.CONTROLS_LINK)
            .withLayers("lz4", "zstd");

    /** The plan for failover. Forks measure for at least 4 s, which covers two faults with the default timeout. */
    static final SuitePlan FAILOVER = CLUSTER.withMinDurations(0, 4);

    /**
     * The plan for security. Forks warm up for at least 4 s, because most of the JDK's TLS code is not yet compiled
     * after one second.
     */
    static final SuitePlan SECURITY = OWN_DEFAULTS
            .withMinDurations(4, 0)
            .withBudgetMinutes(40)
            .withRoundsDivisor(2)
            .with(SuiteTrait.SLICEABLE);

    /** Copies the lists. Defaults roundsDivisor, traits, layers and grid, which older manifests omit. */
    public SuitePlan {
        roundsDivisor = Math.max(1, roundsDivisor);
        traits = List.copyOf(Objects.requireNonNullElse(traits, List.of()));
        layers = List.copyOf(Objects.requireNonNullElse(layers, List.of()));
        grid = Objects.requireNonNullElse(grid, LinkGrid.NONE);
    }

    /** Returns whether the suite has a trait. */
    public boolean has(final SuiteTrait trait) {
        return traits.contains(trait);
    }

    /** Returns whether single-host runs of the suite use an emulated link by default. */
    @JsonIgnore
    public boolean usesEmulatedLink() {
        return !grid.standard().isEmpty();
    }

    /** Returns a copy with one more trait. */
    public SuitePlan with(final SuiteTrait trait) {
        final List<SuiteTrait> allTraits =
                Stream.concat(traits.stream(), Stream.of(trait)).distinct().toList();
        return new SuitePlan(
                minWarmupSeconds, minMeasuredSeconds, budgetMinutes, roundsDivisor, allTraits, layers, grid);
    }

    private SuitePlan withMinDurations(final int warmupSeconds, final int measuredSeconds) {
        return new SuitePlan(warmupSeconds, measuredSeconds, budgetMinutes, roundsDivisor, traits, layers, grid);
    }

    private SuitePlan withBudgetMinutes(final int minutes) {
        return new SuitePlan(minWarmupSeconds, minMeasuredSeconds, minutes, roundsDivisor, traits, layers, grid);
    }

    private SuitePlan withRoundsDivisor(final int divisor) {
        return new SuitePlan(minWarmupSeconds, minMeasuredSeconds, budgetMinutes, divisor, traits, layers, grid);
    }

    private SuitePlan withLayers(final String... specs) {
        return new SuitePlan(
                minWarmupSeconds, minMeasuredSeconds, budgetMinutes, roundsDivisor, traits, List.of(specs), grid);
    }

    private SuitePlan withLinks(final LinkGrid links) {
        return new SuitePlan(minWarmupSeconds, minMeasuredSeconds, budgetMinutes, roundsDivisor, traits, layers, links);
    }
}
