package io.fizeau.bench.coordinator.plain;

import io.fizeau.bench.common.settings.BenchmarkJvm;
import io.fizeau.bench.coordinator.link.EmulatedRunLink;
import io.fizeau.bench.coordinator.link.RunLink;
import io.fizeau.bench.coordinator.plan.LinkRequirements;
import io.fizeau.bench.coordinator.run.Relaunch;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.core.error.TransportException;
import io.fizeau.transports.link.LinkKind;
import io.fizeau.transports.link.namespace.NetworkNamespace;
import java.util.List;
import java.util.Optional;

/** The emulated link that {@code -p impair} selects in {@code benchmarks.jar}. Immutable. */
record JmhLink(LinkRequirements requirements, LinkKind kind) {

    /**
     * Returns the link of some rows; empty if none is impaired. Blocks while it probes the link emulators.
     *
     * @throws TransportException if a row cannot use a link, or this host has none for it.
     */
    static Optional<JmhLink> of(final List<PlannedRow> rows) {
        final LinkRequirements requirements = new LinkRequirements(rows, false);

        return requirements.choose("", LinkKind::availability).map(kind -> new JmhLink(requirements, kind));
    }

    /** Returns whether the emulator needs a network namespace that this process is not in. */
    boolean needsNamespace() {
        return kind.needsNamespace() && !NetworkNamespace.isInside();
    }

    /** Runs {@code benchmarks.jar} again in a new network namespace, and returns its exit status. */
    static int relaunch(final List<String> args) {
        // These options replace the jar's manifest.
        return Relaunch.inNamespace(
                List.of(BenchmarkJvm.ADD_OPENS, BenchmarkJvm.NATIVE_ACCESS, BenchmarksMain.class.getName()), args);
    }

    /** Opens the link. The caller must close it. */
    RunLink open() {
        return EmulatedRunLink.open(requirements, kind);
    }
}
