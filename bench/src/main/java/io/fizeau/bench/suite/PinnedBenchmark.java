package io.fizeau.bench.suite;

import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/** Base class for benchmarks that pin a client thread and a server thread. */
@State(Scope.Thread)
public abstract class PinnedBenchmark extends BaseBenchmark {
    /** The CPU of the measuring thread: auto, none or a number. */
    @Param("auto")
    public String clientCpu;

    /** The CPU of the serving thread: auto, none or a number. auto:4 gives a multi-threaded server four CPUs. */
    @Param("auto")
    public String serverCpu;
}
