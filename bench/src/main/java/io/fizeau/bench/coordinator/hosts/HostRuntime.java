package io.fizeau.bench.coordinator.hosts;

import io.fizeau.bench.coordinator.hosts.HostsRequest.Jvm;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.PluginLoader;
import io.fizeau.results.document.ControlCharacters;
import io.fizeau.transports.link.JvmCommand;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The JDKs and files of a run on one host. An index denotes the same item on every host. Immutable.
 *
 * @param jdks the JDK of each of {@link HostsRequest#jvms()}.
 * @param files the paths of {@link HostsRequest#files()}, followed by those of this build's jar.
 */
record HostRuntime(List<Jdk> jdks, List<String> files) {
    /**
     * A JDK that starts on a host.
     *
     * @param isNamed whether the user selected it by path.
     * @param home its {@code java.home}.
     * @param version its {@code java.version}.
     */
    record Jdk(boolean isNamed, String home, String version) {
        /** Prints the system properties, or the first two lines of the error as one line. */
        private static final String PROBE = """
                java=$1; shift
                [ ! -d "$java" ] || java=$java/bin/java
                command -v "$java" >/dev/null || { echo "$java not found: install the JDK at this path" >&2; exit 1; }
                output=$("$java" "$@" -XshowSettings:properties -version 2>&1 </dev/null) || {
                    echo "$java $* does not start:" "$(printf '%s\\n' "$output" | grep -v 'Picked up' | head -n 2 | tr '\\n' ' ')" >&2
                    exit 1
                }
                printf '%s\\n' "$output"
                """;

        /** Starts a JVM on a host, or throws a one-line {@link TransportException}. */
        static Jdk probe(final Host host, final Jvm jvm, final String defaultJava) {
            final String java = jvm.java().isEmpty() ? defaultJava : jvm.java();
            final String output =
                    host.ask("set -- " + Host.quoted(java) + ' ' + Host.quoted(jvm.options()) + '\n' + PROBE);
            return new Jdk(
                    !jvm.java().isEmpty(), property(host, output, "java.home"), property(host, output, "java.version"));
        }

        private static String property(final Host host, final String output, final String name) {
            final Matcher line = Pattern.compile("(?m)^ +" + Pattern.quote(name) + " = (\\P{Cc}+)$")
                    .matcher(output);
            if (!line.find()) {
                throw TransportException.badRequest("on " + host.name() + ": the JVM does not report " + name);
            }
            return line.group(1);
        }

        /** Returns the feature release, such as 17. */
        String feature() {
            return version.split("\\D", 2)[0];
        }
    }

    /**
     * Replaces the paths of this host in a command with those of another host.
     *
     * @throws TransportException if the command uses a JDK or a file that is not part of the run.
     */
    JvmCommand translate(final JvmCommand command, final HostRuntime target) {
        // A named JDK can also be the default of this host, without being that of the target.
        final int jdk = IntStream.range(0, jdks.size())
                .filter(i -> jdks.get(i).home().equals(command.javaHome()))
                .reduce((first, next) -> jdks.get(first).isNamed() ? first : next)
                .orElseThrow(() -> LaunchPlan.rejected("JDK " + command.javaHome()));
        final String classPath = Stream.of(command.classPath().split(File.pathSeparator, -1))
                .map(entry -> translate(entry, target))
                .collect(Collectors.joining(File.pathSeparator));
        if (!ControlCharacters.escaped(command.plugins()).equals(command.plugins())) {
            throw LaunchPlan.rejected("plug-ins " + command.plugins());
        }
        final String plugins = PluginLoader.text(PluginLoader.classPaths(command.plugins()).stream()
                .map(plugin -> plugin.stream()
                        .map(entry -> Path.of(translate(entry.toString(), target)))
                        .toList())
                .toList());
        return new JvmCommand(target.jdks.get(jdk).home(), classPath, plugins, command.options());
    }

    private String translate(final String file, final HostRuntime target) {
        final int index = files.indexOf(file);
        if (index < 0) {
            throw LaunchPlan.rejected("file " + file);
        }
        return target.files.get(index);
    }
}
