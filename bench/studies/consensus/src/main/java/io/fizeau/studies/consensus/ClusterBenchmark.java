package io.fizeau.studies.consensus;

import io.fizeau.bench.suite.BaseBenchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/**
 * The parameters that the cluster suites share. They are part of the scenario, so compared protocols always have the same
 * placement, timeouts, durability and idle strategy.
 */
@State(Scope.Thread)
public abstract class ClusterBenchmark extends BaseBenchmark {
    /** The transport's spec string, with the consensus protocol as its last layer. */
    @Param({"tcp-nio+raft", "tcp-nio+multi-paxos"})
    public String transport;

    /** The number of nodes, 1 to 9. Each is a process. */
    @Param("3")
    public String nodes;

    /** The length of each command in bytes. */
    @Param("256")
    public int messageBytes;
}
