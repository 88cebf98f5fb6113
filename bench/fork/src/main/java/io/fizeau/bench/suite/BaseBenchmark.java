package io.fizeau.bench.suite;

import io.fizeau.bench.common.settings.BenchmarkJvm;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Threads;
import org.openjdk.jmh.annotations.Warmup;
import org.openjdk.jmh.infra.BenchmarkParams;

/** The default JMH configuration. Subclasses inherit its annotations, parameters and fixture methods. */
@Threads(1)
@Fork(
        value = 2,
        jvmArgs = {
            BenchmarkJvm.ADD_OPENS,
            BenchmarkJvm.NATIVE_ACCESS,
            BenchmarkJvm.COLLECTOR,
            BenchmarkJvm.HEAP_MIN,
            BenchmarkJvm.HEAP_MAX,
            BenchmarkJvm.COMPILE_QUIETLY,
            BenchmarkJvm.COMPILE_STUBS_EARLY
        })
@BenchmarkMode(Mode.Throughput)
@OutputTimeUnit(TimeUnit.SECONDS)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
public abstract class BaseBenchmark {
    /** Returns the parameters of a running benchmark by name, as the planner passes them to a {@link Suite}. */
    protected static Map<String, String> paramValues(final BenchmarkParams params) {
        return params.getParamsKeys().stream().collect(Collectors.toMap(name -> name, params::getParam));
    }
}
