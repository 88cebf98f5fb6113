package io.fizeau.bench.coordinator.plan;

import io.fizeau.bench.engine.Schedule;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.transports.link.LinkKind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The rows that a {@link RowCatalog} selected. Its implementations add the settings of their forks. Immutable. */
public interface RowPlan {
    /** Returns the rows and their order. */
    Schedule schedule();

    /** Returns the number of forks in all rounds. Unlike the schedule, it counts a fork that rows share only once. */
    default int forkCount() {
        return schedule().forkCount();
    }

    /** Returns the selected baseline, as the rows spell it; empty for the first variant or value. */
    String baseline();

    /** Maps each transport or benchmark that is not measured, or only in part, to the reason. */
    Map<String, String> skipped();

    /** Returns the parameters in which the scheduled rows differ only from rows that are not scheduled, so that their names need them. */
    default Set<String> distinguishingParams() {
        return Set.of();
    }

    /** Returns whether any row is compared with another. */
    boolean hasComparison();

    /** Returns the IDs that {@code --metric} can select. */
    Set<String> comparableMetrics();

    /** Maps each configuration that cannot be compared to the reason, unless its benchmark is new. A gate then cannot pass. */
    default Map<String, String> uncompared() {
        return Map.of();
    }

    /** Returns the sentences that the user should read before the run. */
    List<String> notes();

    /** Returns the transports of all rows. */
    default List<ConfiguredTransport> transports() {
        return List.of();
    }

    /** Returns the stages of a run that tunes options. {@link #schedule} then lacks the finalists. */
    default Optional<Tuning> tuning() {
        return Optional.empty();
    }

    /** Returns the link emulator; empty if no row needs one. */
    default Optional<LinkKind> link() {
        return Optional.empty();
    }

    /** Returns whether the rows send a fixed request to servers. A trial in a warm client then takes the place of each fork. */
    default boolean sendsRequests() {
        return false;
    }
}
