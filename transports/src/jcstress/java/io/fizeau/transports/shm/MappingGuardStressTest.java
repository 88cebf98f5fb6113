package io.fizeau.transports.shm;

import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.II_Result;

/**
 * One thread enters the guard and reads the closed flag, while another sets the closed flag and reads the guard. The
 * results are whether the first saw it open and whether the second saw it unused.
 */
@JCStressTest
@Outcome(
        id = {"0, 0", "0, 1", "1, 0"},
        expect = Expect.ACCEPTABLE,
        desc = "closed before it was entered, or found in use")
@Outcome(id = "1, 1", expect = Expect.FORBIDDEN, desc = "unmapped while a thread uses it")
@State
public class MappingGuardStressTest {
    private final MappingGuard guard = new MappingGuard();

    private volatile boolean isClosed; // written by the closing thread

    /** Acts as the sending or receiving thread. */
    @Actor
    public void enter(final II_Result result) {
        guard.enter();
        result.r1 = isClosed ? 0 : 1;
    }

    /** Acts as the closing thread. */
    @Actor
    public void close(final II_Result result) {
        isClosed = true;
        result.r2 = guard.isInUse() ? 0 : 1;
    }
}
