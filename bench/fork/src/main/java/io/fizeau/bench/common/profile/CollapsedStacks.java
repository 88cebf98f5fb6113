package io.fizeau.bench.common.profile;

import io.fizeau.results.run.ProfileLabels;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** Converts samples to CPU time by stack. Each thread's measured CPU time is divided among its samples. Stateless. */
final class CollapsedStacks {
    /** The key of the JVM's own threads, and of those that have exited. */
    private static final long OTHER_THREADS = -1;

    private CollapsedStacks() {}

    /**
     * Returns the CPU time in nanoseconds by collapsed stack, whose root frame separates work from empty polls.
     *
     * @param cpuNsByThread the CPU time of the threads for which it is known.
     * @param totalCpuNs the CPU time of the process.
     */
    static Map<String, Long> of(
            final List<StackSample> samples,
            final Map<Long, Long> cpuNsByThread,
            final long totalCpuNs,
            final Predicate<StackSample> isEmptyPoll) {
        final Map<Long, List<StackSample>> samplesByThread = samples.stream()
                .collect(Collectors.groupingBy(
                        sample -> cpuNsByThread.containsKey(sample.threadId()) ? sample.threadId() : OTHER_THREADS));
        final long otherCpuNs = Math.max(
                0,
                totalCpuNs - cpuNsByThread.values().stream().mapToLong(ns -> ns).sum());
        final double nativeCallWeight = nativeCallWeight(samples);
        final ToDoubleFunction<StackSample> weight = sample -> sample.isNativeCall() ? nativeCallWeight : 1;
        final Map<String, Long> stacks = new TreeMap<>();
        samplesByThread.forEach((threadId, threadSamples) -> {
            final double nsPerWeight = cpuNsByThread.getOrDefault(threadId, otherCpuNs)
                    / threadSamples.stream().mapToDouble(weight).sum();
            for (final StackSample sample : threadSamples) {
                final String root = isEmptyPoll.test(sample) ? ProfileLabels.EMPTY_POLLS : ProfileLabels.WORK;
                stacks.merge(
                        root + ';' + String.join(";", sample.frames()),
                        Math.round(nsPerWeight * weight.applyAsDouble(sample)),
                        Long::sum);
            }
        });
        stacks.put(
                ProfileLabels.WORK + ";[threads without samples]",
                totalCpuNs - stacks.values().stream().mapToLong(ns -> ns).sum());
        stacks.values().removeIf(ns -> ns <= 0);
        return stacks;
    }

    /**
     * Returns how many periods a sample of a native call represents. In each period, JFR samples the threads that run
     * Java code, but only one thread in a native call, in rotation. A thread that is always blocked, as the reader of
     * the control channel is, has one sample per rotation.
     */
    private static double nativeCallWeight(final List<StackSample> samples) {
        final Collection<Long> counts = samples.stream()
                .filter(StackSample::isNativeCall)
                .collect(Collectors.groupingBy(StackSample::threadId, Collectors.counting()))
                .values();
        return counts.isEmpty()
                ? 1
                : counts.stream().mapToDouble(count -> count).sum() / Collections.max(counts);
    }
}
