package io.fizeau.core.address;

import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The ports on which a process may accept inbound traffic, as a firewall allows them. Immutable.
 *
 * @param first the lowest port, from 1; 0 only in {@link #ANY}.
 * @param last the highest port, inclusive, up to 65535.
 */
public record PortRange(int first, int last) {
    /** No restriction: the kernel selects an ephemeral port. */
    public static final PortRange ANY = new PortRange(0, 0);

    private static final int MAX_PORT = 65_535;
    private static final String ANY_TEXT = "any";
    private static final Pattern SYNTAX = Pattern.compile("(\\d{1,5})-(\\d{1,5})");

    /** Validates the bounds. */
    public PortRange {
        if ((first != 0 || last != 0) && (first < 1 || last < first || last > MAX_PORT)) {
            throw notAllowed(first + "-" + last);
        }
    }

    /**
     * Parses {@code FIRST-LAST} or {@code any}, as {@link #toString()} writes them.
     *
     * @throws TransportException if the text is malformed or out of range.
     */
    public static PortRange parse(final String text) {
        if (text.equals(ANY_TEXT)) {
            return ANY;
        }
        final Matcher matcher = SYNTAX.matcher(text);
        if (!matcher.matches() || Integer.parseInt(matcher.group(1)) == 0) {
            throw notAllowed(text);
        }
        return new PortRange(Integer.parseInt(matcher.group(1)), Integer.parseInt(matcher.group(2)));
    }

    /** Returns whether this is {@link #ANY}. */
    public boolean isAny() {
        return first == 0;
    }

    /** Returns the number of ports; all of them for {@link #ANY}. */
    public int size() {
        return isAny() ? MAX_PORT : last - first + 1;
    }

    /** Returns whether a port is in this range. */
    public boolean contains(final int port) {
        return isAny() || (port >= first && port <= last);
    }

    /**
     * Tries each port in ascending order until the binder throws no {@link BindException}. For {@link #ANY}, it tries
     * only port 0.
     *
     * @return the binder's result.
     * @throws IOException if the binder fails otherwise, or for {@link #ANY} in any way.
     * @throws TransportException if no port of the range can be bound.
     */
    public <T> T bind(final Binder<T> binder) throws IOException {
        for (int port = first; ; port++) {
            try {
                return binder.bind(port);
            } catch (final BindException e) {
                if (isAny()) {
                    throw e;
                }
                if (port == last) {
                    throw new TransportException(
                            RecoveryAction.FAIL_BENCHMARK,
                            "no port of the range " + this + " is free (" + e.getMessage() + "): widen the range",
                            e);
                }
            }
        }
    }

    /**
     * Opens a listener at an address whose port 0 is replaced by the lowest port that is free for both TCP and UDP. If
     * another process takes that port meanwhile, it tries the next. Any other address is used as it is.
     *
     * @param listener starts to listen at an address, or throws and releases what it has acquired.
     * @return the listener's result.
     * @throws TransportException if no port of the range is free.
     */
    public <T> T listen(final Address address, final Function<Address, T> listener) {
        if (isAny() || !(address instanceof HostPort wildcard) || wildcard.port() != 0) {
            return listener.apply(address);
        }
        try {
            return bind(port -> listenIfFree(new HostPort(wildcard.host(), port), listener));
        } catch (final IOException e) {
            throw new TransportException(
                    RecoveryAction.FAIL_BENCHMARK,
                    "cannot bind a port of the range " + this + " at " + wildcard.host() + ": " + e.getMessage(),
                    e);
        }
    }

    private static <T> T listenIfFree(final HostPort address, final Function<Address, T> listener) throws IOException {
        // A library may share a port by SO_REUSEADDR, or report a taken one in its own way.
        requireFree(address.resolve());
        try {
            return listener.apply(address);
        } catch (final RuntimeException e) {
            for (Throwable cause = e; cause != null; cause = cause.getCause()) {
                if (cause instanceof BindException taken) {
                    throw taken;
                }
            }
            requireFree(address.resolve());
            throw e;
        }
    }

    /** Binds an address briefly, for TCP and for UDP. Throws a {@link BindException} if its port is taken. */
    public static void requireFree(final InetSocketAddress address) throws IOException {
        new ServerSocket(address.getPort(), 1, address.getAddress()).close();
        new DatagramSocket(address).close();
    }

    @Override
    public String toString() {
        return isAny() ? ANY_TEXT : first + "-" + last;
    }

    private static TransportException notAllowed(final String text) {
        return TransportException.badRequest("the port range '" + text
                + "' is not allowed: write FIRST-LAST in ascending order, from 1 to " + MAX_PORT
                + ", such as 9000-9099");
    }

    /** Binds something to a port. */
    @FunctionalInterface
    public interface Binder<T> {
        /**
         * Binds to a port, which is 0 for an ephemeral one. If it fails, it must release what it has acquired.
         *
         * @throws BindException if the port is taken.
         */
        T bind(int port) throws IOException;
    }
}
