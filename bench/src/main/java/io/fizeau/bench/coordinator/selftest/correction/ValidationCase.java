package io.fizeau.bench.coordinator.selftest.correction;

import io.fizeau.bench.coordinator.selftest.fault.FaultLayer.Action;
import io.fizeau.bench.coordinator.selftest.fault.FaultLayer.Location;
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
 * @param busyProcesses the number of processes that compete with the client and the server.
 */
public record ValidationCase(Workload workload, int busyProcesses) {
    private static final Pattern DEFAULT_CASES = Pattern.compile(
            "(spin-2ms/client/closed|(spin-1ms|gc|timer-8ms)/server/open|loss-0.4-spin/client/open)/[02]");

    /** Pauses 2% of the messages, which puts p99 at the median pause. */
    private static final int PAUSE_EVERY = 50;

    /** Lets the queue of an open loop drain between full collections, even with a third of a CPU. */
    private static final int OPEN_LOOP_GC_EVERY = 250;

    /** A period of 250 ms. It is longer than a slice, so a timer that restarts at each resume never fires in one. */
    private static final int TIMER_EVERY = 500;

    /** Returns a name such as {@code spin-1ms/client/open/2}. */
    public String name() {
        return workload.name() + '/' + busyProcesses;
    }

    /**
     * Returns the cases whose name contains a match of any pattern, or a representative subset if there is no pattern.
     *
     * @throws TransportException if a pattern matches no case.
     */
    public static List<ValidationCase> select(final List<Pattern> patterns) {
        final List<ValidationCase> all = workloads().stream()
                .flatMap(workload -> IntStream.of(0, 2, 4).mapToObj(count -> new ValidationCase(workload, count)))
                .toList();
        for (final Pattern pattern : patterns) {
            if (all.stream().noneMatch(each -> each.matches(pattern))) {
                throw TransportException.badRequest("--cases " + pattern
                        + " matches no case. Names have the form FAULT/client|server/closed|open/0|2|4, and the faults are "
                        + all.stream()
                                .map(each -> each.workload.fault())
                                .distinct()
                                .collect(Collectors.joining(", ")));
            }
        }
        final List<Pattern> selected = patterns.isEmpty() ? List.of(DEFAULT_CASES) : patterns;
        return all.stream()
                .filter(each -> selected.stream().anyMatch(each::matches))
                .toList();
    }

    private boolean matches(final Pattern pattern) {
        return pattern.matcher(name()).find();
    }

    private static List<Workload> workloads() {
        final List<Workload> all = new ArrayList<>();
        all.add(new Workload("spin-2ms", Action.SPIN, 2_000, PAUSE_EVERY, 0, Location.CLIENT, false));
        for (final boolean isOpen : List.of(false, true)) {
            for (final Location location : Location.values()) {
                all.add(new Workload("spin-0.3ms", Action.SPIN, 300, PAUSE_EVERY, 0, location, isOpen));
                all.add(new Workload("spin-1ms", Action.SPIN, 1_000, PAUSE_EVERY, 0, location, isOpen));
                all.add(new Workload("spin-3ms", Action.SPIN, 3_000, PAUSE_EVERY, 0, location, isOpen));
                all.add(new Workload("sleep-1ms", Action.SLEEP, 1_000, PAUSE_EVERY, 0, location, isOpen));
                all.add(new Workload(
                        "gc", Action.GC, 0, isOpen ? OPEN_LOOP_GC_EVERY : PAUSE_EVERY, 0, location, isOpen));
                all.add(new Workload("thread", Action.THREAD, 0, 0, 0, location, isOpen));
            }
        }
        for (final Location location : Location.values()) {
            all.add(new Workload("loss-0.4", Action.NONE, 0, 0, 250, location, true));
            all.add(new Workload("loss-2", Action.NONE, 0, 0, 50, location, true));
        }
        for (final Location location : Location.values()) {
            all.add(new Workload("timer-8ms", Action.TIMER, 8_000, TIMER_EVERY, 0, location, true));
        }
        all.add(new Workload("loss-0.4-spin", Action.SPIN, 1_000, PAUSE_EVERY, 250, Location.CLIENT, true));
        return all;
    }
}
