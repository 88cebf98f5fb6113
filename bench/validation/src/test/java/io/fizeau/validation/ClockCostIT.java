package io.fizeau.validation;

import static io.fizeau.validation.KnownAnswerRun.minScore;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fizeau.results.stats.Summary;
import io.fizeau.transports.link.namespace.SystemCommand;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Objects;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;

/**
 * Compares the cost of a clock read in the JMH benchmark, a tight Java loop and a C loop. Each cost is a minimum over
 * batches, which are short enough that some run without interruption even on a busy host.
 *
 * <p>The speed of a shared host changes from one second to the next. The two loops therefore alternate, and the Java
 * loop runs both before and after the benchmark.
 */
class ClockCostIT extends KnownAnswers {
    /** JMH's loop adds a method call and a blackhole, and nanoTime a call into the JVM: 1 to 3 ns out of 20 to 40 ns. */
    private static final double TOLERANCE_PERCENT = 20;

    private static final int SAMPLES = 9;
    private static final int BATCHES = 100;
    private static final int READS_PER_BATCH = 20_000;
    private static final String SOURCE_FILE = "clock_cost.c";
    private static final List<String> COMPILERS = List.of("cc", "gcc", "clang");
    private static final String RESULT_PREFIX = "cost=";

    @Test
    void shouldAgreeWithAJavaLoop() throws Exception {
        verify(this::measure);
    }

    @Test
    void shouldAgreeWithALoopInC() throws Exception {
        final Path program = home.resolve("clock_cost");
        assumeTrue(compile(home.resolve(SOURCE_FILE), program), "no working C compiler was found");
        sampleJavaLoopNs();
        verify(() -> compareWithC(program));
    }

    private List<KnownAnswerOutcome> measure() throws Exception {
        final DoubleSummaryStatistics loopNs = sampleJavaLoopNs();
        final double benchmarkNs = minScore(runOnce("--suites ClockBenchmark.clockCost", "-wi 1 -w 500ms -i 300 -r 2ms")
                .onlyFork());
        loopNs.combine(sampleJavaLoopNs());
        return List.of(Expectation.betweenWithinPercent(loopNs.getMin(), loopNs.getMax(), TOLERANCE_PERCENT, "ns")
                .withSensitivity(StallSensitivity.ROBUST)
                .evaluate("clockCost, compared with a Java loop", benchmarkNs, ""));
    }

    private static DoubleSummaryStatistics sampleJavaLoopNs() {
        // The first sample includes the compilation of the loop.
        javaLoopNs();
        return DoubleStream.generate(ClockCostIT::javaLoopNs).limit(SAMPLES).summaryStatistics();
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

    private static List<KnownAnswerOutcome> compareWithC(final Path program) {
        final double[] ratios = DoubleStream.generate(() -> javaLoopNs() / nativeLoopNs(program))
                .limit(SAMPLES)
                .toArray();
        return List.of(Expectation.withinPercent(1, TOLERANCE_PERCENT, "")
                .withSensitivity(StallSensitivity.ROBUST)
                .evaluate("Java loop / C loop", Summary.of(ratios).median(), ""));
    }

    private static boolean compile(final Path source, final Path program) throws IOException {
        try (InputStream in = ClockCostIT.class.getResourceAsStream(SOURCE_FILE)) {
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
