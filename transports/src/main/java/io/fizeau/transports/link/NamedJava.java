package io.fizeau.transports.link;

import io.fizeau.core.host.HostFiles;
import java.nio.charset.Charset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A {@code java} that the user has named, which may be a wrapper script. It starts a fork, and again each JVM that the
 * fork starts. So that it takes effect only once, such a JVM does not inherit what it has added to the fork: JVM options
 * and, on Linux, environment variables and niceness. Stateless.
 */
public final class NamedJava {
    /** The property that names the executable. As the first JVM option, it follows those that a wrapper adds. */
    static final String PROPERTY = "fizeau.java";

    /** The property with the ID of the process that has started the fork's wrapper. */
    private static final String PARENT_PROPERTY = "fizeau.java.parent";

    /** The index of the niceness among the fields of /proc/PID/stat that follow the command's name. */
    private static final int NICENESS_INDEX = 16;

    private NamedJava() {}

    /** Returns the first JVM options of a fork that this process starts with an executable; none if that is empty. */
    public static List<String> forkOptions(final String java) {
        return java.isEmpty()
                ? List.of()
                : List.of(
                        option(java),
                        "-D" + PARENT_PROPERTY + '=' + ProcessHandle.current().pid());
    }

    /** Returns whether a JVM option is one of {@link #forkOptions}. */
    public static boolean isOwnOption(final String option) {
        return option.startsWith(option("")) || option.startsWith("-D" + PARENT_PROPERTY + '=');
    }

    static String option(final String java) {
        return "-D" + PROPERTY + '=' + java;
    }

    /** Returns the JVM of a running child of this JVM: the child itself, unless a wrapper has started it without exec. */
    public static ProcessHandle jvmOf(final Process child) {
        final Optional<String> executable = ProcessHandle.current().info().command();
        return System.getProperty(PROPERTY) == null || child.info().command().equals(executable)
                ? child.toHandle()
                : child.descendants()
                        .filter(process -> process.info().command().equals(executable))
                        .findFirst()
                        .orElse(child.toHandle());
    }

    /** Gives a child of this fork the environment and the niceness that the fork had before its wrapper ran. */
    static void undoWrapper(final ProcessBuilder child) {
        Optional.ofNullable(Long.getLong(PARENT_PROPERTY))
                .filter(NamedJava::isAncestor)
                .ifPresent(pid -> {
                    restoreEnvironment(child.environment(), pid);
                    restoreNiceness(child.command(), pid);
                });
    }

    /** In another PID namespace, the ID would denote an unrelated process. */
    private static boolean isAncestor(final long pid) {
        return Stream.iterate(
                        ProcessHandle.current().parent(),
                        Optional::isPresent,
                        process -> process.flatMap(ProcessHandle::parent))
                .anyMatch(process -> process.orElseThrow().pid() == pid);
    }

    private static void restoreEnvironment(final Map<String, String> environment, final long pid) {
        final Map<String, String> original = new HashMap<>();
        final byte[] bytes = HostFiles.ofThisHost().readBytes("/proc/" + pid + "/environ");
        for (final String entry : new String(bytes, Charset.defaultCharset()).split("\0", -1)) {
            final int equalsIndex = entry.indexOf('=');
            if (equalsIndex > 0) {
                original.put(entry.substring(0, equalsIndex), entry.substring(equalsIndex + 1));
            }
        }
        if (!original.isEmpty()) {
            environment.keySet().retainAll(original.keySet());
            // An unchanged value keeps its bytes, even if they are not valid in the charset.
            original.entrySet().removeAll(environment.entrySet());
            environment.putAll(original);
        }
    }

    /** Without the privilege to lower it, nice(1) prints a warning and runs the command all the same. */
    private static void restoreNiceness(final List<String> command, final long pid) {
        niceness(pid)
                .flatMap(original -> niceness(ProcessHandle.current().pid()).map(own -> original - own))
                .filter(difference -> difference != 0)
                .ifPresent(difference -> command.addAll(0, List.of("nice", "-n", difference.toString())));
    }

    private static Optional<Integer> niceness(final long pid) {
        return Optional.of(HostFiles.ofThisHost().readText("/proc/" + pid + "/stat"))
                .filter(HostFiles::isAvailable)
                .map(stat -> Integer.valueOf(
                        stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1)[NICENESS_INDEX]));
    }
}
