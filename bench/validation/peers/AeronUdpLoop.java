package peers;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.ImageFragmentAssembler;
import io.aeron.Subscription;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.logbuffer.FragmentHandler;
import java.util.function.BooleanSupplier;
import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Aeron over UDP, with Aeron's defaults except for the threading mode. Each side's media driver runs in invoker mode, because
 * dedicated threads would need six CPUs.
 */
final class AeronUdpLoop {
    private static final String CHANNEL = "aeron:udp?endpoint=127.0.0.1:";
    private static final int BATCH = Side.messagesPerBatch(BitUtil.align(32 + Side.BYTES, 32));

    private final UnsafeBuffer message = new UnsafeBuffer(BufferUtil.allocateDirectAligned(Side.BYTES, 64));
    private final MediaDriver driver =
            MediaDriver.launch(new MediaDriver.Context().aeronDirectoryName(System.getProperty("aeron.dir") + Side.ADDRESS.getPort()).threadingMode(ThreadingMode.INVOKER));
    private final AgentInvoker invoker = driver.sharedAgentInvoker();
    private final Aeron aeron = Aeron.connect(new Aeron.Context()
            .aeronDirectoryName(driver.aeronDirectoryName())
            .useConductorAgentInvoker(true)
            .driverAgentInvoker(invoker)
            .errorHandler(Side::fail));
    private final FragmentHandler handler = new ImageFragmentAssembler((buffer, offset, length, header) -> {
        if (Side.onMessage(buffer.getLong(offset), length)) {
            offer(buffer, offset);
        }
    });
    private final ExclusivePublication publication;
    private final Image image;

    /** The client's first message names its port. */
    private AeronUdpLoop() {
        Subscription subscription = aeron.addSubscription(CHANNEL + 0, 1);
        await(() -> subscription.resolvedEndpoint() != null);
        int port = Integer.parseInt(subscription.resolvedEndpoint().replaceFirst(".*:", ""));
        int[] peerPort = {Side.ADDRESS.getPort()};
        if (Side.IS_SERVER) {
            Side.announce(port);
            await(() -> subscription.poll((buffer, offset, length, header) -> peerPort[0] = buffer.getInt(offset), 1) > 0);
        }
        publication = aeron.addExclusivePublication(CHANNEL + peerPort[0], 1);
        message.putInt(0, port);
        await(() -> Side.IS_SERVER || publication.offer(message, 0, Integer.BYTES) > 0);
        await(subscription::isConnected);
        image = subscription.imageAtIndex(0);
    }

    public static void main(String[] args) throws Exception {
        Side.run(Thread::new, () -> {
            Side.pin();
            for (AeronUdpLoop loop = new AeronUdpLoop(); ; ) {
                loop.doWork();
            }
        });
    }

    private void await(BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            invoker.invoke();
            aeron.conductorAgentInvoker().invoke();
        }
    }

    private void doWork() {
        for (int i = 0; i < BATCH && Side.maySend(); i++) {
            message.putLong(0, Side.next());
            offer(message, 0);
        }
        invoker.invoke();
        image.poll(handler, 256);
    }

    private void offer(DirectBuffer buffer, int offset) {
        while (publication.offer(buffer, offset, Side.BYTES) < 0) {
            invoker.invoke();
        }
    }
}
