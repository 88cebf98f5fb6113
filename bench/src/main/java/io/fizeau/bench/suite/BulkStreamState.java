package io.fizeau.bench.suite;

import io.fizeau.bench.fork.fixture.AdaptiveSendWindow;
import io.fizeau.bench.fork.load.CreditBasedStream;
import io.fizeau.bench.protocol.MessageCheck;
import io.fizeau.core.settings.SendMode;
import java.util.Locale;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/** The JMH state of a one-way stream over an impaired link, which sends as fast as the transport accepts messages. */
@State(Scope.Thread)
public abstract class BulkStreamState extends ImpairedLoopState {
    private static final int VERIFIED_MESSAGES = 4;

    /** Converts bytes per nanosecond to Mbit/s. */
    private static final double MBIT_PER_GIGABYTE = 8_000;

    /** The length of each message in bytes, header included. */
    @Param("8192")
    public int messageBytes;

    /** The send mode: each or batched. */
    @Param("batched")
    public String sends;

    /** The maximum number of bytes in flight: a number, or auto to adapt to the measured rate. */
    @Param(AdaptiveSendWindow.AUTO)
    public String windowBytes;

    CreditBasedStream stream;
    private AdaptiveSendWindow window;
    private long startNs;
    private long lastAckNs;
    private long startCount;
    private long acknowledgedCount;

    /** Opens client and server, and verifies the full payload of a few messages. */
    final void openStream() {
        window = AdaptiveSendWindow.parse(windowBytes, messageBytes);
        open(impairedSettings(transport, SendMode.valueOf(sends.toUpperCase(Locale.ROOT)), messageBytes), () -> {
            stream = fixture.connectStream();
            stream.limitWindow(window.maxInFlight());
        });
    }

    @Override
    void verify() {
        stream.verify(VERIFIED_MESSAGES);
    }

    /** Runs the adaptive warm-up if it is due, and starts a phase. */
    final void beginPhase() {
        fixture.warmUpInOnePhase(
                () -> {
                    stream.begin(MessageCheck.SEQUENCE);
                    window.begin(System.nanoTime());
                },
                this::advance,
                stream::endPhase);
        stream.begin(MessageCheck.SEQUENCE);
    }

    /** Starts the clock, after {@link #beginPhase}. */
    final void startStream() {
        acknowledgedCount = 0;
        window.begin(System.nanoTime());
        restartGoodput();
    }

    /** Makes {@link #goodputMbit} count from now on. */
    final void restartGoodput() {
        startNs = System.nanoTime();
        lastAckNs = startNs;
        startCount = acknowledgedCount;
    }

    /** Sends until one more message is acknowledged. Returns the number received in this phase. */
    final long advance() {
        acknowledgedCount = stream.advanceOnSlowLink();
        lastAckNs = System.nanoTime();
        stream.limitWindow(window.update(lastAckNs, acknowledgedCount));
        return acknowledgedCount;
    }

    final long acknowledgedBytes() {
        return (acknowledgedCount - startCount) * messageBytes;
    }

    /** Returns the payload rate up to the last acknowledged message. */
    final double goodputMbit() {
        return mbit(acknowledgedBytes(), lastAckNs - startNs);
    }

    static double mbit(final long bytes, final long durationNs) {
        return bytes * MBIT_PER_GIGABYTE / Math.max(1, durationNs);
    }
}
