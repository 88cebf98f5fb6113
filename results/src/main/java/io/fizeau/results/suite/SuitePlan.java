package io.fizeau.results.suite;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * How a run plans a suite, and which options the suite supports beyond its benchmark's parameters. Immutable.
 *
 * @param minWarmupSeconds the min warm-up of a fork; 0 leaves it to the profile.
 * @param minMeasuredSeconds the min measurement time of a fork; 0 leaves it to the profile.
 * @param budgetMinutes the min time budget for the default transports; 0 leaves it to the profile.
 * @param roundsDivisor divides the rounds of the quick profile, and of a thorough link grid, if the user selects neither
 *     transports nor variants; at least 1.
 * @param layers the layers that the suite measures over a selected transport that has none of them, such as {@code raft}.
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

    private static final SuitePlan CUSTOM_DEFAULTS = STANDARD.with(SuiteTrait.OWN_DEFAULTS);

    /** An emulated link drops too few packets in less than 5 s. */
    private static final SuitePlan EMULATED_LINK =
            CUSTOM_DEFAULTS.withMinDurations(0, 5).withBudget(35, 2);

    static final SuitePlan SLICED = STANDARD.with(SuiteTrait.SLICEABLE);
    static final SuitePlan LATENCY = SLICED.with(SuiteTrait.NOISE_FLOOR);
    /** Throughput is a quotient of totals, so it needs more slices than a median to average out host stalls. */
    static final SuitePlan THROUGHPUT = SLICED.withMinDurations(0, 2).withBudget(0, 3);

    static final SuitePlan BASELINE = STANDARD;
    static final SuitePlan OPEN_LOOP_LOSSES =
            EMULATED_LINK.withLinks(LinkGrid.OPEN_LOOP).with(SuiteTrait.PIPELINED);
    static final SuitePlan CLOSED_LOOP_LOSSES =
            EMULATED_LINK.withLinks(LinkGrid.CLOSED_LOOP).with(SuiteTrait.NEEDS_RELIABLE);
    static final SuitePlan GOODPUT = EMULATED_LINK.withLinks(LinkGrid.GOODPUT);
    static final SuitePlan BLACKOUT = EMULATED_LINK.withLinks(LinkGrid.BLACKOUT).with(SuiteTrait.CONTROLS_LINK);
    static final SuitePlan CONNECTIONS = CUSTOM_DEFAULTS.withBudget(30, 2).with(SuiteTrait.NEEDS_RELIABLE);
    static final SuitePlan FAN_OUT = CONNECTIONS.with(SuiteTrait.NEEDS_DUPLEX);
    static final SuitePlan CONSENSUS = CUSTOM_DEFAULTS.withBudget(15, 1).withLayers("raft", "multi-paxos");
    static final SuitePlan BALANCING =
            CUSTOM_DEFAULTS.withMinDurations(0, 5).withBudget(20, 1).with(SuiteTrait.PLACES_SERVERS);
    static final SuitePlan CODECS = CUSTOM_DEFAULTS.withBudget(12, 1);

    static final SuitePlan COMPRESSION = CUSTOM_DEFAULTS
            .withBudget(12, 1)
            .withLinks(LinkGrid.COMPRESSION)
            .with(SuiteTrait.REPLACES_IMPAIRMENT)
            .with(SuiteTrait.NEEDS_KERNEL_PROTOCOL)
            .with(SuiteTrait.CONTROLS_LINK)
            .withLayers("lz4", "zstd");

    /** An iteration needs several faults. */
    static final SuitePlan FAILOVER = CUSTOM_DEFAULTS
            .withMinDurations(0, 5)
            .withBudget(15, 1)
            .withLayers("raft?electionTimeout=100ms", "multi-paxos?electionTimeout=100ms");

    /** Most of the JDK's TLS code is not compiled after one second. */
    static final SuitePlan SECURITY =
            CUSTOM_DEFAULTS.withMinDurations(4, 0).withBudget(40, 2).with(SuiteTrait.SLICEABLE);

    /** Copies the lists. Manifests of earlier versions lack the last four components. */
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

    /** Returns whether the suite always measures over an emulated link, unless it runs between hosts. */
    @JsonIgnore
    public boolean isOverLink() {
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

    private SuitePlan withBudget(final int minutes, final int divisor) {
        return new SuitePlan(minWarmupSeconds, minMeasuredSeconds, minutes, divisor, traits, layers, grid);
    }

    private SuitePlan withLayers(final String... specs) {
        return new SuitePlan(
                minWarmupSeconds, minMeasuredSeconds, budgetMinutes, roundsDivisor, traits, List.of(specs), grid);
    }

    private SuitePlan withLinks(final LinkGrid links) {
        return new SuitePlan(minWarmupSeconds, minMeasuredSeconds, budgetMinutes, roundsDivisor, traits, layers, links);
    }
}
