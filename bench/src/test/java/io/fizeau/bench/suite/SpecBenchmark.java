package io.fizeau.bench.suite;

import io.fizeau.core.registry.TransportSpec;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.Metrics;
import io.fizeau.results.suite.SuiteColumn;
import io.fizeau.results.suite.SuiteDescriptor;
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

/** Measures the time to parse a spec string. Stands in for a suite from a plug-in JAR. */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class SpecBenchmark {
    @Param("inproc")
    public String transport;

    @Benchmark
    public TransportSpec parse(ParseCounters counters) {
        counters.characters += transport.length();
        return TransportSpec.parse(transport);
    }

    /** Counts the parsed characters. */
    @State(Scope.Thread)
    @AuxCounters(AuxCounters.Type.EVENTS)
    public static class ParseCounters {
        public long characters;
    }

    /** Describes the suite. */
    public static final class Provider implements SuiteProvider {
        @Override
        public List<Suite> suites() {
            return List.of(new Suite(SuiteDescriptor.builder("specs", "SpecBenchmark.parse", "Reading a spec string")
                    .primary(Metrics.TIME)
                    .table(
                            "to read: the mean time for one spec string.",
                            SuiteColumn.of("to read", Metrics.TIME),
                            SuiteColumn.of(Metric.descriptive("characters", "#")))
                    .build()));
        }
    }
}
