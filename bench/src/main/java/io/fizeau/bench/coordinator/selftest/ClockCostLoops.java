package io.fizeau.bench.coordinator.selftest;

import io.fizeau.core.error.TransportException;
import io.fizeau.results.file.ScratchDirectory;
import io.fizeau.transports.link.namespace.SystemCommand;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Tight loops that measure the cost of a clock read, in Java and in C. Stateless. */
final class ClockCostLoops {
    private static final int BATCHES = 200;
    private static final int READS_PER_BATCH = 20_000;
    private static final String SOURCE_FILE = "clock_cost.c";
    private static final List<String> COMPILERS = List.of("cc", "gcc", "clang");
    private static final String RESULT_PREFIX = "cost=";

    private ClockCostLoops() {}

    /** Returns the nanoseconds per {@link System#nanoTime()} call, as the minimum over all batches. Takes about 0.1 s. */
    static double measureJavaNs() {
        double minNs = Double.MAX_VALUE;
        for (int batch = 0; batch < BATCHES; batch++) {
            minNs = Math.min(minNs, measureBatchNs());
        }
        return minNs;
    }

    /** Compiles and runs the equivalent C loop. Takes about a second. */
    static NativeClockCost measureNative() {
        try {
            final Path directory = ScratchDirectory.create("fizeau-clock");
            final Path source = directory.resolve(SOURCE_FILE);
            final Path program = directory.resolve("clock_cost");
            try (InputStream in = ClockCostLoops.class.getResourceAsStream(SOURCE_FILE)) {
                if (in == null) {
                    return new NativeClockCost(Double.NaN, SOURCE_FILE + " is not in the jar");
                }
                Files.copy(in, source);
                return compileAndRun(source, program);
            } finally {
                ScratchDirectory.delete(directory);
            }
        } catch (final IOException | TransportException e) {
            return new NativeClockCost(Double.NaN, "the C loop cannot run on this host: " + e.getMessage());
        }
    }

    private static double measureBatchNs() {
        long sum = 0;
        final long startNs = System.nanoTime();
        for (int i = 0; i < READS_PER_BATCH; i++) {
            sum += System.nanoTime();
        }
        final long endNs = System.nanoTime();
        // Consumes the sum to prevent dead code elimination.
        return sum == 0 ? Double.NaN : (double) (endNs - startNs) / READS_PER_BATCH;
    }

    private static NativeClockCost compileAndRun(final Path source, final Path program) {
        for (final String compiler : COMPILERS) {
            if (SystemCommand.find(compiler).isPresent()
                    && SystemCommand.run(
                                    List.of(compiler, "-std=c99", "-O2", "-o", program.toString(), source.toString()),
                                    "")
                            .isSuccess()) {
                final String output =
                        SystemCommand.run(List.of(program.toString()), "").output();
                return output.startsWith(RESULT_PREFIX)
                        ? new NativeClockCost(
                                Double.parseDouble(
                                        output.substring(RESULT_PREFIX.length()).strip()),
                                "")
                        : new NativeClockCost(Double.NaN, "unexpected output of the C loop: " + output);
            }
        }
        return new NativeClockCost(
                Double.NaN, "no working C compiler (" + String.join(", ", COMPILERS) + ") was found");
    }
}
