package io.fizeau.bench.engine;

import io.fizeau.bench.agent.SliceTurn;
import io.fizeau.results.run.Notes;
import java.time.Duration;

/**
 * A fork that takes turns with the others of its group. It is running a turn, stopped, or ended. Its first turn is its
 * warm-up. Used by one thread.
 */
public interface GroupMember extends AutoCloseable {
    /**
     * Resumes the stopped fork for one turn.
     *
     * @param previousSliceEndNs when the group's previous slice ended; 0 before the first one.
     */
    void resume(SliceTurn turn, long previousSliceEndNs);

    /** Waits briefly for the current turn to end, and stops the fork if it has. Returns whether the fork is stopped or ended. */
    boolean poll();

    /** Returns whether the fork waits for another turn. */
    boolean isStopped();

    /** Returns for how long the fork has been running its turn, or has been stopped. */
    long timeInStateNs();

    /** Returns the time after which the current turn counts as hung. */
    Duration turnTimeout();

    /** Returns the part of a turn for which the other forks can do without a keep-alive turn, in addition to the group's allowance. */
    default Duration sliceTime() {
        return Duration.ZERO;
    }

    /** Ends the fork, whose outcome is then a failure with the given reason. */
    void abort(String reason);

    /** Returns the {@link System#nanoTime()} at which its last slice ended. */
    long sliceEndNs();

    /** Returns the resident memory of its processes. */
    long residentBytes();

    /** Returns whether the fork exited before it was closed. */
    boolean hasExitedByItself();

    /** Returns the outcome of a closed fork. Call it once. A fork that cannot be sliced fails with {@link Notes#UNSLICED}. */
    ForkOutcome outcome();

    /** Terminates its processes, whether running or stopped. Idempotent. */
    @Override
    void close();
}
