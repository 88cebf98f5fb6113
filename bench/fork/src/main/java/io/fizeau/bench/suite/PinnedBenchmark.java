package io.fizeau.bench.suite;

import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/** Base class for benchmarks that pin a client thread and a server thread. */
@State(Scope.Thread)
public abstract class PinnedBenchmark extends BaseBenchmark {
    /** The CPUs of the measuring thread, then of the transport's threads: auto, none, or a list such as 4-7 or 4+6. */
    @Param("auto")
    public String clientCpu;

    /** The CPUs of the server, like clientCpu. auto:4 gives a multi-threaded server four CPUs. */
    @Param("auto")
    public String serverCpu;
}
