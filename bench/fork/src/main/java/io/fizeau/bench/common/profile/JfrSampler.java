package io.fizeau.bench.common.profile;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongUnaryOperator;
import jdk.jfr.Event;
import jdk.jfr.Name;
import jdk.jfr.Recording;
import jdk.jfr.StackTrace;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;

/** Samples with JDK Flight Recorder, which sees only Java frames, and cannot tell a blocked native call from a busy one. */
final class JfrSampler implements StackSampler {
    private static final String CLOCK_EVENT = "fizeau.Clock";
    private static final int CLOCK_READINGS = 1_000;

    private final Recording recording = new Recording();
    private final Path file;

    JfrSampler(final Path file) {
        this.file = file;
        recording.enable(SampleFile.EXECUTION_SAMPLE).withPeriod(INTERVAL);
        recording.enable(SampleFile.NATIVE_SAMPLE).withPeriod(INTERVAL);
        recording.enable(ClockEvent.class);
        recording.start();
        readClocks(true);
    }

    @Override
    public String name() {
        return "JFR";
    }

    @Override
    public LongUnaryOperator stop() throws IOException {
        readClocks(false);
        try (recording) {
            recording.stop();
            recording.dump(file);
        }
        final List<RecordedEvent> events = RecordingFile.readAllEvents(file);
        final RecordedEvent first = bestReading(events, true);
        final RecordedEvent last = bestReading(events, false);
        final long firstTicks = SampleFile.ticks(first);
        final long firstNs = first.getLong("timeNs");
        final double nsPerTick = (double) (last.getLong("timeNs") - firstNs) / (SampleFile.ticks(last) - firstTicks);
        return ticks -> firstNs + Math.round((ticks - firstTicks) * nsPerTick);
    }

    /** Records pairs of JFR's clock and {@link System#nanoTime()}, which have different origins and may differ in rate. */
    private static void readClocks(final boolean isStart) {
        for (int i = 0; i < CLOCK_READINGS; i++) {
            final ClockEvent event = new ClockEvent();
            final long beforeNs = System.nanoTime();
            event.begin();
            event.errorNs = (System.nanoTime() - beforeNs) / 2;
            event.timeNs = beforeNs + event.errorNs;
            event.isStart = isStart;
            event.commit();
        }
    }

    private static RecordedEvent bestReading(final List<RecordedEvent> events, final boolean isStart)
            throws IOException {
        return events.stream()
                .filter(event ->
                        event.getEventType().getName().equals(CLOCK_EVENT) && event.getBoolean("isStart") == isStart)
                .min(Comparator.comparingLong(event -> event.getLong("errorNs")))
                .orElseThrow(() -> new IOException("the recording has no clock readings"));
    }

    @Name(CLOCK_EVENT)
    @StackTrace(false)
    @SuppressWarnings("UnusedVariable") // JFR reads the fields
    private static final class ClockEvent extends Event {
        long timeNs;
        long errorNs;
        boolean isStart;
    }
}
