package io.fizeau.bench.coordinator.runner;

import io.fizeau.bench.coordinator.experiment.ServerSpecs;
import io.fizeau.bench.coordinator.runfolder.BuildInfo;
import io.fizeau.bench.coordinator.runfolder.GitIgnore;
import io.fizeau.bench.protocol.AtomicFile;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.host.HostFiles;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.PluginLoader;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.simple.SimpleTransportAdapter;
import io.fizeau.results.document.Json;
import io.fizeau.results.run.TckOutcome;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.openjdk.jmh.util.Utils;
import tools.jackson.core.JacksonException;

/**
 * A cache of passed TCK results, keyed by jar, plug-ins, JDK and spec, with one small file per entry. An I/O error
 * only makes the TCK run again. Failures are not cached, because the host may have been overloaded.
 *
 * @param directory the cache directory; created on the first write.
 * @param transports the transports of the build, including its plug-ins.
 * @param jarSha256 the hash of the build's jar.
 * @param java the executable that runs the TCK.
 */
public record TckCache(Path directory, Transports transports, String jarSha256, String java) {
    private static final int FILE_NAME_HASH_BYTES = 12;

    /** Creates a cache for this build and JVM. */
    public TckCache(final Path directory) {
        this(directory, Transports.installed(), BuildInfo.currentJarSha256(), Utils.getCurrentJvm());
    }

    Optional<TckOutcome> find(final String spec) {
        final Path file = file(spec);
        if (!isCacheable() || !Files.isReadable(file)) {
            return Optional.empty();
        }
        try {
            return Optional.of(Json.MAPPER.readValue(Files.readString(file), TckOutcome.class))
                    .filter(TckOutcome::hasPassed);
        } catch (final IOException | JacksonException e) {
            return Optional.empty();
        }
    }

    /** Stores a result if it is a pass, and otherwise removes the transport's entry. */
    public void store(final String spec, final TckOutcome result) {
        if (!isCacheable()) {
            return;
        }
        try {
            if (result.hasPassed()) {
                GitIgnore.createDirectories(directory);
                AtomicFile.write(file(spec), Json.MAPPER.writeValueAsBytes(result));
            } else {
                Files.deleteIfExists(file(spec));
            }
        } catch (final IOException ignored) {
            // The TCK will run again.
        }
    }

    /** Returns whether the build is a jar with a known hash. Classes outside a jar can change undetected. */
    private boolean isCacheable() {
        return HostFiles.isAvailable(jarSha256);
    }

    private Path file(final String spec) {
        final MessageDigest digest = BuildInfo.sha256();
        digest.update(
                (jarSha256 + ' ' + java + ' ' + Runtime.version() + ' ' + ServerSpecs.client(transports.resolve(spec)))
                        .getBytes(StandardCharsets.UTF_8));
        // Includes only the plug-ins that provide the transport or its layers.
        for (final Object component : components(spec)) {
            if (SimpleTransportAdapter.providerClass(component).getClassLoader() instanceof PluginLoader plugin) {
                digest.update(hash(plugin).getBytes(StandardCharsets.UTF_8));
            }
        }
        return directory.resolve(HexFormat.of().formatHex(digest.digest(), 0, FILE_NAME_HASH_BYTES) + ".json");
    }

    /** Returns the transport and the layers of a spec. */
    private List<Object> components(final String spec) {
        final ConfiguredTransport resolved = transports.resolve(spec);
        final List<Object> components = new ArrayList<>(List.of(resolved.transport()));
        resolved.spec()
                .layers()
                .forEach(layer -> components.add(transports.layers().get(layer.name())));
        return components;
    }

    private static String hash(final PluginLoader plugin) {
        final StringBuilder hashes = new StringBuilder();
        for (final Path entry : plugin.classPath()) {
            try (Stream<Path> files = Files.walk(entry)) {
                for (final Path file :
                        files.filter(Files::isRegularFile).sorted().toList()) {
                    hashes.append(' ').append(BuildInfo.sha256(file));
                }
            } catch (final IOException e) {
                throw TransportException.badRequest("a plug-in cannot be read: " + e.getMessage(), e);
            }
        }
        return hashes.toString();
    }
}
