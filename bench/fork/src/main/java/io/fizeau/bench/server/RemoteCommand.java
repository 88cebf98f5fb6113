package io.fizeau.bench.server;

import java.util.List;

/** What the coordinator runs on a host for a {@link LaunchRole}. Immutable. */
public sealed interface RemoteCommand {

    /**
     * A JVM with the JDK, build, plug-ins and options of the requesting fork.
     *
     * @param pidFile the file in the log directory that receives its process ID, for a later {@link ProcessScript}; empty for none.
     */
    record JavaMain(Class<?> mainClass, List<String> arguments, String pidFile) implements RemoteCommand {}

    /**
     * A shell script that acts on a {@link JavaMain}. It is rejected unless that process is running.
     *
     * @param script the script, in which {@code $pid} is the ID of the process.
     */
    record ProcessScript(String script, String pidFile) implements RemoteCommand {}
}
