package io.fizeau.bench.common.host;

import io.fizeau.core.host.HostFiles;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Checks whether the limit on open file descriptors ({@code RLIMIT_NOFILE}) permits a number of connections. */
public final class OpenFiles {
    private static final Pattern LIMIT_ROW = Pattern.compile("(?m)^Max open files\\s+(\\S+)\\s+(\\S+)");

    /** The allowance for jars, libraries, pipes and selectors. */
    private static final int RESERVED_DESCRIPTORS = 200;

    private OpenFiles() {}

    /**
     * Returns the hard limit of this process and its children. HotSpot raises the soft limit to this value.
     *
     * @return the limit, or empty if it is unlimited or unknown.
     */
    public static OptionalLong hardLimit() {
        return hardLimit(HostFiles.ofThisHost().readText("/proc/self/limits"));
    }

    /**
     * Checks in advance whether a process can open the given number of connections.
     *
     * @param socketsPerConnection 1, or 2 if client and server share a process.
     * @return a one-line error that states the limit and the remedy, or empty if the limit is sufficient or unknown.
     */
    public static Optional<String> limitError(final long connectionCount, final int socketsPerConnection) {
        return limitError(connectionCount, socketsPerConnection, hardLimit());
    }

    static Optional<String> limitError(
            final long connectionCount, final int socketsPerConnection, final OptionalLong hardLimit) {
        final long requiredDescriptors = socketsPerConnection * connectionCount + RESERVED_DESCRIPTORS;
        return hardLimit.isPresent() && requiredDescriptors > hardLimit.getAsLong()
                ? Optional.of(connectionCount + " connections need " + requiredDescriptors
                        + " open files "
                        + (socketsPerConnection > 1 ? "in a process that has both ends" : "at each end")
                        + ", and a process may have " + hardLimit.getAsLong()
                        + ": raise the hard limit (ulimit -Hn " + 2L * socketsPerConnection * connectionCount + ")")
                : Optional.empty();
    }

    static OptionalLong hardLimit(final String limits) {
        final Matcher row = LIMIT_ROW.matcher(limits);
        return row.find() && row.group(2).matches("\\d{1,18}")
                ? OptionalLong.of(Long.parseLong(row.group(2)))
                : OptionalLong.empty();
    }
}
