package io.fizeau.bench.coordinator.plan;

import io.fizeau.core.transport.Availability;
import io.fizeau.transports.link.LinkKind;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * What planning knows about the hosts of a run.
 *
 * @param linkAvailability returns whether this host can run a link emulator. It may block, so it is called only for an emulator
 *     that a selected suite could use.
 * @param namespaceAvailability returns whether the run has a network namespace, or can create one. It may block.
 * @param canStopProcesses returns whether this host can stop and resume processes, as time slices require.
 * @param hostManifests if this process is the client of a multi-host run, the manifests of all hosts, its own first; otherwise empty.
 * @param serverManifest the manifest of a server that the user started; empty if there is none.
 */
public record HostCapabilities(
        Function<LinkKind, Availability> linkAvailability,
        Supplier<Availability> namespaceAvailability,
        BooleanSupplier canStopProcesses,
        List<String> hostManifests,
        String serverManifest) {
    /** Copies the list. */
    public HostCapabilities {
        hostManifests = List.copyOf(hostManifests);
    }
}
