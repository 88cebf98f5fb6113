package io.fizeau.bench.suite;

import io.fizeau.core.registry.TransportSpec;
import io.fizeau.results.suite.Column;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.Metrics;
import io.fizeau.results.suite.Plan;
import io.fizeau.results.suite.Suite;
import io.fizeau.results.suite.SuiteProvider;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/** How long does it take to read a spec string? A suite as somebody else's jar would bring it. */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class SpecBenchmark {
    @Param("inproc")
    public String transport;

    @Benchmark
    public TransportSpec parse(Read read) {
        read.characters += transport.length();
        return TransportSpec.parse(transport);
    }

    /** What was read. */
    @State(Scope.Thread)
    @AuxCounters(AuxCounters.Type.EVENTS)
    public static class Read {
        public long characters;
    }

    /** Describes the suite. */
    public static final class Provider implements SuiteProvider {
        @Override
        public List<Suite> suites() {
            return List.of(Suite.builder("specs", "SpecBenchmark.parse", "Reading a spec string", Plan.STANDARD)
                    .primary(Metrics.TIME)
                    .table(
                            "to read: the mean time for one spec string.",
                            Column.of("to read", Metrics.TIME),
                            Column.of(Metric.descriptive("characters", "#")))
                    .build());
        }
    }
}
