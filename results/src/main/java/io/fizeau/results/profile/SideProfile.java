package io.fizeau.results.profile;

import io.fizeau.results.run.StoredProfile;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/**
 * The profile of one side of a row. All costs are per message, and are means over the profiled forks.
 *
 * @param forks at least one fork.
 */
public record SideProfile(List<StoredProfile> forks) {
    /** Returns {@code client}, {@code server}, or {@code both} if they share a process. */
    public String side() {
        return forks.get(0).side();
    }

    /** Returns the CPU time by stack, without empty polls. */
    public Map<List<String>, Double> workNs() {
        return mean(StoredProfile::workNs);
    }

    /** Returns the CPU time of empty polls by stack. */
    public Map<List<String>, Double> emptyPollNs() {
        return mean(StoredProfile::emptyPollNs);
    }

    /** Returns the context switches; NaN if unavailable. */
    public double contextSwitches() {
        return average(StoredProfile::contextSwitches);
    }

    /** Returns the heap allocation. */
    public double allocatedBytes() {
        return average(StoredProfile::allocatedBytes);
    }

    /** Returns the CPU time that one sample of one fork represents. */
    double nsPerSample() {
        return average(StoredProfile::nsPerSample);
    }

    /** Returns the sum of CPU times. */
    public static double totalNs(final Map<?, Double> timesNs) {
        return timesNs.values().stream().mapToDouble(ns -> ns).sum();
    }

    /** Sums the CPU time of stacks by a key, such as their owner or category. */
    public static <K> Map<K, Double> sumBy(
            final Map<List<String>, Double> stacksNs, final Function<List<String>, K> key) {
        final Map<K, Double> sums = new HashMap<>();
        stacksNs.forEach((stack, ns) -> sums.merge(key.apply(stack), ns, Double::sum));
        return sums;
    }

    private double average(final ToDoubleFunction<StoredProfile> cost) {
        return forks.stream().mapToDouble(cost).average().orElseThrow();
    }

    private Map<List<String>, Double> mean(final Function<StoredProfile, Map<List<String>, Double>> stacks) {
        final Map<List<String>, Double> means = new HashMap<>();
        forks.forEach(fork ->
                stacks.apply(fork).forEach((stack, ns) -> means.merge(stack, ns / forks.size(), Double::sum)));
        return means;
    }
}
