package io.fizeau.bench.common.settings;

import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.SpecPart;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Layer;
import io.fizeau.transports.keys.KeyDirectory;
import io.fizeau.transports.keys.KeyDirectoryGenerator;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.Set;

/** Prepares the keys of TLS transports and AEAD layers before a command opens a node. */
public final class KeyProvisioner {
    private KeyProvisioner() {}

    /**
     * Creates the keys of a transport if they do not exist, and prints one line for each new directory.
     *
     * @param registry the registry that resolved the transport.
     * @return the transport's key directories; empty if it uses no keys.
     * @throws io.fizeau.core.error.TransportException if the keys cannot be created, are unusable or have expired.
     */
    public static Set<Path> prepare(
            final Transports registry, final ConfiguredTransport transport, final PrintStream out) {
        final Set<Path> directories = new LinkedHashSet<>();
        if (!transport.guarantees().has(Guarantee.ENCRYPTED)) {
            return directories;
        }
        if (transport.transport().options().contains(KeyDirectory.KEYS)) {
            directories.add(KeyDirectory.resolvePath(transport.settings()));
        }
        for (final SpecPart part : transport.spec().layers()) {
            final Layer layer = registry.layers().get(part.name());
            if (layer != null && layer.options().contains(KeyDirectory.KEYS)) {
                directories.add(KeyDirectory.resolvePath(Settings.of(part.name(), layer.options(), part.options())));
            }
        }
        for (final Path directory : directories) {
            if (KeyDirectoryGenerator.generateIfAbsent(directory)) {
                out.println("Created keys for TLS and AEAD layers in " + directory + " (owner-only).");
            }
            KeyDirectory.open(directory).requireNotExpired();
        }
        return directories;
    }
}
