package io.fizeau.bench.coordinator.cli;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.TransportSpec;
import io.fizeau.core.registry.Transports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The plug-ins that ship with Fizeau. A command loads one only if a spec names one of its transports, so no other run has
 * its libraries. Stateless.
 */
final class BundledPlugins {
    private BundledPlugins() {}

    /**
     * Returns the bundled plug-ins that provide a transport of the given specs. A user's plug-in with a transport of the same
     * name replaces the bundled plug-in.
     *
     * @param home the working tree, or the directory of a release.
     * @param specs transport specs; malformed ones are skipped, because their validation reports them.
     */
    static List<Plugin> requiredBy(final Path home, final Collection<String> specs, final List<Plugin> userPlugins) {
        final Transports registry = Plugin.load(userPlugins);
        final Set<String> missingNames = specs.stream()
                .flatMap(BundledPlugins::transportName)
                .filter(name -> !registry.transports().containsKey(name))
                .collect(Collectors.toSet());
        return missingNames.isEmpty()
                ? List.of()
                : all(home, userPlugins).stream()
                        .filter(plugin -> !Collections.disjoint(plugin.transportNames(), missingNames))
                        .toList();
    }

    /** Returns the bundled plug-ins that are built, except those that a user's plug-in replaces. */
    static List<Plugin> all(final Path home, final List<Plugin> userPlugins) {
        final Set<String> takenNames = Plugin.load(userPlugins).transports().keySet();
        return Stream.concat(
                        children(home.resolve("lib/plugins")).stream(),
                        children(home.resolve("transports/plugins")).stream()
                                .map(project -> project.resolve("target/plugin")))
                .filter(Files::isDirectory)
                .map(directory -> Plugin.find(directory.toString()))
                .filter(plugin -> Collections.disjoint(plugin.transportNames(), takenNames))
                .toList();
    }

    private static Stream<String> transportName(final String spec) {
        try {
            return Stream.of(TransportSpec.parse(spec).transport().name());
        } catch (final TransportException e) {
            return Stream.empty();
        }
    }

    private static List<Path> children(final Path directory) {
        try (Stream<Path> entries = Files.isDirectory(directory) ? Files.list(directory) : Stream.empty()) {
            return entries.sorted().toList();
        } catch (final IOException e) {
            throw TransportException.badRequest("cannot read the plug-ins in " + directory + ": " + e.getMessage(), e);
        }
    }
}
