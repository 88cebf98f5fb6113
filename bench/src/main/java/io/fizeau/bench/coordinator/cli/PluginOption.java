package io.fizeau.bench.coordinator.cli;

import io.fizeau.core.registry.Transports;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The option {@code --plugin} of the commands that use a transport without measuring it. */
final class PluginOption {
    @Option(
            names = "--plugin",
            paramLabel = "PATH",
            description = "your transport or layer: a jar, a directory of jars, or a built Maven project; repeatable")
    private List<String> plugins = new ArrayList<>();

    /** Installs the plug-ins in this process, and returns all transports and layers. */
    Transports transports() {
        return Plugin.install(plugins.stream().map(Plugin::find).toList());
    }
}
