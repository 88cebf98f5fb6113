package io.fizeau.bench.coordinator.runner;

import io.fizeau.bench.common.noise.ClockProbe;
import io.fizeau.bench.coordinator.doctor.ConnectProbe;
import io.fizeau.bench.coordinator.doctor.UnixSocketProbe;
import io.fizeau.bench.coordinator.hosts.HostsRun;
import io.fizeau.bench.coordinator.runfolder.BuildFacts;
import io.fizeau.bench.coordinator.runfolder.Manifest;
import io.fizeau.bench.coordinator.runfolder.Manifest.FarManifest;
import io.fizeau.core.error.TransportException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleSupplier;

/**
 * What the manifest of a run says beside its forks.
 *
 * @param label what the user calls the run.
 * @param startedAt when it started.
 * @param profile the profile's name.
 * @param topology {@code LOOPBACK} or {@code NETWORK}.
 * @param impairment what the link did on purpose and which link it was, or {@code none}.
 * @param commandLine the arguments.
 * @param build what runs.
 * @param host the machine.
 * @param transports what is measured, with the kit's verdicts.
 * @param probes what was found about the machine; grows while the run goes on.
 * @param variants the compared variants, without their JVM metadata; empty if there are none.
 */
public record RunFacts(
        String label,
        Instant startedAt,
        String profile,
        String topology,
        String impairment,
        List<String> commandLine,
        BuildFacts build,
        Map<String, String> host,
        List<Manifest.TransportEntry> transports,
        Probes probes,
        List<Manifest.VariantEntry> variants) {
    /** The short measurements of the machine that stand in the manifest. Used by one thread. */
    public static final class Probes {
        private static final Duration UNIX_SOCKET_TIME = Duration.ofMillis(500);

        private final List<String> hosts;
        private final Map<String, Double> values = new LinkedHashMap<>();
        private final Map<String, String> notes = new LinkedHashMap<>();

        /** Of a run on this host. */
        public Probes() {
            this(List.of());
        }

        /**
         * Of a run on several hosts.
         *
         * @param hosts their manifests, the client's first, then the server's; empty if all is on this one.
         */
        public Probes(final List<String> hosts) {
            this.hosts = List.copyOf(hosts);
            for (int i = 0; i < hosts.size(); i++) {
                notes.put("network." + HostsRun.role(i), HostsRun.described(hosts.get(i)));
            }
        }

        List<String> hosts() {
            return hosts;
        }

        /** What is known before the first fork: the clock, and the processors' distance. Takes about half a second. */
        public void runBefore() {
            final ClockProbe clock = ClockProbe.run();
            values.put("clockCostNs", clock.costNs());
            values.put("clockTickNs", clock.tickNs());
            unixSocket("unixSocketRttNsBefore");
            network("connectNsBefore");
        }

        /** The same once more, to see whether the machine is still in the same state. Takes about half a second. */
        public void runAfter() {
            unixSocket("unixSocketRttNsAfter");
            network("connectNsAfter");
        }

        Map<String, Double> values() {
            return Collections.unmodifiableMap(values);
        }

        Map<String, String> notes() {
            return Collections.unmodifiableMap(notes);
        }

        private void network(final String name) {
            if (!hosts.isEmpty()) {
                put(name, () -> ConnectProbe.medianRoundTripNs(FarManifest.fact(hosts.get(1), "/address")));
            }
        }

        private void unixSocket(final String name) {
            put(name, () -> UnixSocketProbe.medianRoundTripNs(UNIX_SOCKET_TIME));
        }

        private void put(final String name, final DoubleSupplier probe) {
            try {
                values.put(name, probe.getAsDouble());
            } catch (final TransportException e) {
                notes.put(name, String.valueOf(e.getMessage()));
            }
        }
    }
}
