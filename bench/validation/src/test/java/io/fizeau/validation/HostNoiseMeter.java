package io.fizeau.validation;

import io.fizeau.bench.common.pin.CpuAffinity;
import io.fizeau.bench.common.pin.CpuPlacement;
import io.fizeau.bench.common.pin.CpuSet;
import io.fizeau.core.host.HostFiles;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A measurement of host noise that is independent of the harness. While no fork runs, two threads on the CPUs of client
 * and server only read the clock, and add up the gaps between their readings. A harness that delays its own threads, or
 * whose stall detector is wrong, therefore cannot blame the host. Noise comes in bursts that these threads can
 * miss, so the kernel's steal time during the experiment also counts. Stateless.
 */
final class HostNoiseMeter {
    private static final long MIN_GAP_NS = TimeUnit.MICROSECONDS.toNanos(50);

    /** Covers the start of the threads and the compilation of their loop. */
    private static final long WARM_UP_NS = TimeUnit.MILLISECONDS.toNanos(300);

    private static final long MEASUREMENT_NS = TimeUnit.SECONDS.toNanos(2);

    private static final Pattern STEAL_TICKS = Pattern.compile("cpu +(?:\\d+ ){7}(\\d+)");
    private static final long TICK_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private HostNoiseMeter() {}

    /** Blocks for about two seconds, and returns the sum of both threads' gaps as a fraction of that time, up to 1. */
    static double stalledFraction() {
        final CpuPlacement placement = CpuPlacement.choose(CpuPlacement.AUTO, CpuPlacement.AUTO, CpuAffinity.allowed());
        final CompletableFuture<Long> clientNs = start(placement.client());
        final CompletableFuture<Long> serverNs = start(placement.server());
        return Math.min(1, (double) (clientNs.join() + serverNs.join()) / MEASUREMENT_NS);
    }

    /** Call this before an experiment. The result returns the larger of {@link #stalledFraction()} and the steal time since. */
    static DoubleSupplier fromNowOn() {
        final long startNs = System.nanoTime();
        final long initialStealNs = stealNs();
        return () -> {
            final double stolenFraction = (double) (stealNs() - initialStealNs) / (System.nanoTime() - startNs);
            return Math.max(Math.min(1, stolenFraction), stalledFraction());
        };
    }

    /** Returns the time for which the hypervisor has preempted any virtual CPU; 0 if it is unknown. */
    private static long stealNs() {
        final Matcher steal = STEAL_TICKS.matcher(HostFiles.ofThisHost().readText("/proc/stat"));
        return steal.lookingAt() ? Long.parseLong(steal.group(1)) * TICK_NS : 0;
    }

    private static CompletableFuture<Long> start(final OptionalInt cpu) {
        return CompletableFuture.supplyAsync(
                () -> {
                    cpu.ifPresent(id -> CpuAffinity.set(CpuSet.of(id)));
                    return sumOfGapsNs();
                },
                task -> new Thread(task, "host-noise").start());
    }

    private static long sumOfGapsNs() {
        long previousNs = System.nanoTime();
        final long startNs = previousNs + WARM_UP_NS;
        long sumNs = 0;
        while (previousNs - startNs < MEASUREMENT_NS) {
            final long nowNs = System.nanoTime();
            if (nowNs - previousNs > MIN_GAP_NS && nowNs - startNs > 0) {
                sumNs += nowNs - previousNs;
            }
            previousNs = nowNs;
        }
        return sumNs;
    }
}
