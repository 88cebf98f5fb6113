package io.fizeau.bench.coordinator.run;

import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SERVER_MANIFEST;

import io.fizeau.bench.coordinator.experiment.Experiment;
import io.fizeau.bench.coordinator.experiment.ExperimentException;
import io.fizeau.bench.coordinator.plan.HostCapabilities;
import io.fizeau.bench.coordinator.runfolder.RemoteManifest;
import io.fizeau.bench.coordinator.source.DispatchSettings;
import io.fizeau.bench.engine.JobControl;
import io.fizeau.core.transport.Availability;
import io.fizeau.transports.link.LinkClient;
import io.fizeau.transports.link.LinkKind;
import io.fizeau.transports.link.namespace.NetworkNamespace;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Collects the {@link HostCapabilities} of a run. Thread-safe. */
public final class HostInspector {
    /** Each check of an emulator creates network namespaces, so a process makes it only once. */
    private static final Map<String, Availability> AVAILABILITY_BY_LINK = new ConcurrentHashMap<>();

    private HostInspector() {}

    /** Returns the capabilities of this host alone. They are probed on first use. */
    public static HostCapabilities local() {
        return of(List.of(), "");
    }

    private static HostCapabilities of(final List<String> hostManifests, final String serverManifest) {
        return new HostCapabilities(
                HostInspector::availability,
                () -> NetworkNamespace.isInside() ? Availability.available() : NetworkNamespace.availability(),
                JobControl::isAvailable,
                hostManifests,
                serverManifest);
    }

    static HostCapabilities inspect(final Experiment experiment, final DispatchSettings dispatch) {
        final String file = experiment.get(SERVER_MANIFEST);
        return of(
                dispatch.controlSocket()
                        .map(socket -> new LinkClient(socket).hosts())
                        .orElse(List.of()),
                file.isEmpty()
                        ? ""
                        : ExperimentException.attributeTo(
                                SERVER_MANIFEST.name(), () -> RemoteManifest.read(Path.of(file))));
    }

    private static Availability availability(final LinkKind link) {
        // The process that created the namespace has already checked.
        return NetworkNamespace.isInside()
                ? Availability.available()
                : AVAILABILITY_BY_LINK.computeIfAbsent(link.name(), name -> link.availability());
    }
}
