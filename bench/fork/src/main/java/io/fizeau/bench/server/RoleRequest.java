package io.fizeau.bench.server;

import io.fizeau.core.address.HostPort;
import io.fizeau.core.cluster.ClusterConfig;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.TransportSpec;
import io.fizeau.results.document.ControlCharacters;
import io.fizeau.transports.link.LaunchRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A request for a {@link LaunchRole}, with the hosts of the run. Immutable.
 *
 * @param spec a transport of the run.
 * @param parameters the untrusted values that the role defines.
 * @param host the index of the target host, at least 1.
 * @param addresses the IP address of each host: the client's, the server's, then any others.
 * @param logDirectory the directory for files on the target host, which is deleted after the run.
 */
public record RoleRequest(
        TransportSpec spec, List<String> parameters, int host, List<String> addresses, String logDirectory) {

    /** Returns the address of the target host, with any port. */
    public String bindAddress() {
        return new HostPort(addresses.get(host), 0).text();
    }

    /** Returns a parameter, or throws {@link TransportException} unless it matches a regular expression. */
    public String parameter(final int index, final String pattern) {
        final String value = parameters.get(index);
        require(value.matches(pattern), "parameter " + value);
        return value;
    }

    /** Returns the constant that a parameter names, or throws {@link TransportException}. */
    public <E extends Enum<E>> E parameter(final int index, final Class<E> type) {
        return Stream.of(type.getEnumConstants())
                .filter(value -> value.name().equals(parameters.get(index)))
                .findFirst()
                .orElseThrow(() -> rejected("parameter " + parameters.get(index)));
    }

    /** Throws {@link TransportException} unless the request has that many parameters. */
    public void requireParameterCount(final int count) {
        require(parameters.size() == count, "parameter list " + parameters);
    }

    /** Returns the addresses of the nodes of a cluster, followed by the client's, given those of the hosts. */
    public static List<String> clusterAddresses(final List<String> hostAddresses, final int nodeCount) {
        TransportException.requireInRange("nodes", nodeCount, 1, ClusterConfig.MAX_NODES);
        final List<String> result = new ArrayList<>();
        for (int nodeId = 0; nodeId < nodeCount; nodeId++) {
            result.add(hostAddresses.get(LaunchRequest.hostOfNode(nodeId, hostAddresses.size())));
        }
        result.add(hostAddresses.get(0));
        return result;
    }

    /** Throws {@link #rejected} unless the subject is part of the plan. */
    public static void require(final boolean isPlanned, final String subject) {
        if (!isPlanned) {
            throw rejected(subject);
        }
    }

    /** Returns the error for a part of a request. Control characters are escaped. */
    public static TransportException rejected(final String subject) {
        return TransportException.badRequest("the coordinator rejected " + ControlCharacters.escape(subject)
                + ": it is not in the plan of this run");
    }
}
