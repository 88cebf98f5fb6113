package io.fizeau.results.suite;

/** A property of a suite that affects planning. */
public enum SuiteTrait {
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
    /** The suite measures an impaired link: an emulated one on a single host, or the network between hosts. */
    NEEDS_LINK,
    /** The suite changes the emulated link during the measurement, so it cannot run between hosts. */
    CONTROLS_LINK,
    /** The suite replaces the impairment during the measurement, so {@code --impair} would have no effect. */
    REPLACES_IMPAIRMENT,
    /** The suite starts its own servers on other hosts, although the benchmark has no {@code server} parameter. */
    PLACES_SERVERS,
    /**
     * The suite measures consensus protocols on a cluster of processes, which no other suite can. The cluster's traffic crosses
     * the emulated link.
     */
    CLUSTER
}
