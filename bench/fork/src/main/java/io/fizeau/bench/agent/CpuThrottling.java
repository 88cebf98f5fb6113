package io.fizeau.bench.agent;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Properties;

/**
 * Counts the periods in which a cgroup has exhausted its CPU quota, and the kernel has stopped its threads. See
 * {@code nr_throttled} in Linux's "CFS Bandwidth Control". Not thread-safe.
 */
public final class CpuThrottling {
    private final String statFile;
    private double periods;
    private double throttledPeriods;

    /**
     * Creates a paused counter.
     *
     * @param statFile the cgroup's {@code cpu.stat}; empty without a quota.
     */
    public CpuThrottling(final String statFile) {
        this.statFile = statFile;
    }

    /** Starts counting. Reads the file. */
    public void resume() {
        addReadings(-1);
    }

    /** Stops counting. Reads the file. */
    public void pause() {
        addReadings(1);
    }

    /** Returns the throttled fraction of the periods, while paused; NaN without a quota, or if it is unknown. */
    public double fraction() {
        return throttledPeriods / periods;
    }

    private void addReadings(final int sign) {
        if (statFile.isEmpty()) {
            return;
        }
        try (InputStream in = new FileInputStream(statFile)) {
            final Properties stat = new Properties();
            stat.load(in);
            periods += sign * Double.parseDouble(stat.getProperty("nr_periods", "NaN"));
            throttledPeriods += sign * Double.parseDouble(stat.getProperty("nr_throttled", "NaN"));
        } catch (final IOException e) {
            periods = Double.NaN;
        }
    }
}
