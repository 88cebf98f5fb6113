package io.fizeau.bench.common.settings;

import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.transports.keys.KeyDirectory;
import io.fizeau.transports.keys.KeyDirectoryGenerator;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Optional;

/** Prepares the keys of TLS transports before a command opens a node. */
public final class KeyProvisioner {
    private KeyProvisioner() {}

    /**
     * Creates the keys of a transport if they do not exist, and then prints one line.
     *
     * @return the transport's key directory; empty if it uses no keys.
     * @throws io.fizeau.core.error.TransportException if the keys cannot be created, are unusable or have expired.
     */
    public static Optional<Path> prepare(final ConfiguredTransport transport, final PrintStream out) {
        if (!transport.guarantees().has(Guarantee.ENCRYPTED)
                || !transport.transport().options().contains(KeyDirectory.KEYS)) {
            return Optional.empty();
        }
        final Path directory = KeyDirectory.resolvePath(transport.settings());
        if (KeyDirectoryGenerator.generateIfAbsent(directory)) {
            out.println("Created keys for TLS in " + directory + " (owner-only).");
        }
        KeyDirectory.open(directory).requireNotExpired();
        return Optional.of(directory);
    }
}
