package io.fizeau.bench.fork.load;

import io.fizeau.bench.common.latency.LatencyDistribution;
import io.fizeau.bench.common.latency.LatencyRecorder;
import io.fizeau.bench.protocol.MessageCheck;
import io.fizeau.core.message.BenchmarkFrame;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.SendStatus;
import org.agrona.DirectBuffer;
import org.openjdk.jmh.annotations.CompilerControl;

/** A closed loop that keeps a fixed number of requests in flight, as {@code wrk} does. The connection must be caller-driven. Not thread-safe. */
public final class WindowedLoop extends LoadConnection {
    private final RequestWriter requests;
    private final int window;
    private final LatencyRecorder latencies = LatencyRecorder.withEpisodes();
    private long sentCount; // written by the polling thread, as are the next three
    private long receivedCount;
    private long awaitedCount;
    private long firstRecordedSequence = Long.MAX_VALUE;

    /** Connects, and blocks until the connection is open. */
    public WindowedLoop(final ClientContext context, final int window) {
        super(context);
        this.window = window;
        this.requests = new RequestWriter(context.settings(), runId);
        requests.begin(0, MessageCheck.SEQUENCE);
        connect(DeliveryThread.LOOP);
    }

    /** Blocks until so many more responses have arrived, and returns the total. Those beyond the count go to the next call. */
    @CompilerControl(CompilerControl.Mode.DONT_INLINE) // warm-up and JMH must run the same compiled code
    public long advance(final int count) {
        final Connection connection = connection();
        awaitedCount += count;
        while (receivedCount < awaitedCount) {
            while (sentCount - receivedCount < window
                    && connection.send(requests.write(sentCount, System.nanoTime()), 0, requests.requestBytes())
                            == SendStatus.ACCEPTED) {
                requests.onSent(sentCount++);
            }
            if (connection.poll(window) == 0) {
                controlChannel().idle(receivedCount);
            }
        }
        return receivedCount;
    }

    /** Blocks until no request is in flight, stops recording, and returns the total of the responses. */
    public long drain() {
        controlChannel().requestProgress();
        awaitedCount = receivedCount;
        firstRecordedSequence = Long.MAX_VALUE;
        return receivedCount;
    }

    /** Discards the latencies so far. */
    public void discardLatencies() {
        latencies.reset();
    }

    /** Records the latencies of later requests. Among those in flight, slow ones are overrepresented. */
    public void startRecording() {
        firstRecordedSequence = sentCount;
    }

    /** Returns the recorded times from each send to its response, and discards them. */
    public LatencyDistribution drainLatencies() {
        return latencies.drain();
    }

    /** Blocks for one request, which is not counted. */
    public void ping() {
        controlChannel().ping(false);
    }

    @Override
    protected Delivery onResponse(final DirectBuffer buffer, final int offset, final int length) {
        receivedCount++;
        if (BenchmarkFrame.sequence(buffer, offset) >= firstRecordedSequence) {
            latencies.recordConcurrent(BenchmarkFrame.intendedNs(buffer, offset), System.nanoTime());
        }
        return Delivery.CONSUMED;
    }

    @Override
    protected void onCorrupt() {
        throw controlChannel().deliveryFailure("the transport corrupts messages");
    }
}
