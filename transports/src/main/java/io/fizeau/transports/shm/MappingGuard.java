package io.fizeau.transports.shm;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/**
 * A per-thread in-use flag that prevents unmapping during an access, which would crash the process. As in Dekker's
 * algorithm, the accessing thread sets the in-use flag and then reads the closed flag, while the closing thread sets
 * the closed flag and then reads the in-use flag. {@code MappingGuardStressTest} shows that the store on entry must be
 * volatile. That store costs about 3 ns.
 */
final class MappingGuard {
    private static final VarHandle WORDS = MethodHandles.arrayElementVarHandle(long[].class);

    /** Padding against false sharing, including with the adjacent prefetched cache line. */
    private static final int PADDED_WORDS = 32;

    private static final int FLAG_INDEX = PADDED_WORDS / 2;

    private final long[] words = new long[PADDED_WORDS];

    /** Sets the flag. Must precede the check whether the mapping is closed. */
    void enter() {
        WORDS.setVolatile(words, FLAG_INDEX, 1L);
    }

    /** Clears the flag. */
    void exit() {
        WORDS.setRelease(words, FLAG_INDEX, 0L);
    }

    /** Returns whether the mapping is being accessed. Call after marking the mapping as closed. */
    boolean isInUse() {
        return (long) WORDS.getVolatile(words, FLAG_INDEX) != 0;
    }
}
