package io.fizeau.transports.socket;

import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.transport.NodeContext;
import java.io.IOException;
import java.net.BindException;
import java.net.SocketException;

/** Creates one-line, actionable exceptions for socket errors. Stateless. */
public final class SocketErrors {
    private SocketErrors() {}

    /**
     * Returns the address as a host and port.
     *
     * @throws TransportException if it has another form.
     */
    public static HostPort requireHostPort(final String transportName, final Address address) {
        if (address instanceof HostPort hostPort) {
            return hostPort;
        }
        throw TransportException.badRequest("address " + address.text() + " is not valid for " + transportName
                + ": specify host:port, for example 127.0.0.1:4000");
    }

    /** Returns the exception for a failed bind. */
    public static TransportException cannotListen(final HostPort address, final IOException cause) {
        final String message = String.valueOf(cause.getMessage());

        if (Errno.EADDRINUSE.isIn(message)) {
            return new TransportException(
                    RecoveryAction.RETRY,
                    "address " + address.text() + " is taken: choose another port, or port 0 for any free one",
                    cause);
        }
        if (Errno.EACCES.isIn(message)) {
            return TransportException.badRequest(
                    "address " + address.text() + " requires privileges: choose a port of 1024 or higher", cause);
        }
        if (cause instanceof BindException || Errno.EADDRNOTAVAIL.isIn(message) || cause instanceof SocketException) {
            return TransportException.badRequest(
                    "address " + address.text() + " is not a local address (" + message
                            + "): listen on 127.0.0.1, 0.0.0.0, or an address of this host",
                    cause);
        }
        return new TransportException(
                RecoveryAction.FAIL_BENCHMARK, "cannot listen at " + address.text() + ": " + message, cause);
    }

    /**
     * Returns the exception for an unexpected I/O failure, such as resource exhaustion.
     *
     * @param operation the operation, such as {@code open a socket}.
     */
    public static TransportException operationFailed(final String operation, final IOException cause) {
        final String message = String.valueOf(cause.getMessage());
        final String remedy =
                message.contains("Too many open files") ? "; raise the limit on open files (ulimit -n)" : "";
        return new TransportException(
                RecoveryAction.FAIL_BENCHMARK, "cannot " + operation + ": " + message + remedy, cause);
    }

    /** Reports a non-fatal I/O failure to the node's error handler. */
    public static void report(final NodeContext context, final String operation, final IOException cause) {
        context.errors().onError(operationFailed(operation, cause));
    }

    /** Returns the exception for a connection that was closed because its input could not be buffered. */
    public static TransportException outOfMemory(
            final String transportName, final String peerName, final OutOfMemoryError cause) {
        return new TransportException(
                RecoveryAction.FAIL_BENCHMARK,
                transportName + " ran out of memory for input from " + peerName + " and closed the connection: "
                        + cause.getMessage()
                        + "; raise -Xmx or -XX:MaxDirectMemorySize, or use a smaller maxMessage or fewer"
                        + " connections",
                cause);
    }

    /** Returns the exception for using a closed node. */
    public static TransportException nodeClosed(final String nodeName) {
        return TransportException.badRequest("node " + nodeName + " is closed: open a new one");
    }
}
