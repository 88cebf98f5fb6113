package io.fizeau.bench.coordinator.selftest;

import io.fizeau.core.error.TransportException;
import io.fizeau.results.file.ScratchDirectory;
import io.fizeau.transports.link.namespace.Command;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Tight loops of nothing but readings of the clock. Stateless. */
final class ClockLoops {
    private static final int BATCHES = 200;
    private static final int READS = 20_000;
    private static final String SOURCE = "clock_cost.c";
    private static final List<String> COMPILERS = List.of("cc", "gcc", "clang");
    private static final String ANSWER = "cost=";

    private ClockLoops() {}

    /**
     * What the loop in C says.
     *
     * @param costNs nanoseconds a reading.
     * @param trouble why there is no such number, or empty.
     */
    record Compiled(double costNs, String trouble) {}

    /** Nanoseconds a {@link System#nanoTime()}: the least of the batches. Takes about a tenth of a second. */
    static double inJava() {
        double leastNs = Double.MAX_VALUE;
        for (int batch = 0; batch < BATCHES; batch++) {
            leastNs = Math.min(leastNs, batchNs());
        }
        return leastNs;
    }

    /** The same in C, compiled here and now. Takes about a second. */
    static Compiled inC() {
        try {
            final Path directory = ScratchDirectory.create("fizeau-clock");
            final Path source = directory.resolve(SOURCE);
            final Path program = directory.resolve("clock_cost");
            try (InputStream in = ClockLoops.class.getResourceAsStream(SOURCE)) {
                if (in == null) {
                    return new Compiled(Double.NaN, SOURCE + " is not in the jar");
                }
                Files.copy(in, source);
                return compileAndRun(source, program);
            } finally {
                ScratchDirectory.delete(directory);
            }
        } catch (final IOException | TransportException e) {
            return new Compiled(Double.NaN, "the loop in C does not run here: " + e.getMessage());
        }
    }

    private static double batchNs() {
        long sum = 0;
        final long startNs = System.nanoTime();
        for (int i = 0; i < READS; i++) {
            sum += System.nanoTime();
        }
        final long endNs = System.nanoTime();
        // The sum is used, so that no reading can be left out.
        return sum == 0 ? Double.NaN : (double) (endNs - startNs) / READS;
    }

    private static Compiled compileAndRun(final Path source, final Path program) {
        for (final String compiler : COMPILERS) {
            if (Command.find(compiler).isPresent()
                    && Command.run(
                                    List.of(compiler, "-std=c99", "-O2", "-o", program.toString(), source.toString()),
                                    "")
                            .isOk()) {
                final String answer =
                        Command.run(List.of(program.toString()), "").output();
                return answer.startsWith(ANSWER)
                        ? new Compiled(
                                Double.parseDouble(
                                        answer.substring(ANSWER.length()).strip()),
                                "")
                        : new Compiled(Double.NaN, "the loop in C says: " + answer);
            }
        }
        return new Compiled(Double.NaN, "no C compiler (" + String.join(", ", COMPILERS) + ") that works was found");
    }
}
