package io.fizeau.results.run;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The physical network of a run. Results from different networks belong to different scenarios.
 *
 * @param topology {@code LOOPBACK} or {@code NETWORK}.
 * @param hosts the client host and the server host; empty on loopback, or if the user started the server.
 */
public record Network(String topology, List<NetworkHost> hosts) {
    /** Client and server share a host. An emulated link may lie between them. */
    public static final Network LOOPBACK = new Network("LOOPBACK", List.of());

    /** A host with its SSH name and its address in the measured network, which may be empty. */
    public record NetworkHost(String name, String address) {
        /** Returns the form that {@code --hosts} accepts. */
        @Override
        public String toString() {
            return address.isEmpty() ? name : name + '=' + address;
        }
    }

    /** Returns the network of a run; loopback if the manifest does not state a topology. */
    public static Network of(final Manifest manifest) {
        // Each note starts with "NAME ADDRESS,".
        final List<NetworkHost> hosts = Stream.of("network.client", "network.server")
                .map(role -> manifest.probes().notes().getOrDefault(role, ""))
                .filter(note -> !note.isEmpty())
                .map(note -> note.split(",", 2)[0].split(" ", 2))
                .map(fields -> new NetworkHost(fields[0], fields.length > 1 ? fields[1] : ""))
                .toList();
        return manifest.topology().isEmpty() || manifest.topology().equals(LOOPBACK.topology)
                ? LOOPBACK
                : new Network(manifest.topology(), hosts);
    }

    /** Returns whether client and server shared a host. */
    public boolean isLoopback() {
        return equals(LOOPBACK);
    }

    /**
     * Returns whether the client and the server are the first two of the given hosts. Each host has the form
     * {@code NAME} or {@code NAME=ADDRESS}.
     */
    public boolean isBetween(final List<String> names) {
        return hosts.size() == 2
                && names.size() >= 2
                && IntStream.range(0, 2)
                        .allMatch(i -> List.of(hosts.get(i).name(), hosts.get(i).toString())
                                .contains(names.get(i)));
    }

    /** Returns the hosts as the value of {@code --hosts}, or the topology if they are unknown. */
    @Override
    public String toString() {
        return hosts.isEmpty()
                ? topology
                : hosts.stream().map(NetworkHost::toString).collect(Collectors.joining(","));
    }
}
