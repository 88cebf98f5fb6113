package io.fizeau.validation;

import io.fizeau.bench.coordinator.experiment.Experiment;
import io.fizeau.core.error.TransportException;
import io.fizeau.results.file.ScratchDirectory;
import io.fizeau.results.stats.Summary;
import io.fizeau.transports.link.namespace.SystemCommand;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Objects;
import java.util.stream.DoubleStream;

/**
 * Compares the cost of a clock read in the JMH benchmark, a tight Java loop and a C loop. Each cost is a minimum over
 * batches, which are short enough that some run without interruption even on a busy host.
 *
 * <p>The speed of a shared host changes from one second to the next. The two loops therefore alternate, and the Java
 * loop runs both before and after the benchmark. Stateless.
 */
final class ClockCostSelfTest extends SelfTest {
    /** JMH's loop adds a method call and a blackhole, and nanoTime a call into the JVM: 1 to 3 ns out of 20 to 40 ns. */
    private static final double TOLERANCE_PERCENT = 20;

    private static final int SAMPLES = 9;
    private static final int BATCHES = 100;
    private static final int READS_PER_BATCH = 20_000;
    private static final String SOURCE_FILE = "clock_cost.c";
    private static final List<String> COMPILERS = List.of("cc", "gcc", "clang");
    private static final String RESULT_PREFIX = "cost=";
    private static final String C_METRIC = "Java loop / C loop";

    ClockCostSelfTest() {
        super("clock", "the cost of a clock read in the benchmark, a Java loop and a C loop", Duration.ofSeconds(7));
    }

    @Override
    public List<SelfTestOutcome> run(final SelfTestRunner runner) {
        final Experiment experiment = SelfTestExperiments.of("BaselineBenchmark.clockCost");
        final DoubleSummaryStatistics loopNs = runner.runInProcess(ClockCostSelfTest::sampleJavaLoopNs);
        final double benchmarkNs = runner.run(name(), experiment, "-wi", "1", "-w", "500ms", "-i", "300", "-r", "2ms")
                .fork()
                .minScore();
        loopNs.combine(runner.runInProcess(ClockCostSelfTest::sampleJavaLoopNs));
        return List.of(
                Expectation.betweenWithinPercent(loopNs.getMin(), loopNs.getMax(), TOLERANCE_PERCENT, "ns")
                        .withSensitivity(StallSensitivity.ROBUST)
                        .evaluate(name(), "clockCost, compared with a Java loop", benchmarkNs, ""),
                runner.runInProcess(this::compareWithC));
    }

    private static DoubleSummaryStatistics sampleJavaLoopNs() {
        // The first sample includes the compilation of the loop.
        javaLoopNs();
        return DoubleStream.generate(ClockCostSelfTest::javaLoopNs)
                .limit(SAMPLES)
                .summaryStatistics();
    }

    private static double javaLoopNs() {
        double minNs = Double.MAX_VALUE;
        for (int batch = 0; batch < BATCHES; batch++) {
            minNs = Math.min(minNs, javaBatchNs());
        }
        return minNs;
    }

    private static double javaBatchNs() {
        long sum = 0;
        final long startNs = System.nanoTime();
        for (int i = 0; i < READS_PER_BATCH; i++) {
            sum += System.nanoTime();
        }
        final long endNs = System.nanoTime();
        // Consumes the sum to prevent dead code elimination.
        return sum == 0 ? Double.NaN : (double) (endNs - startNs) / READS_PER_BATCH;
    }

    private SelfTestOutcome compareWithC() {
        try {
            final Path directory = ScratchDirectory.create("fizeau-clock");
            try {
                final Path program = directory.resolve("clock_cost");
                if (!compile(directory.resolve(SOURCE_FILE), program)) {
                    return SelfTestOutcome.skipped(
                            name(), C_METRIC, "no working C compiler (" + String.join(", ", COMPILERS) + ") was found");
                }
                final double[] ratios = DoubleStream.generate(() -> javaLoopNs() / nativeLoopNs(program))
                        .limit(SAMPLES)
                        .toArray();
                return Expectation.withinPercent(1, TOLERANCE_PERCENT, "")
                        .withSensitivity(StallSensitivity.ROBUST)
                        .evaluate(name(), C_METRIC, Summary.of(ratios).median(), "");
            } finally {
                ScratchDirectory.delete(directory);
            }
        } catch (final IOException | TransportException e) {
            return SelfTestOutcome.skipped(name(), C_METRIC, "the C loop cannot run on this host: " + e.getMessage());
        }
    }

    private static boolean compile(final Path source, final Path program) throws IOException {
        try (InputStream in = ClockCostSelfTest.class.getResourceAsStream(SOURCE_FILE)) {
            Files.copy(Objects.requireNonNull(in, SOURCE_FILE), source);
        }
        return COMPILERS.stream()
                .filter(compiler -> SystemCommand.find(compiler).isPresent())
                .anyMatch(compiler -> SystemCommand.run(
                                List.of(compiler, "-std=c99", "-O2", "-o", program.toString(), source.toString()), "")
                        .isSuccess());
    }

    /** Returns NaN, which fails the comparison, if the program prints no result. */
    private static double nativeLoopNs(final Path program) {
        final String output = SystemCommand.run(List.of(program.toString()), "").output();
        return output.startsWith(RESULT_PREFIX)
                ? Double.parseDouble(output.substring(RESULT_PREFIX.length()).strip())
                : Double.NaN;
    }
}
