package io.fizeau.transports.aeron;

import io.aeron.driver.Configuration;
import io.aeron.driver.CongestionControl;
import io.aeron.driver.CongestionControlSupplier;
import java.net.InetSocketAddress;

/**
 * Makes a receiver report its position more often, and leaves the window to Aeron's congestion control. Aeron has no setting
 * for that: a status message that its timer triggers repeats the previous position.
 *
 * @param statusBytes the consumed bytes after which a status message is sent.
 */
record FrequentStatusControl(CongestionControl delegate, int statusBytes) implements CongestionControl {
    static CongestionControlSupplier supplier(final int statusBytes) {
        final CongestionControlSupplier own = Configuration.congestionControlSupplier();
        return (id, channel, stream, session, termBytes, mtuBytes, control, source, clock, context, counters) ->
                new FrequentStatusControl(
                        own.newInstance(
                                id, channel, stream, session, termBytes, mtuBytes, control, source, clock, context,
                                counters),
                        statusBytes);
    }

    @Override
    public long onTrackRebuild(
            final long nowNs,
            final long consumedPosition,
            final long reportedPosition,
            final long highWaterMark,
            final long startRebuildPosition,
            final long endRebuildPosition,
            final boolean hasLoss) {
        final long outcome = delegate.onTrackRebuild(
                nowNs,
                consumedPosition,
                reportedPosition,
                highWaterMark,
                startRebuildPosition,
                endRebuildPosition,
                hasLoss);
        return consumedPosition - reportedPosition < statusBytes
                ? outcome
                : CongestionControl.packOutcome(CongestionControl.receiverWindowLength(outcome), true);
    }

    @Override
    public boolean shouldMeasureRtt(final long nowNs) {
        return delegate.shouldMeasureRtt(nowNs);
    }

    @Override
    public void onRttMeasurementSent(final long nowNs) {
        delegate.onRttMeasurementSent(nowNs);
    }

    @Override
    public void onRttMeasurement(final long nowNs, final long rttNs, final InetSocketAddress source) {
        delegate.onRttMeasurement(nowNs, rttNs, source);
    }

    @Override
    public int initialWindowLength() {
        return delegate.initialWindowLength();
    }

    @Override
    public int maxWindowLength() {
        return delegate.maxWindowLength();
    }

    @Override
    public void close() {
        delegate.close();
    }
}
