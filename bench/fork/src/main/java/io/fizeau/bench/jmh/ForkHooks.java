package io.fizeau.bench.jmh;

import java.util.List;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.results.BenchmarkResult;

/** What {@code benchmarks.jar} does for each fork of a row. The thread that runs JMH calls it. */
public interface ForkHooks {
    /** Returns the further JVM options of a fork. */
    List<String> jvmOptions(BenchmarkParams params);

    /** Prepares a fork that is about to start. */
    void beforeFork(BenchmarkParams params);

    /** Collects what a fork that has ended has left. */
    void afterFork(BenchmarkResult result);
}
