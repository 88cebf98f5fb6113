package io.fizeau.core.transport;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.ThreadingChoice;
import io.fizeau.core.settings.ThreadingMode;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;

/**
 * The threading modes that a transport supports on the server side and on the client side. Immutable.
 *
 * @param server the modes for listeners and the connections that they accept; not empty.
 * @param client the modes for connections created by {@link Node#connect}; not empty.
 */
public record ThreadingSupport(Set<ThreadingMode> server, Set<ThreadingMode> client) {
    /** Support for both modes on both sides. */
    public static final ThreadingSupport BOTH =
            new ThreadingSupport(EnumSet.allOf(ThreadingMode.class), EnumSet.allOf(ThreadingMode.class));

    /** Validates the sets and stores unmodifiable copies. */
    public ThreadingSupport {
        if (server.isEmpty() || client.isEmpty()) {
            throw TransportException.badRequest("a transport must support at least one threading mode on each side");
        }
        server = Collections.unmodifiableSet(EnumSet.copyOf(server));
        client = Collections.unmodifiableSet(EnumSet.copyOf(client));
    }

    /**
     * Resolves the server's threading mode. {@link ThreadingChoice#AUTO} prefers {@link ThreadingMode#CALLER}.
     *
     * @param choice the value of the {@code threading} option.
     * @throws TransportException if the server side does not support the requested mode.
     */
    public ThreadingMode serverMode(final ThreadingChoice choice) {
        return resolve(choice, server, "server");
    }

    /**
     * Resolves the client's threading mode. {@link ThreadingChoice#AUTO} prefers {@link ThreadingMode#CALLER}.
     *
     * @param choice the value of the {@code threading} option.
     * @throws TransportException if the client side does not support the requested mode.
     */
    public ThreadingMode clientMode(final ThreadingChoice choice) {
        return resolve(choice, client, "client");
    }

    private static ThreadingMode resolve(
            final ThreadingChoice choice, final Set<ThreadingMode> supportedModes, final String side) {
        final ThreadingMode mode = switch (choice) {
            case AUTO -> supportedModes.contains(ThreadingMode.CALLER) ? ThreadingMode.CALLER : ThreadingMode.INTERNAL;
            case CALLER -> ThreadingMode.CALLER;
            case INTERNAL -> ThreadingMode.INTERNAL;
        };
        if (!supportedModes.contains(mode)) {
            throw TransportException.badRequest(
                    "option threading=" + optionValue(choice) + " is not supported on the " + side
                            + " side of this transport; supported: "
                            + String.join(
                                    ", ",
                                    supportedModes.stream()
                                            .map(ThreadingSupport::optionValue)
                                            .toList()));
        }
        return mode;
    }

    private static String optionValue(final Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }
}
