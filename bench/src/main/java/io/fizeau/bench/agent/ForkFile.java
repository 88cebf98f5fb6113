package io.fizeau.bench.agent;

import java.nio.file.Path;
import java.util.Locale;

/** The files through which the coordinator and the agent communicate. Each fork has its own directory. */
public enum ForkFile {
    /** The input of {@link JmhMain}, as Java properties. */
    SETTINGS,
    /** The Unix domain socket of the {@link SliceChannel}. */
    SOCKET,
    /** The output of {@link BenchmarkListMain}, or JMH's result in JSON. */
    RESULT,
    /** The output of {@link ProfileWindow}, as Java properties. */
    WINDOW,

    /** Why the fork failed, in one line. */
    FAILURE,
    /** Why the fork refused to be sliced, in one line. */
    UNSLICEABLE;

    /** Returns the file in a fork's directory. */
    public Path in(final Path directory) {
        return directory.resolve(name().toLowerCase(Locale.ROOT));
    }
}
