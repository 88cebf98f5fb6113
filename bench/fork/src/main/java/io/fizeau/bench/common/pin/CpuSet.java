package io.fizeau.bench.common.pin;

import java.util.Arrays;
import java.util.Collection;
import java.util.OptionalInt;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** A sorted set of CPU numbers. Immutable and thread-safe. */
public final class CpuSet {
    private final int[] cpus;

    private CpuSet(final int[] cpus) {
        this.cpus = cpus;
    }

    /** Returns the set of the given CPUs. */
    public static CpuSet of(final int... cpus) {
        return new CpuSet(Arrays.stream(cpus).sorted().distinct().toArray());
    }

    /** Returns the set of the given CPU if present, otherwise the fallback. */
    public static CpuSet of(final OptionalInt cpu, final CpuSet fallback) {
        return cpu.isPresent() ? of(cpu.getAsInt()) : fallback;
    }

    /**
     * Parses the kernel's CPU list format, such as {@code 0-3,8}. An empty string yields an empty set.
     *
     * @throws IllegalArgumentException if the text is malformed.
     */
    public static CpuSet parse(final String text) {
        final TreeSet<Integer> parsed = new TreeSet<>();
        for (final String range : text.strip().split(",", -1)) {
            if (range.isBlank()) {
                continue;
            }
            final String[] bounds = range.split("-", 2);
            try {
                final int last = Integer.parseInt(bounds[bounds.length - 1].strip());
                for (int cpu = Integer.parseInt(bounds[0].strip()); cpu <= last; cpu++) {
                    parsed.add(cpu);
                }
            } catch (final NumberFormatException e) {
                throw new IllegalArgumentException("'" + text + "' is not a CPU list such as 0-3,8", e);
            }
        }
        return new CpuSet(parsed.stream().mapToInt(Integer::intValue).toArray());
    }

    /** Returns the set of these and the given CPUs. */
    public CpuSet with(final Collection<Integer> others) {
        return of(IntStream.concat(Arrays.stream(cpus), others.stream().mapToInt(Integer::intValue))
                .toArray());
    }

    /** Returns the number of CPUs. */
    public int size() {
        return cpus.length;
    }

    /** Returns the CPU number at an index in ascending order. */
    public int get(final int index) {
        return cpus[index];
    }

    /** Returns whether the set contains a CPU. */
    public boolean contains(final int cpu) {
        return Arrays.binarySearch(cpus, cpu) >= 0;
    }

    /** Returns the CPU numbers in ascending order, as a new array. */
    public int[] toArray() {
        return cpus.clone();
    }

    @Override
    public boolean equals(final Object other) {
        return other instanceof CpuSet set && Arrays.equals(cpus, set.cpus);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(cpus);
    }

    /** Returns the kernel's CPU list format; see {@link #parse(String)}. */
    @Override
    public String toString() {
        final StringBuilder text = new StringBuilder();
        for (int i = 0; i < cpus.length; i++) {
            int last = i;
            while (last + 1 < cpus.length && cpus[last + 1] == cpus[last] + 1) {
                last++;
            }
            text.append(text.length() == 0 ? "" : ",").append(cpus[i]);
            if (last > i) {
                text.append('-').append(cpus[last]);
            }
            i = last;
        }
        return text.toString();
    }
}
