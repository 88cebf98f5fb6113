package io.fizeau.bench.common.settings;

import io.fizeau.transports.link.HarnessProperty;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The settings of a time-sliced fork, in which each JMH iteration is one slice. Its servers inherit them. Immutable.
 *
 * @param warmUpSlices the number of warm-up iterations.
 * @param slicesPerInterval the number of measured slices whose latencies and costs are reported together.
 * @param isBlock whether a slice is so long that the server's timers run within it.
 * @param socket the Unix socket at which the coordinator schedules the slices.
 */
public record SliceSettings(int warmUpSlices, int slicesPerInterval, boolean isBlock, Path socket) {
    /** Returns the settings of this process; empty if it is not sliced. Those of a warm client change between its trials. */
    public static Optional<SliceSettings> ofThisProcess() {
        return Optional.ofNullable(System.getProperty(HarnessProperty.SLICES.key()))
                .map(SliceSettings::parse);
    }

    private static SliceSettings parse(final String text) {
        final String[] fields = text.split(",", 4);
        return new SliceSettings(
                Integer.parseInt(fields[0]),
                Integer.parseInt(fields[1]),
                Boolean.parseBoolean(fields[2]),
                Path.of(fields[3]));
    }

    /** Returns the JVM option that passes these settings to a fork. */
    public String jvmArgument() {
        return HarnessProperty.SLICES.option(warmUpSlices + "," + slicesPerInterval + ',' + isBlock + ',' + socket);
    }

    /**
     * Returns whether an iteration starts an interval. The warm-up has two intervals, because the adaptive warm-up runs
     * between them.
     *
     * @param iteration the zero-based index of the iteration, including the warm-up iterations.
     */
    public boolean startsInterval(final int iteration) {
        return iteration < warmUpSlices ? iteration <= 1 : (iteration - warmUpSlices) % slicesPerInterval == 0;
    }
}
