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
public record Plan(
        int minWarmupSeconds,
        int minMeasuredSeconds,
        int budgetMinutes,
        int roundsDivisor,
        List<Trait> traits,
        List<String> layers,
        LinkGrid grid) {
    /** Measures the run's transports and sizes, with the profile's times and rounds. */
    public static final Plan STANDARD = new Plan(0, 0, 0, 1, List.of(), List.of(), LinkGrid.NONE);

    private static final Plan OWN = STANDARD.with(Trait.OWN_DEFAULTS);

    /** An emulated link drops too few packets in less than 5 s. */
    private static final Plan OVER_LINK = OWN.times(0, 5).budget(35, 2);

    static final Plan SLICED = STANDARD.with(Trait.SLICEABLE);
    static final Plan LATENCY = SLICED.with(Trait.NOISE_FLOOR);
    /** Throughput is a quotient of totals, so it needs more slices than a median to average out host stalls. */
    static final Plan THROUGHPUT = SLICED.times(0, 2).budget(0, 3);

    static final Plan BASELINE = STANDARD;
    static final Plan OPEN_LOOP_LOSSES = OVER_LINK.over(LinkGrid.OPEN_LOOP).with(Trait.PIPELINED);
    static final Plan CLOSED_LOOP_LOSSES = OVER_LINK.over(LinkGrid.CLOSED_LOOP).with(Trait.NEEDS_RELIABLE);
    static final Plan GOODPUT = OVER_LINK.over(LinkGrid.GOODPUT);
    static final Plan BLACKOUT = OVER_LINK.over(LinkGrid.BLACKOUT).with(Trait.CONTROLS_LINK);
    static final Plan CONNECTIONS = OWN.budget(30, 2).with(Trait.NEEDS_RELIABLE);
    static final Plan FAN_OUT = CONNECTIONS.with(Trait.NEEDS_DUPLEX);
    static final Plan CONSENSUS = OWN.budget(15, 1).withLayers("raft", "multi-paxos");
    static final Plan BALANCING = OWN.times(0, 5).budget(20, 1).with(Trait.PLACES_SERVERS);
    static final Plan CODECS = OWN.budget(12, 1);

    static final Plan COMPRESSION = OWN.budget(12, 1)
            .over(LinkGrid.COMPRESSION)
            .with(Trait.REPLACES_IMPAIRMENT)
            .with(Trait.NEEDS_KERNEL_PROTOCOL)
            .with(Trait.CONTROLS_LINK)
            .withLayers("lz4", "zstd");

    /** An iteration needs several faults. */
    static final Plan FAILOVER =
            OWN.times(0, 5).budget(15, 1).withLayers("raft?timeout=100ms", "multi-paxos?timeout=100ms");

    /** Most of the JDK's TLS code is not compiled after one second. */
    static final Plan SECURITY = OWN.times(4, 0).budget(40, 2).with(Trait.SLICEABLE);

    /** A property of a suite that affects planning. */
    public enum Trait {
        /** The benchmark's parameters, not the profile, give the default transports, sizes and send modes. */
        OWN_DEFAULTS,
        /** The default transports include the in-process one, as the noise floor of the harness. */
        NOISE_FLOOR,
        /** The benchmark runs a {@code SliceableTrial}, so that the compared forks can alternate in time slices. */
        SLICEABLE,
        /** Needs a transport that guarantees delivery. */
        NEEDS_RELIABLE,
        /** Needs a transport whose server can send without a request. */
        NEEDS_DUPLEX,
        /** Leaves a connection idle for seconds and fills links of several Gbit/s, which excludes Aeron and the ARQ protocols. */
        NEEDS_KERNEL_PROTOCOL,
        /** Has many messages in flight, so the default transports exclude stop-and-wait. */
        PIPELINED,
        /** Changes the emulated link while it measures, so it cannot run between hosts. */
        CONTROLS_LINK,
        /** Replaces the impairment while it measures, so {@code --impair} would have no effect. */
        REPLACES_IMPAIRMENT,
        /** Starts its servers on other hosts itself, although the benchmark has no parameter {@code server}. */
        PLACES_SERVERS
    }

    /** Copies the lists. Manifests of earlier versions lack the last four components. */
    public Plan {
        roundsDivisor = Math.max(1, roundsDivisor);
        traits = List.copyOf(Objects.requireNonNullElse(traits, List.of()));
        layers = List.copyOf(Objects.requireNonNullElse(layers, List.of()));
        grid = Objects.requireNonNullElse(grid, LinkGrid.NONE);
    }

    /** Returns whether the suite has a trait. */
    public boolean has(final Trait trait) {
        return traits.contains(trait);
    }

    /** Returns whether the suite always measures over an emulated link, unless it runs between hosts. */
    @JsonIgnore
    public boolean isOverLink() {
        return !grid.standard().isEmpty();
    }

    /** Returns a copy with one more trait. */
    public Plan with(final Trait trait) {
        final List<Trait> all =
                Stream.concat(traits.stream(), Stream.of(trait)).distinct().toList();
        return new Plan(minWarmupSeconds, minMeasuredSeconds, budgetMinutes, roundsDivisor, all, layers, grid);
    }

    private Plan times(final int warmupSeconds, final int measuredSeconds) {
        return new Plan(warmupSeconds, measuredSeconds, budgetMinutes, roundsDivisor, traits, layers, grid);
    }

    private Plan budget(final int minutes, final int divisor) {
        return new Plan(minWarmupSeconds, minMeasuredSeconds, minutes, divisor, traits, layers, grid);
    }

    private Plan withLayers(final String... specs) {
        return new Plan(
                minWarmupSeconds, minMeasuredSeconds, budgetMinutes, roundsDivisor, traits, List.of(specs), grid);
    }

    private Plan over(final LinkGrid links) {
        return new Plan(minWarmupSeconds, minMeasuredSeconds, budgetMinutes, roundsDivisor, traits, layers, links);
    }
}
