package io.fizeau.transports.link;

import io.fizeau.core.error.TransportException;
import java.util.List;

/**
 * A request to the coordinator of a multi-host run to start a process. The request cannot name a main class: the
 * coordinator checks every field against its plan and builds the command line. Immutable.
 *
 * @param role the name of the kind of process.
 * @param hostIndex the index of the target host in {@link Link#hosts()}.
 * @param spec the transport's spec string.
 * @param parameters the values that the role defines, without tabs or line breaks.
 * @param jvm the requester's JVM, with the paths of the requester's host.
 */
public record LaunchRequest(String role, int hostIndex, String spec, List<String> parameters, JvmCommand jvm) {

    /** Copies the parameters. */
    public LaunchRequest {
        parameters = List.copyOf(parameters);
    }

    /** Creates a request for a process with the JDK, build, plug-ins and options of this JVM. */
    public LaunchRequest(final String role, final int hostIndex, final String spec, final List<String> parameters) {
        this(role, hostIndex, spec, parameters, JvmCommand.current().portable());
    }

    static LaunchRequest parse(final String text) {
        final List<String> fields = List.of(text.split("\t", -1));
        try {
            return new LaunchRequest(
                    fields.get(0),
                    Integer.parseInt(fields.get(1)),
                    fields.get(2),
                    fields.subList(4, fields.size()),
                    JvmCommand.decode(fields.get(3)));
        } catch (final IllegalArgumentException | IndexOutOfBoundsException e) {
            throw TransportException.badRequest("malformed launch request: expected role, host, transport and JVM", e);
        }
    }

    String text() {
        return role + '\t' + hostIndex + '\t' + spec + '\t' + jvm.encode() + '\t' + String.join("\t", parameters);
    }

    /** Returns the index of a cluster node's host. Nodes are placed round-robin on the hosts after the client's. */
    public static int hostOfNode(final int nodeId, final int hostCount) {
        return 1 + nodeId % (hostCount - 1);
    }
}
