package io.fizeau.results.compare;

import io.fizeau.results.HistogramLogFixture;
import io.fizeau.results.RunFolderBuilder;
import io.fizeau.results.run.Episodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.HdrHistogram.Histogram;

/** Simulates the forks of an open loop whose server pauses, on a host that stalls for about 2 ms once per second. */
record PausingServer(double pauseSeconds, double periodSeconds, boolean isPeriodic) {
    static final PausingServer STEADY = new PausingServer(0, 1, true);

    private static final int RATE = 500;
    private static final double FORK_SECONDS = 7.5;

    /** Returns the latencies of a fork in nanoseconds, in the order of the messages. */
    long[] fork(SplittableRandom random) {
        long[] latenciesNs = new long[(int) (RATE * FORK_SECONDS)];
        double scaleNs = 1e5 * Math.exp(0.05 * random.nextGaussian());
        Arrays.setAll(latenciesNs, i -> (long) (scaleNs * (1 + random.nextExponential())));
        for (double start = 0; start < FORK_SECONDS; start += random.nextExponential()) {
            delay(latenciesNs, start, 0.002 * random.nextExponential());
        }
        double start = -periodSeconds * (1 + random.nextDouble());
        while (start < FORK_SECONDS) {
            delay(latenciesNs, start, pauseSeconds * Math.exp(0.05 * random.nextGaussian()));
            start += periodSeconds * (isPeriodic ? 1 : random.nextExponential());
        }
        return latenciesNs;
    }

    private static void delay(long[] latenciesNs, double start, double seconds) {
        double end = Math.min(start + seconds, FORK_SECONDS);
        for (int i = (int) Math.max(0, Math.ceil(start * RATE)); i < end * RATE; i++) {
            latenciesNs[i] += (long) (1e9 * (start + seconds - (double) i / RATE));
        }
    }

    static Histogram histogram(long[] latenciesNs) {
        Histogram histogram = new Histogram(3);
        Arrays.stream(latenciesNs).forEach(histogram::recordValue);
        return histogram;
    }

    /** Adds a fork with its histogram log to a run in the given folder. */
    static void addFork(
            RunFolderBuilder run,
            Path folder,
            int round,
            String transport,
            long[] latenciesNs,
            Map<String, Double> stalls)
            throws IOException {
        Histogram histogram = histogram(latenciesNs);
        Map<String, Double> metrics = new HashMap<>(stalls);
        metrics.put("response:p50", (double) histogram.getValueAtPercentile(50));
        metrics.put("response:p99", (double) histogram.getValueAtPercentile(99));
        metrics.put("response:max", (double) histogram.getMaxValue());
        List.of("scheduled", "accepted", "onTime")
                .forEach(name -> metrics.put("messages:" + name, (double) latenciesNs.length));
        int index = run.manifest().get("forks").size();
        run.customMetrics(
                round,
                "OpenLoopBenchmark.offered",
                Map.of("transport", transport, "rate", "" + RATE, "messageBytes", "32"),
                RATE,
                metrics);
        Path log = HistogramLogFixture.write(folder, index, "response", RunFolderBuilder.OPEN_LOOP, latenciesNs);
        Files.writeString(log, '#' + episodes(latenciesNs).comment() + '\n', StandardOpenOption.APPEND);
    }

    private static Episodes episodes(long[] latenciesNs) {
        NavigableMap<Long, Long> counts = new TreeMap<>();
        for (long thresholdNs = 10_000; thresholdNs < 2e9; thresholdNs += thresholdNs / 10) {
            long count = 0;
            for (int i = 0; i < latenciesNs.length; i++) {
                count += latenciesNs[i] > thresholdNs && (i == 0 || latenciesNs[i - 1] <= thresholdNs) ? 1 : 0;
            }
            counts.put(thresholdNs, count);
        }
        return new Episodes(counts);
    }
}
