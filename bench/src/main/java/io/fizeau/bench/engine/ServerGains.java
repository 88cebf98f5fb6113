package io.fizeau.bench.engine;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.results.RunResult;

/**
 * What time slices add to the rates of servers in one attempt of the {@link SliceControl}. A faster host raises a rate too, but it also
 * lowers the CPU time per request, whereas a hidden wait does not. Not changed after its creation.
 *
 * @param factors the gain of each server, and its gain relative to the first. A slow phase of the host can hide only one of the two.
 * @param limits for each factor, the value that the attempts must exclude.
 */
record ServerGains(Map<String, Double> factors, Map<String, Double> limits) {
    private static final double LIMIT = 1.06;

    /** A host stall in the slices of one server looks like a relative gain of the other. */
    private static final double RELATIVE_LIMIT = 1.15;

    /** Without a server's CPU time, only the client's tells the host's speed. Such a server runs in blocks, which hide less. */
    private static final double BLIND_LIMIT = 1.25;

    private static final String CLIENT_CPU = "client:cpu.norm";
    private static final String PROCESS_CPU = "process:cpu.norm";

    /** Compares the outcomes of the same rows by both methods. */
    static ServerGains of(final Map<PlannedRow, ForkOutcome> sliced, final Map<PlannedRow, ForkOutcome> lone) {
        final Map<String, Double> ofRows = new LinkedHashMap<>();
        boolean isExact = true;
        for (final Map.Entry<PlannedRow, ForkOutcome> fork : sliced.entrySet()) {
            final RunResult inSlices = fork.getValue().result();
            final RunResult alone =
                    Objects.requireNonNull(lone.get(fork.getKey())).result();
            if (inSlices != null && alone != null) {
                final double hostFactor = hostFactor(inSlices, alone);
                final double clientFactor = Math.sqrt(score(inSlices, CLIENT_CPU) / score(alone, CLIENT_CPU));
                isExact &= isUsable(hostFactor);
                final double correction = isUsable(hostFactor) ? hostFactor : isUsable(clientFactor) ? clientFactor : 1;
                ofRows.put(fork.getKey().name(), correction * rate(inSlices) / rate(alone));
            }
        }
        return isExact ? of(ofRows, LIMIT, RELATIVE_LIMIT) : of(ofRows, BLIND_LIMIT, BLIND_LIMIT);
    }

    private static ServerGains of(final Map<String, Double> ofRows, final double limit, final double relativeLimit) {
        final ServerGains gains = new ServerGains(new LinkedHashMap<>(), new LinkedHashMap<>());
        ofRows.forEach((name, factor) -> gains.add(name, factor, limit));
        ofRows.keySet().stream()
                .findFirst()
                .ifPresent(first -> ofRows.forEach((name, factor) -> {
                    final double relative = factor / Objects.requireNonNull(ofRows.get(first));
                    gains.add(name + " relative to " + first, relative, relativeLimit);
                    gains.add(first + " relative to " + name, 1 / relative, relativeLimit);
                }));
        return gains;
    }

    private void add(final String subject, final double factor, final double limit) {
        factors.put("the rate of " + subject, factor);
        limits.put("the rate of " + subject, limit);
    }

    /** Returns the limit of a quantity. One that this attempt could not measure has the widest. */
    double limit(final String quantity) {
        return limits.getOrDefault(quantity, BLIND_LIMIT);
    }

    /** Returns the factor by which a slower host lengthened a request in slices. It affects only the busy part of the time. */
    private static double hostFactor(final RunResult inSlices, final RunResult alone) {
        final double busyFraction = Math.min(1, rate(inSlices) * cpuNs(inSlices) / 1e9);
        return Math.pow(cpuNs(inSlices) / cpuNs(alone), busyFraction);
    }

    private static boolean isUsable(final double factor) {
        return factor > 0 && Double.isFinite(factor);
    }

    /** Returns the requests per second. */
    private static double rate(final RunResult result) {
        final double unitSeconds = result.getParams().getTimeUnit().toNanos(1) / 1e9;
        final double score = result.getPrimaryResult().getScore();
        return (result.getParams().getMode() == Mode.Throughput ? score : 1 / score) / unitSeconds;
    }

    private static double cpuNs(final RunResult result) {
        return score(result, CLIENT_CPU) + score(result, PROCESS_CPU);
    }

    private static double score(final RunResult result, final String label) {
        final Result<?> secondary = result.getSecondaryResults().get(label);
        return secondary == null ? Double.NaN : secondary.getScore();
    }
}
