package io.fizeau.bench.suite;

/** The processes that a fork of a suite starts. */
public enum Topology {
    /** At most one server. It can run on another host if the benchmark has the parameter {@code server}. */
    CLIENT_SERVER,
    /** Several servers, which the benchmark spreads over the hosts of the run. */
    SERVER_POOL,
    /** The nodes of a consensus protocol, spread over the hosts of the run. Their traffic crosses the emulated link. */
    CLUSTER
}
