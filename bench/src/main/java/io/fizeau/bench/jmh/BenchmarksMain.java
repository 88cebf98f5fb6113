package io.fizeau.bench.jmh;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** The entry point of {@code benchmarks.jar}: JMH's main with {@link LatencyProfiler} enabled by default. */
public final class BenchmarksMain {
    private BenchmarksMain() {}

    /**
     * Delegates to JMH's main.
     *
     * @param args JMH's options.
     * @throws IOException if JMH's main throws it.
     */
    public static void main(final String[] args) throws IOException {
        final List<String> jmhArgs = new ArrayList<>(List.of(args));
        if (jmhArgs.stream().noneMatch(arg -> arg.startsWith(LatencyProfiler.class.getName()))) {
            jmhArgs.addAll(List.of("-prof", LatencyProfiler.class.getName()));
        }
        org.openjdk.jmh.Main.main(jmhArgs.toArray(String[]::new));
    }
}
