package io.fizeau.bench.coordinator.selftest.correction;

import io.fizeau.bench.coordinator.selftest.fault.FaultAction;
import io.fizeau.bench.coordinator.selftest.fault.FaultLocation;
import io.fizeau.core.error.TransportException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * One cell of the validation matrix. Immutable.
 *
 * @param workload the load and its fault.
 * @param busyProcessCount the number of processes that compete with the client and the server.
 */
public record ValidationCase(FaultWorkload workload, int busyProcessCount) {
    private static final Pattern DEFAULT_CASES = Pattern.compile(
            "(spin-2ms/client/closed|(spin-1ms|gc|timer-8ms)/server/open|loss-0.4-spin/client/open)/[02]");

    /** The number of messages per pause. Pausing 2% of the messages makes p99 equal to the median pause. */
    private static final int PAUSE_PERIOD_MESSAGES = 50;

    /**
     * The number of messages per full collection in an open loop. The queue can drain between collections even if the
     * process gets only a third of a CPU.
     */
    private static final int OPEN_LOOP_GC_PERIOD_MESSAGES = 250;

    /**
     * The timer period in messages, which corresponds to 250 ms. The period is longer than a slice, so a timer that
     * restarts whenever the fork is resumed would never fire.
     */
    private static final int TIMER_PERIOD_MESSAGES = 500;

    /** Returns a name such as {@code spin-1ms/client/open/2}. */
    public String name() {
        return workload.name() + '/' + busyProcessCount;
    }

    /**
     * Returns the cases whose name contains a match of any pattern, or a representative subset if there is no pattern.
     *
     * @throws TransportException if a pattern matches no case.
     */
    public static List<ValidationCase> select(final List<Pattern> patterns) {
        final List<ValidationCase> allCases = workloads().stream()
                .flatMap(workload -> IntStream.of(0, 2, 4).mapToObj(count -> new ValidationCase(workload, count)))
                .toList();
        for (final Pattern pattern : patterns) {
            if (allCases.stream().noneMatch(validationCase -> validationCase.matches(pattern))) {
                throw TransportException.badRequest("--cases " + pattern
                        + " matches no case. Names have the form FAULT/client|server/closed|open/0|2|4, and the faults are "
                        + allCases.stream()
                                .map(validationCase -> validationCase.workload.faultName())
                                .distinct()
                                .collect(Collectors.joining(", ")));
            }
        }
        final List<Pattern> effectivePatterns = patterns.isEmpty() ? List.of(DEFAULT_CASES) : patterns;
        return allCases.stream()
                .filter(validationCase -> effectivePatterns.stream().anyMatch(validationCase::matches))
                .toList();
    }

    private boolean matches(final Pattern pattern) {
        return pattern.matcher(name()).find();
    }

    private static List<FaultWorkload> workloads() {
        final List<FaultWorkload> workloads = new ArrayList<>();
        workloads.add(new FaultWorkload(
                "spin-2ms", FaultAction.SPIN, 2_000, PAUSE_PERIOD_MESSAGES, 0, FaultLocation.CLIENT, false));
        for (final boolean isOpenLoop : List.of(false, true)) {
            for (final FaultLocation location : FaultLocation.values()) {
                workloads.add(new FaultWorkload(
                        "spin-0.3ms", FaultAction.SPIN, 300, PAUSE_PERIOD_MESSAGES, 0, location, isOpenLoop));
                workloads.add(new FaultWorkload(
                        "spin-1ms", FaultAction.SPIN, 1_000, PAUSE_PERIOD_MESSAGES, 0, location, isOpenLoop));
                workloads.add(new FaultWorkload(
                        "spin-3ms", FaultAction.SPIN, 3_000, PAUSE_PERIOD_MESSAGES, 0, location, isOpenLoop));
                workloads.add(new FaultWorkload(
                        "sleep-1ms", FaultAction.SLEEP, 1_000, PAUSE_PERIOD_MESSAGES, 0, location, isOpenLoop));
                workloads.add(new FaultWorkload(
                        "gc",
                        FaultAction.GC,
                        0,
                        isOpenLoop ? OPEN_LOOP_GC_PERIOD_MESSAGES : PAUSE_PERIOD_MESSAGES,
                        0,
                        location,
                        isOpenLoop));
                workloads.add(new FaultWorkload("thread", FaultAction.THREAD, 0, 0, 0, location, isOpenLoop));
            }
        }
        for (final FaultLocation location : FaultLocation.values()) {
            workloads.add(new FaultWorkload("loss-0.4", FaultAction.NONE, 0, 0, 250, location, true));
            workloads.add(new FaultWorkload("loss-2", FaultAction.NONE, 0, 0, 50, location, true));
        }
        for (final FaultLocation location : FaultLocation.values()) {
            workloads.add(
                    new FaultWorkload("timer-8ms", FaultAction.TIMER, 8_000, TIMER_PERIOD_MESSAGES, 0, location, true));
        }
        workloads.add(new FaultWorkload(
                "loss-0.4-spin", FaultAction.SPIN, 1_000, PAUSE_PERIOD_MESSAGES, 250, FaultLocation.CLIENT, true));
        return workloads;
    }
}
