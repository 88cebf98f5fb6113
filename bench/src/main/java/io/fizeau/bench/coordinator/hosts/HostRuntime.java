package io.fizeau.bench.coordinator.hosts;

import io.fizeau.bench.server.RoleRequest;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.PluginLoader;
import io.fizeau.results.document.ControlCharacters;
import io.fizeau.transports.link.JvmCommand;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The JDKs and files of a run on one host. An index denotes the same item on every host. Immutable.
 *
 * @param jdks the JDK of each entry of {@link HostsRequest#jvms()}.
 * @param files the paths of {@link HostsRequest#files()}, followed by the paths of this build's jar.
 */
record HostRuntime(List<RemoteJdk> jdks, List<String> files) {

    /**
     * Replaces this host's paths in a command with the corresponding paths on the target host.
     *
     * @throws TransportException if the command uses a JDK or a file that is not part of the run.
     */
    JvmCommand translate(final JvmCommand command, final HostRuntime target) {
        final int jdkIndex = jdks.stream().map(RemoteJdk::java).toList().indexOf(command.java());
        RoleRequest.require(jdkIndex >= 0, "JDK " + command.java());
        final String classPath = Stream.of(command.classPath().split(File.pathSeparator, -1))
                .map(entry -> translate(entry, target))
                .collect(Collectors.joining(File.pathSeparator));
        if (!ControlCharacters.escape(command.plugins()).equals(command.plugins())) {
            throw RoleRequest.rejected("plug-ins " + command.plugins());
        }
        final String plugins = PluginLoader.toPropertyValue(PluginLoader.classPaths(command.plugins()).stream()
                .map(plugin -> plugin.stream()
                        .map(entry -> Path.of(translate(entry.toString(), target)))
                        .toList())
                .toList());
        return new JvmCommand(target.jdks.get(jdkIndex).java(), classPath, plugins, command.options());
    }

    private String translate(final String file, final HostRuntime target) {
        final int index = files.indexOf(file);
        if (index < 0) {
            throw RoleRequest.rejected("file " + file);
        }
        return target.files.get(index);
    }
}
