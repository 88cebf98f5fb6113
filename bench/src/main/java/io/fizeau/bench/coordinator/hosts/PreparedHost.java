package io.fizeau.bench.coordinator.hosts;

import io.fizeau.results.document.ShellCommand;
import io.fizeau.transports.keys.KeyDirectory;
import java.util.List;

/**
 * A host on which Fizeau is installed.
 *
 * @param host the shell on the host.
 * @param home the installation directory.
 * @param address the address at which the other hosts reach it.
 * @param manifest the host manifest, as one line of JSON.
 */
record PreparedHost(HostShell host, String home, String address, String manifest) {
    /** The subdirectory of the work directory that holds the keys. */
    static final String KEYS_DIRECTORY = "keys";

    /** Returns a script that runs the launcher on the host. */
    String launcherScript(final List<String> arguments) {
        // On another host, the caches stay with the copy of this build, not in the login directory.
        final String work = host.isLocal() ? "" : "FIZEAU_WORK=" + ShellCommand.quoted(home) + ' ';
        return "export FIZEAU_COMMAND=" + ShellCommand.launcher() + ' ' + work + KeyDirectory.ENVIRONMENT_VARIABLE + '='
                + ShellCommand.quoted(host.workDirectory() + '/' + KEYS_DIRECTORY) + "; exec "
                + ShellCommand.quoted(home + "/fizeau") + ' ' + ShellCommand.quoted(arguments);
    }

    String logDirectory() {
        return host.workDirectory() + "/logs";
    }
}
