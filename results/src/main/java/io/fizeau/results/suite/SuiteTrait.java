package io.fizeau.results.suite;

/** A property of a suite that affects planning. */
public enum SuiteTrait {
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
