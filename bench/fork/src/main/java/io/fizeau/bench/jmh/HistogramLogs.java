package io.fizeau.bench.jmh;

import io.fizeau.bench.common.latency.Disturbance;
import io.fizeau.bench.common.latency.LatencyBin;
import io.fizeau.bench.common.latency.LatencyDistribution;
import io.fizeau.bench.protocol.AtomicFile;
import io.fizeau.results.run.LinkSample;
import io.fizeau.results.run.SequenceEvent;
import io.fizeau.results.run.TimelineBin;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramLogWriter;

/**
 * Writes a fork's histograms to {@code PREFIX-LABEL.hlog}, in HdrHistogram's log format with one interval per
 * measurement iteration, and its latency over time to {@code PREFIX-timeline.csv}. {@code PREFIX-sequence.csv} has the last iteration's recovery, and {@code PREFIX-link.csv} its course on a changing link. The benchmark and its parameters are
 * in each log's header comment. Files are replaced atomically after each iteration. Not thread-safe.
 *
 * <p>If a write fails, all of the fork's files are deleted and the error is printed to JMH's log. JMH's results are
 * unaffected.
 */
final class HistogramLogs {
    private static final double MS_PER_SECOND = 1_000.0;
    /** Scales the maximum value column to milliseconds, as HdrHistogram's tools expect. */
    private static final double NS_PER_MS = 1e6;

    private final Path directory;
    private final String prefix;
    private final String description;
    private final Map<String, List<Histogram>> intervals = new LinkedHashMap<>();
    private final Map<String, LatencyDistribution> totals = new HashMap<>();
    private final StringBuilder timelineCsv = new StringBuilder(TimelineBin.CSV_HEADER + '\n');
    private boolean hasFailed; // set by add() after a failed write

    /**
     * Creates the logs of a fork without writing anything.
     *
     * @param directory the output directory; created if missing.
     * @param prefix the file name prefix.
     * @param description a one-line description of the benchmark.
     */
    HistogramLogs(final Path directory, final String prefix, final String description) {
        this.directory = directory;
        this.prefix = prefix;
        this.description = description;
    }

    /** Adds an iteration and rewrites the files. */
    void add(
            final IterationMetrics metrics,
            final List<Disturbance> disturbances,
            final long startEpochMs,
            final long endEpochMs) {
        if (hasFailed) {
            return;
        }
        try {
            Files.createDirectories(directory);
            for (final Map.Entry<String, LatencyDistribution> entry :
                    metrics.distributions().entrySet()) {
                final Histogram interval = entry.getValue().histogram().copy();
                interval.setStartTimeStamp(startEpochMs);
                interval.setEndTimeStamp(endEpochMs);
                final List<Histogram> histograms =
                        intervals.computeIfAbsent(entry.getKey(), label -> new ArrayList<>());
                histograms.add(interval);
                final LatencyDistribution total =
                        totals.merge(entry.getKey(), entry.getValue(), LatencyDistribution::merge);
                AtomicFile.write(logFile(entry.getKey()), formatLog(entry.getKey(), histograms, total));
            }
            addTimeline(metrics, disturbances);
            writeCsv(
                    SequenceEvent.FILE_SUFFIX,
                    SequenceEvent.CSV_HEADER,
                    metrics.sequence().stream().map(SequenceEvent::csvLine).toList());
            writeCsv(
                    LinkSample.FILE_SUFFIX,
                    LinkSample.CSV_HEADER,
                    metrics.linkSamples().stream().map(LinkSample::csvLine).toList());
        } catch (final IOException e) {
            hasFailed = true;
            intervals.keySet().forEach(label -> deleteIncomplete(logFile(label)));
            deleteIncomplete(timelineFile());
            System.err.println("cannot write the histograms of this fork to " + directory + ": " + e);
        }
    }

    private Path logFile(final String label) {
        return directory.resolve(prefix + '-' + label + ".hlog");
    }

    private Path timelineFile() {
        return directory.resolve(prefix + '-' + TimelineBin.FILE_SUFFIX);
    }

    /** Deletes a log that lacks its last iterations, so that it is not mistaken for a complete one. */
    private static void deleteIncomplete(final Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (final IOException e) {
            System.err.println("cannot delete an incomplete file: " + e);
        }
    }

    private void addTimeline(final IterationMetrics metrics, final List<Disturbance> disturbances) throws IOException {
        final List<LatencyBin> timeline = metrics.timeline();
        if (!timeline.isEmpty()) {
            Timelines.of(timeline, disturbances, System.currentTimeMillis() * 1_000_000 - System.nanoTime())
                    .forEach(bin -> timelineCsv.append(bin.csvLine()).append('\n'));
            AtomicFile.write(timelineFile(), timelineCsv.toString().getBytes(StandardCharsets.UTF_8));
        }
    }

    private void writeCsv(final String suffix, final String header, final List<String> lines) throws IOException {
        if (!lines.isEmpty()) {
            AtomicFile.write(
                    directory.resolve(prefix + '-' + suffix),
                    (header + '\n' + String.join("\n", lines) + '\n').getBytes(StandardCharsets.UTF_8));
        }
    }

    private byte[] formatLog(final String label, final List<Histogram> histograms, final LatencyDistribution total) {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        final HistogramLogWriter writer = new HistogramLogWriter(bytes);
        writer.outputComment("[" + label + " in nanoseconds; " + description + "]");
        writer.outputLogFormatVersion();
        final long baseMs = histograms.get(0).getStartTimeStamp();
        writer.outputBaseTime(baseMs);
        writer.outputStartTime(baseMs);
        total.episodes().ifPresent(episodes -> writer.outputComment(episodes.comment()));
        writer.outputLegend();
        for (final Histogram interval : histograms) {
            writer.outputIntervalHistogram(
                    (interval.getStartTimeStamp() - baseMs) / MS_PER_SECOND,
                    (interval.getEndTimeStamp() - baseMs) / MS_PER_SECOND,
                    interval,
                    NS_PER_MS);
        }
        writer.close();
        return bytes.toByteArray();
    }
}
