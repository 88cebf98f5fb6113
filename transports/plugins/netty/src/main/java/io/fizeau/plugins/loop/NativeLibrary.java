package io.fizeau.plugins.loop;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.transport.Availability;
import org.jspecify.annotations.Nullable;

/** Describes why one of Netty's native libraries did not load. Stateless. */
public final class NativeLibrary {
    private NativeLibrary() {}

    /**
     * Returns the availability, with the root cause and a remedy in one line.
     *
     * @param failure what Netty caught while loading the library; null if it loaded.
     */
    public static Availability availability(final String name, final @Nullable Throwable failure, final String remedy) {
        if (failure == null) {
            return Availability.available();
        }
        Throwable rootCause = failure;
        while (rootCause.getCause() != null) {
            rootCause = rootCause.getCause();
        }
        final String reason =
                TransportException.messageOf(rootCause).lines().findFirst().orElse("");
        return Availability.unavailable(name + " is unavailable (" + reason + "); " + remedy);
    }
}
