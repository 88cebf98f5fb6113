package io.fizeau.bench.coordinator.cli;

import io.fizeau.bench.coordinator.runner.BundledPlugins;
import io.fizeau.bench.coordinator.runner.Plugin;
import io.fizeau.core.registry.Transports;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The option {@code --plugin} of the commands that use a transport without measuring it. */
final class PluginOption {
    @Option(
            names = "--plugin",
            paramLabel = "PATH",
            description = "your transport or layer: a jar, a directory of jars, or a built Maven project; repeatable")
    private List<String> plugins = new ArrayList<>();

    /** Installs the user's plug-ins and all bundled plug-ins in this process, and returns all transports and layers. */
    Transports allTransports(final Path home) {
        return install(userPlugins -> BundledPlugins.all(home, userPlugins));
    }

    /** Installs the user's plug-ins and the bundled plug-in of a spec, and returns all installed transports and layers. */
    Transports transportsFor(final Path home, final String spec) {
        return install(userPlugins -> BundledPlugins.requiredBy(home, List.of(spec), userPlugins));
    }

    private Transports install(final UnaryOperator<List<Plugin>> bundledPlugins) {
        final List<Plugin> userPlugins = plugins.stream().map(Plugin::find).toList();
        return Plugin.install(Stream.concat(userPlugins.stream(), bundledPlugins.apply(userPlugins).stream())
                .toList());
    }
}
