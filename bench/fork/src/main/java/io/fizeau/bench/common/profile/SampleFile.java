package io.fizeau.bench.common.profile;

import io.fizeau.results.run.ProfileLabels;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordedFrame;
import jdk.jfr.consumer.RecordedMethod;
import jdk.jfr.consumer.RecordedStackTrace;
import jdk.jfr.consumer.RecordedThread;
import jdk.jfr.consumer.RecordingFile;

/** Reads the samples in a JFR file of either profiler. Stateless. */
final class SampleFile {
    static final String EXECUTION_SAMPLE = "jdk.ExecutionSample";
    static final String NATIVE_SAMPLE = "jdk.NativeMethodSample";

    /** The end of the descriptor that async-profiler gives to frames that are not Java methods. */
    private static final String NON_JAVA_DESCRIPTOR = ")L;";

    private SampleFile() {}

    static List<StackSample> read(final Path file, final ToLongFunction<RecordedEvent> timeNs) throws IOException {
        final List<StackSample> samples = new ArrayList<>();
        // The parser returns the same object for equal stack traces.
        final IdentityHashMap<RecordedStackTrace, List<String>> stacks = new IdentityHashMap<>();
        final IdentityHashMap<RecordedMethod, String> names = new IdentityHashMap<>();
        try (RecordingFile recording = new RecordingFile(file)) {
            while (recording.hasMoreEvents()) {
                final RecordedEvent event = recording.readEvent();
                final String type = event.getEventType().getName();
                final boolean isNativeCall = type.equals(NATIVE_SAMPLE);
                if ((isNativeCall || type.equals(EXECUTION_SAMPLE)) && event.getStackTrace() != null) {
                    final RecordedThread thread = event.getThread("sampledThread");
                    final List<String> frames = new ArrayList<>(
                            stacks.computeIfAbsent(event.getStackTrace(), trace -> frames(trace, names)));
                    if (isNativeCall) {
                        frames.add(FrameNames.NATIVE_CODE);
                    }
                    samples.add(new StackSample(
                            thread == null ? 0 : thread.getJavaThreadId(),
                            timeNs.applyAsLong(event),
                            frames,
                            isNativeCall));
                }
            }
        }
        return samples;
    }

    static long ticks(final RecordedEvent event) {
        return event.getLong("startTime");
    }

    private static List<String> frames(final RecordedStackTrace trace, final Map<RecordedMethod, String> names) {
        final List<String> frames = new ArrayList<>();
        trace.getFrames().forEach(frame -> frames.add(names.computeIfAbsent(frame.getMethod(), method -> name(frame))));
        Collections.reverse(frames);
        // The compiler's own stacks are deep and all different, and would be most of the file.
        if (frames.contains("CompileBroker::compiler_thread_loop")) {
            return List.of(ProfileLabels.JIT_COMPILER);
        }
        if (frames.stream().noneMatch(frame -> frame.endsWith(FrameNames.JAVA_SUFFIX))) {
            frames.add(0, "[GC and other native threads]");
        }
        return frames;
    }

    private static String name(final RecordedFrame frame) {
        final RecordedMethod method = frame.getMethod();
        if (method == null || method.getName() == null || method.getDescriptor() == null || method.getType() == null) {
            return "[unknown]";
        }
        return method.getDescriptor().endsWith(NON_JAVA_DESCRIPTOR)
                ? FrameNames.ofNative(method.getName(), "Kernel".equals(frame.getType()))
                : FrameNames.ofJava(method.getType().getName(), method.getName());
    }
}
