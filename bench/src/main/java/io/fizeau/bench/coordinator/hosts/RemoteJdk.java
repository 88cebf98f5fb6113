package io.fizeau.bench.coordinator.hosts;

import io.fizeau.core.error.TransportException;
import io.fizeau.results.document.ShellCommand;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A JDK that starts on a host.
 *
 * @param java the executable that the user has named, which may be a wrapper; empty for the host's default.
 * @param version its {@code java.version}.
 */
record RemoteJdk(String java, String version) {
    /** Prints the executable and the system properties, or the first two lines of the error as one line. */
    private static final String INSPECT_SCRIPT = """
                java=$1; shift
                [ ! -d "$java" ] || java=$java/bin/java
                command -v "$java" >/dev/null || { echo "$java not found: install the JDK or the wrapper at this path" >&2; exit 1; }
                output=$("$java" "$@" -XshowSettings:properties -version 2>&1 </dev/null) || {
                    echo "$java $* does not start:" "$(printf '%s\\n' "$output" | grep -v 'Picked up' | head -n 2 | tr '\\n' ' ')" >&2
                    exit 1
                }
                printf '    executable = %s\\n%s\\n' "$java" "$output"
                """;

    /** Starts a JVM on a host, or throws a one-line {@link TransportException}. */
    static RemoteJdk inspect(final HostShell host, final RequestedJvm jvm, final String defaultJava) {
        final String java = jvm.java().isEmpty() ? defaultJava : jvm.java();
        final String output = host.query("set -- " + ShellCommand.quoted(java) + ' '
                + ShellCommand.quoted(jvm.options()) + '\n' + INSPECT_SCRIPT);
        return new RemoteJdk(
                jvm.java().isEmpty() ? "" : property(host, output, "executable"),
                property(host, output, "java.version"));
    }

    private static String property(final HostShell host, final String output, final String name) {
        final Matcher matcher = Pattern.compile("(?m)^ +" + Pattern.quote(name) + " = (\\P{Cc}+)$")
                .matcher(output);
        if (!matcher.find()) {
            throw TransportException.badRequest("on " + host.name() + ": the JVM does not report " + name);
        }
        return matcher.group(1);
    }
}
