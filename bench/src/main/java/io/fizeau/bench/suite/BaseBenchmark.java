package io.fizeau.bench.suite;

import io.fizeau.bench.common.settings.BenchmarkJvm;
import io.fizeau.bench.fork.fixture.Trial;
import io.fizeau.bench.fork.fixture.TrialSettings;
import io.fizeau.core.settings.Sends;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Threads;
import org.openjdk.jmh.annotations.Warmup;

/** How benchmarks are measured, unless they say otherwise: JMH inherits annotations, parameters and fixture methods. */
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
    /** The parameters of every benchmark that pins a thread at each of its two ends. */
    @State(Scope.Thread)
    public abstract static class Pinned extends BaseBenchmark {
        /** The measuring thread's processor: auto, none or a number. */
        @Param("auto")
        public String clientCpu;

        /** The serving thread's processor: auto, none or a number. */
        @Param("auto")
        public String serverCpu;
    }

    /** The parameters of every benchmark with a client and a server. */
    @State(Scope.Thread)
    public abstract static class Ends extends Pinned {
        /** Where the server runs: process, thread, or an address at which one listens. */
        @Param("process")
        public String server;

        final TrialSettings settings(final String transport, final Sends sends, final int messageBytes) {
            return new TrialSettings(transport, sends, messageBytes, server, clientCpu, serverCpu);
        }
    }

    /**
     * A client and a server that a {@link Trial} opens and closes. A subclass sets {@link #trial} before the first iteration.
     *
     * @param <T> the kind of trial.
     */
    @State(Scope.Thread)
    public abstract static class TrialEnds<T extends Trial> extends Ends {
        T trial;

        /** Starts to count anew. */
        @Setup(Level.Iteration)
        public void beginIteration() {
            trial.beginIteration();
        }

        /** Waits for messages under way. Fails if either end saw a wrong message, or a promised one is missing. */
        @TearDown(Level.Iteration)
        public void endIteration() {
            trial.endIteration();
        }

        /** Checks every byte of some messages once more, and closes both ends. */
        @TearDown(Level.Trial)
        public void close() {
            trial.close();
        }
    }
}
