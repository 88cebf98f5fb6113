package peers;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.ImageFragmentAssembler;
import io.aeron.Subscription;
import io.aeron.driver.MediaDriver;
import io.aeron.logbuffer.FragmentHandler;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.BusySpinIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.YieldingIdleStrategy;

/** Aeron over shared memory, with Aeron's defaults. The server's process runs the media driver. */
final class AeronIpcLoop {
    private static final int BATCH = Side.IS_ROUND_TRIP ? 1 : Math.max(1, 4096 / Side.BYTES);
    private static final int POLL_LIMIT = 256;

    /** A stream yields if the driver lacks a CPU, because only the driver raises the publisher's limit. */
    private static final IdleStrategy IDLE = Side.IS_ROUND_TRIP || Runtime.getRuntime().availableProcessors() > 2
            ? BusySpinIdleStrategy.INSTANCE
            : YieldingIdleStrategy.INSTANCE;

    private final UnsafeBuffer messages = new UnsafeBuffer(BufferUtil.allocateDirectAligned(BATCH * Side.BYTES, 64));
    private final Aeron aeron = Aeron.connect(new Aeron.Context().useConductorAgentInvoker(true).errorHandler(Side::fail));
    private final ExclusivePublication publication = aeron.addExclusivePublication("aeron:ipc", Side.IS_SERVER ? 2 : 1);
    private final FragmentHandler handler = new ImageFragmentAssembler((buffer, offset, length, header) -> {
        if (Side.onMessage(buffer.getLong(offset), length)) {
            offer(buffer, offset);
        }
    });
    private final Image image;

    private AeronIpcLoop() {
        Subscription subscription = aeron.addSubscription("aeron:ipc", Side.IS_SERVER ? 1 : 2);
        Side.announce(1);
        while (!subscription.isConnected()) {
            aeron.conductorAgentInvoker().invoke();
            Thread.yield();
        }
        image = subscription.imageAtIndex(0);
    }

    public static void main(String[] args) throws Exception {
        if (Side.IS_SERVER) {
            MediaDriver.launch();
        }
        Side.run(Thread::new, () -> {
            Side.pin();
            for (AeronIpcLoop loop = new AeronIpcLoop(); ; ) {
                loop.doWork();
            }
        });
    }

    private void doWork() {
        if (!Side.maySend()) {
            IDLE.idle(image.poll(handler, POLL_LIMIT));
            return;
        }
        // Copying a message just after a narrower store to it would stall: the CPU cannot forward that store to the load.
        for (int i = 0; i < BATCH; i++) {
            messages.putLong(i * Side.BYTES, Side.next());
        }
        for (int i = 0; i < BATCH; i++) {
            offer(messages, i * Side.BYTES);
        }
    }

    private void offer(DirectBuffer buffer, int offset) {
        while (publication.offer(buffer, offset, Side.BYTES, null) < 0) {
            IDLE.idle();
        }
    }
}
