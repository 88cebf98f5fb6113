package io.fizeau.results.suite;

/** A property of a suite that affects planning. */
public enum SuiteTrait {
    /** The default transports, sizes and send modes come from the benchmark's parameters instead of the profile. */
    OWN_DEFAULTS,
    /** The default transports include the in-process transport, which shows the noise floor of the harness. */
    NOISE_FLOOR,
    /** The benchmark runs a {@code SliceableTrial}, so that the compared forks can alternate in time slices. */
    SLICEABLE,
    /** The suite needs a transport that guarantees delivery. */
    NEEDS_RELIABLE,
    /** The suite needs a transport whose server can send without a request. */
    NEEDS_DUPLEX,
    /**
     * The suite leaves a connection idle for seconds and saturates links of several Gbit/s, which excludes Aeron and
     * the ARQ protocols.
     */
    NEEDS_KERNEL_PROTOCOL,
    /** The suite keeps many messages in flight, so the default transports exclude stop-and-wait. */
    PIPELINED,
    /** The suite changes the emulated link during the measurement, so it cannot run between hosts. */
    CONTROLS_LINK,
    /** The suite replaces the impairment during the measurement, so {@code --impair} would have no effect. */
    REPLACES_IMPAIRMENT,
    /** The suite starts its own servers on other hosts, although the benchmark has no {@code server} parameter. */
    PLACES_SERVERS,
    /**
     * The suite measures consensus protocols on a cluster of processes, which no other suite can. The cluster's traffic crosses
     * the emulated link. Its forks are slow, so the quick profile runs only the rounds that a verdict needs.
     */
    CLUSTER
}
