package io.fizeau.bench.coordinator.runner;

import io.fizeau.bench.common.noise.ClockProbe;
import io.fizeau.bench.coordinator.doctor.ConnectProbe;
import io.fizeau.bench.coordinator.doctor.UnixSocketProbe;
import io.fizeau.bench.coordinator.hosts.MultiHostRun;
import io.fizeau.bench.coordinator.runfolder.RemoteManifest;
import io.fizeau.core.error.TransportException;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleSupplier;

/** The short host measurements that the manifest records. Used by one thread. */
public final class HostProbes {
    private static final Duration UNIX_SOCKET_PROBE_DURATION = Duration.ofMillis(500);

    private final List<String> hostManifests;
    private final Map<String, Double> values = new LinkedHashMap<>();
    private final Map<String, String> probeNotes = new LinkedHashMap<>();

    /** Creates the probes for a single-host run. */
    public HostProbes() {
        this(List.of());
    }

    /**
     * Creates the probes for a run.
     *
     * @param hostManifests the host manifests, the client's first and the server's second; empty for a single-host run.
     */
    public HostProbes(final List<String> hostManifests) {
        this.hostManifests = List.copyOf(hostManifests);
        for (int i = 0; i < hostManifests.size(); i++) {
            probeNotes.put("network." + MultiHostRun.role(i), MultiHostRun.describe(hostManifests.get(i)));
        }
    }

    List<String> hostManifests() {
        return hostManifests;
    }

    /** Probes the clock and the round-trip times before the first fork. Takes about half a second. */
    public void probeBeforeRun() {
        final ClockProbe clock = ClockProbe.run();
        values.put("clockCostNs", clock.costNs());
        values.put("clockTickNs", clock.tickNs());
        probeUnixSocket("unixSocketRttNsBefore");
        probeNetwork("connectNsBefore");
    }

    /** Probes the round-trip times again, to detect a change in the host's state. Takes about half a second. */
    public void probeAfterRun() {
        probeUnixSocket("unixSocketRttNsAfter");
        probeNetwork("connectNsAfter");
    }

    Map<String, Double> values() {
        return Collections.unmodifiableMap(values);
    }

    Map<String, String> probeNotes() {
        return Collections.unmodifiableMap(probeNotes);
    }

    private void probeNetwork(final String name) {
        if (!hostManifests.isEmpty()) {
            put(name, () -> ConnectProbe.medianRoundTripNs(RemoteManifest.valueAt(hostManifests.get(1), "/address")));
        }
    }

    private void probeUnixSocket(final String name) {
        put(name, () -> UnixSocketProbe.medianRoundTripNs(UNIX_SOCKET_PROBE_DURATION));
    }

    private void put(final String name, final DoubleSupplier probe) {
        try {
            values.put(name, probe.getAsDouble());
        } catch (final TransportException e) {
            probeNotes.put(name, String.valueOf(e.getMessage()));
        }
    }
}
