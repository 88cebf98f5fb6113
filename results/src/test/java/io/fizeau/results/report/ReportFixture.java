package io.fizeau.results.report;

import io.fizeau.results.HistogramLogFixture;
import io.fizeau.results.RunFolderBuilder;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Random;

/** Creates run folders that exercise the sections of a report. */
final class ReportFixture {
    /** A label that would break out of the script element if it were not escaped. */
    static final String XSS_PAYLOAD = "x</script><img src=x onerror=\"document.title='broken'\"><!--";

    private static final int MESSAGES = 20_000;
    private static final int ROUNDS = 6;

    private ReportFixture() {}

    /**
     * Creates a run with round trips and their logs, an open loop at three rates, goodput with models, and a failed
     * fork. The factor scales the latencies and is also the minute of the start time.
     */
    static Run fullRun(final Path folder, final double factor) throws IOException {
        final RunFolderBuilder builder = new RunFolderBuilder(folder)
                .transport("tcp-nio", "spinning", "reliable")
                .transport("aeron-udp", "spinning", "reliable")
                .transport("tcp-nio?wait=select", "blocking", "reliable");
        builder.manifest().put("label", XSS_PAYLOAD).put("startedAt", "2026-01-02T03:0" + (int) factor + ":00Z");
        int fork = 0;
        for (int round = 0; round < ROUNDS; round++) {
            for (final String spec : new String[] {"tcp-nio", "aeron-udp"}) {
                // As many samples as the log has, so that the table supports the same percentiles.
                builder.closed(round, spec, "32", "[[" + 8_000 * factor + ", 19600], [" + 24_000 * factor + ", 400]]");
                HistogramLogFixture.write(
                        folder, fork, "service", RunFolderBuilder.CLOSED, latencies(fork, 8_000 * factor));
                fork++;
            }
        }
        for (final String rate : new String[] {"1k", "10k", "100k"}) {
            builder.openLoop(0, "tcp-nio", rate, 1_000, 1_000, 0, 9_000, 20_000);
        }
        for (final String loss : new String[] {"0.1%", "1%"}) {
            builder.overLink(
                    0,
                    "ThroughputBenchmark.oneWay",
                    Map.of(
                            "transport",
                            "tcp-nio",
                            "impair",
                            "loss=" + loss + ":delay=5ms",
                            "messageBytes",
                            "1024",
                            "congestion",
                            "reno"),
                    Map.of("goodput", loss.equals("1%") ? 7.1 : 22.4, "model:mathis", 10.0, "model:pftk", 9.0));
        }
        builder.failed(0, RunFolderBuilder.CLOSED, "tcp-nio?wait=select", "no answer within 5000 ms");
        builder.rounds(ROUNDS, ROUNDS).write();
        return RunReader.read(folder);
    }

    /** Returns seeded, long-tailed latencies. */
    static long[] latencies(final long seed, final double medianNs) {
        final Random random = new Random(seed);
        final long[] values = new long[MESSAGES];
        for (int i = 0; i < values.length; i++) {
            values[i] =
                    Math.round(medianNs * Math.exp(0.3 * Math.abs(random.nextGaussian())) / random.nextDouble(0.05, 1));
        }
        return values;
    }
}
