package io.fizeau.bench.coordinator.runner;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.SpecPart;
import io.fizeau.core.registry.TransportSpec;
import io.fizeau.core.registry.Transports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The plug-ins that ship with Fizeau. A command loads one only if a spec names one of its transports or layers, so no other run has
 * its libraries. Stateless.
 */
public final class BundledPlugins {
    private BundledPlugins() {}

    /**
     * Returns the bundled plug-ins that provide a transport or layer of the given specs. A user's plug-in with a transport of the same
     * name replaces the bundled plug-in. If a name is unknown, returns them all, so that the error lists their names too.
     *
     * @param home the working tree, or the directory of a release.
     * @param specs transport specs; malformed ones are skipped, because their validation reports them.
     */
    public static List<Plugin> requiredBy(
            final Path home, final Collection<String> specs, final List<Plugin> userPlugins) {
        final Set<String> takenNames = installedNames(userPlugins);
        final Set<String> missingNames = specs.stream()
                .flatMap(BundledPlugins::names)
                .filter(name -> !takenNames.contains(name))
                .collect(Collectors.toSet());
        if (missingNames.isEmpty()) {
            return List.of();
        }
        final List<Plugin> all = all(home, userPlugins);
        final boolean areAllKnown = missingNames.stream()
                .allMatch(name ->
                        all.stream().anyMatch(plugin -> plugin.providedNames().contains(name)));
        return all.stream()
                .filter(plugin -> !areAllKnown || !Collections.disjoint(plugin.providedNames(), missingNames))
                .toList();
    }

    /** Returns the bundled plug-ins that are built, except those that a user's plug-in replaces. */
    public static List<Plugin> all(final Path home, final List<Plugin> userPlugins) {
        final Set<String> takenNames = installedNames(userPlugins);
        return Stream.concat(
                        children(home.resolve("lib/plugins")).stream(),
                        children(home.resolve("transports/plugins")).stream()
                                .map(project -> project.resolve("target/plugin")))
                .filter(Files::isDirectory)
                .map(directory -> Plugin.find(directory.toString()))
                .filter(plugin -> Collections.disjoint(plugin.providedNames(), takenNames))
                .toList();
    }

    private static Set<String> installedNames(final List<Plugin> userPlugins) {
        final Transports registry = Plugin.load(userPlugins);
        final Set<String> names = new HashSet<>(registry.transports().keySet());
        names.addAll(registry.layers().keySet());
        return names;
    }

    private static Stream<String> names(final String spec) {
        try {
            final TransportSpec parsedSpec = TransportSpec.parse(spec);
            return Stream.concat(Stream.of(parsedSpec.transport()), parsedSpec.layers().stream())
                    .map(SpecPart::name);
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
