package io.fizeau.bench.coordinator.selftest.fault;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A memory-mapped file that sets the fault rate of a {@link FaultLayer} in any process, and logs its pauses. One thread
 * injects faults; another may call the public methods while no messages are in flight.
 */
public final class FaultControl {
    /** The name of the file in the plug-in's class path. */
    public static final String RESOURCE_NAME = "fault.control";

    /** The factor by which {@link #reset} can reduce the fault rate. */
    static final int THROTTLE_FACTOR = 200;

    private static final int COUNTDOWN_STEP_OFFSET = 0;
    private static final int PAUSE_COUNT_OFFSET = Integer.BYTES;
    private static final int PAUSES_OFFSET = Long.BYTES;
    private static final int MAX_PAUSES = 4096;

    private final UnsafeBuffer buffer;

    /**
     * Maps a file, and creates it if it is missing.
     *
     * @throws UncheckedIOException if the file cannot be mapped.
     */
    public FaultControl(final Path file) {
        try (FileChannel channel =
                FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            buffer = new UnsafeBuffer(
                    channel.map(FileChannel.MapMode.READ_WRITE, 0, PAUSES_OFFSET + MAX_PAUSES * Long.BYTES));
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Clears the log and sets the fault rate.
     *
     * @param isThrottled makes periodic faults rare, so that a warm-up can run the same code at a high message rate.
     */
    public void reset(final boolean isThrottled) {
        buffer.putIntVolatile(PAUSE_COUNT_OFFSET, 0);
        buffer.putIntVolatile(COUNTDOWN_STEP_OFFSET, isThrottled ? 1 : THROTTLE_FACTOR);
    }

    /** Returns the durations of the latest pauses since the last reset, in nanoseconds. */
    public LongStream pausesNs() {
        return IntStream.range(0, Math.min(MAX_PAUSES, buffer.getIntVolatile(PAUSE_COUNT_OFFSET)))
                .mapToLong(index -> buffer.getLong(PAUSES_OFFSET + index * Long.BYTES));
    }

    /**
     * Returns the amount by which each message decrements a fault countdown. A smaller step makes faults rarer. A flag
     * would add a branch that deoptimizes the hot path when the flag changes.
     */
    int countdownStep() {
        return buffer.getIntVolatile(COUNTDOWN_STEP_OFFSET);
    }

    void logPause(final long durationNs) {
        final int count = buffer.getInt(PAUSE_COUNT_OFFSET);
        buffer.putLong(PAUSES_OFFSET + (count % MAX_PAUSES) * Long.BYTES, durationNs);
        buffer.putIntVolatile(PAUSE_COUNT_OFFSET, count + 1);
    }
}
