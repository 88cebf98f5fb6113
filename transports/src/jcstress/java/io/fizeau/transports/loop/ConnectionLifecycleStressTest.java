package io.fizeau.transports.loop;

import io.fizeau.core.connection.ConnectionLifecycle;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Delivery;
import org.agrona.DirectBuffer;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.III_Result;

/**
 * Races delivery against close. The results are the number of {@code onClosed} calls, whether a callback ran during or
 * after {@code onClosed}, and the number of releases.
 */
public final class ConnectionLifecycleStressTest {
    private ConnectionLifecycleStressTest() {}

    /** A handler that detects overlapping callbacks. */
    private static final class OverlapDetector implements ConnectionHandler {
        private final ConnectionLifecycle lifecycle =
                new ConnectionLifecycle(null, this, error -> {}, this::release, true);
        private volatile boolean isInCallback;
        private volatile boolean isCloseNotified;
        private volatile int overlaps;
        private int closeCallbacks;
        private int releases;

        @Override
        public Delivery onMessage(
                final Connection connection, final DirectBuffer buffer, final int offset, final int length) {
            isInCallback = true;
            if (isCloseNotified) {
                overlaps = 1;
            }
            isInCallback = false;
            return Delivery.CONSUMED;
        }

        @Override
        public void onClosed(final Connection connection, final CloseReason reason) {
            isCloseNotified = true;
            closeCallbacks++;
            if (isInCallback) {
                overlaps = 1;
            }
        }

        private void release() {
            releases++;
        }

        private void deliver() {
            if (lifecycle.beginDelivery()) {
                onMessage(null, null, 0, 0);
                lifecycle.endDelivery();
            }
        }

        private void copyTo(final III_Result result) {
            result.r1 = closeCallbacks;
            result.r2 = overlaps;
            result.r3 = releases;
        }
    }

    /** One thread delivers while another closes. */
    @JCStressTest
    @Outcome(id = "1, 0, 1", expect = Expect.ACCEPTABLE, desc = "closed once, after the last message")
    @Outcome(expect = Expect.FORBIDDEN, desc = "closed twice, never, or concurrently with a message")
    @State
    public static class CloseDuringDelivery {
        private final OverlapDetector detector = new OverlapDetector();

        /** Opens the connection, as the polling thread does before delivering. */
        public CloseDuringDelivery() {
            detector.lifecycle.open();
        }

        /** Delivers two batches. */
        @Actor
        public void deliver() {
            detector.deliver();
            detector.deliver();
        }

        /** Closes. */
        @Actor
        public void close() {
            detector.lifecycle.close(CloseReason.LOCAL);
        }

        /** Collects what happened. */
        @Arbiter
        public void collect(final III_Result result) {
            detector.copyTo(result);
        }
    }

    /** One thread opens, delivers and finds the peer gone, while another closes. */
    @JCStressTest
    @Outcome(id = "1, 0, 1", expect = Expect.ACCEPTABLE, desc = "closed once, after the last message")
    @Outcome(expect = Expect.FORBIDDEN, desc = "closed twice, never, or concurrently with a message")
    @State
    public static class ConcurrentLocalAndPeerClose {
        private final OverlapDetector detector = new OverlapDetector();

        /** Opens, delivers, closes. */
        @Actor
        public void drive() {
            detector.lifecycle.open();
            detector.deliver();
            detector.lifecycle.close(CloseReason.PEER_CLOSED);
        }

        /** Closes. */
        @Actor
        public void close() {
            detector.lifecycle.close(CloseReason.LOCAL);
        }

        /** Collects what happened. */
        @Arbiter
        public void collect(final III_Result result) {
            detector.copyTo(result);
        }
    }
}
