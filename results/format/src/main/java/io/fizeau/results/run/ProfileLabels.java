package io.fizeau.results.run;

/** The names of the sides and the root frames in a stored profile. Stateless. */
public final class ProfileLabels {
    /** The side of the client's process. */
    public static final String CLIENT = "client";

    /** The side of the server's process. */
    public static final String SERVER = "server";

    /** The side of a process that runs client and server, or a benchmark of a user's jar. */
    public static final String BOTH = "both";

    /** The root frame of the work in a file of collapsed stacks. */
    public static final String WORK = "[work]";

    /** The only frame of the stacks of the JIT compiler threads. */
    public static final String JIT_COMPILER = "[JIT compiler]";

    /** The root frame of the empty polls in a file of collapsed stacks. */
    public static final String EMPTY_POLLS = "[empty polls]";

    private ProfileLabels() {}
}
