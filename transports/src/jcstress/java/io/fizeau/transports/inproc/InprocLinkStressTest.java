package io.fizeau.transports.inproc;

import io.fizeau.core.address.Channel;
import org.agrona.concurrent.UnsafeBuffer;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.II_Result;

/**
 * One side sends and closes; the other reads the closed flag and then the ring. The results are the flag and the
 * message count.
 */
@JCStressTest
@Outcome(
        id = {"0, 0", "0, 1", "1, 1"},
        expect = Expect.ACCEPTABLE,
        desc = "not closed yet, or closed and the message was received")
@Outcome(id = "1, 0", expect = Expect.FORBIDDEN, desc = "closed, but the last message was lost")
@State
public class InprocLinkStressTest {
    private static final Channel ADDRESS = new Channel("inproc:stress", 0);

    private final InprocLink link = new InprocLink(ADDRESS, 64);

    /** The client. */
    @Actor
    public void sendAndClose() {
        link.outbound(false).write(1, new UnsafeBuffer(new byte[8]), 0, 8);
        link.closeSide(false);
    }

    /** The server. */
    @Actor
    public void checkClosedAndRead(final II_Result result) {
        result.r1 = link.isPeerClosed(true) ? 1 : 0;
        result.r2 = link.inbound(true).read((type, buffer, offset, length) -> {});
    }
}
