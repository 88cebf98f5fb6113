package io.fizeau.core.layer;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.NodeContext;

/**
 * The configuration and state that all connections of one {@link TransformLayer} node share.
 *
 * @param layer the layer.
 * @param settings the layer's settings.
 * @param source the transform factory.
 * @param underlyingGuarantees the guarantees of the underlying stack.
 * @param context provides the error handler.
 */
record TransformNodeConfig(
        TransformLayer layer,
        Settings settings,
        TransformSource source,
        Guarantees underlyingGuarantees,
        NodeContext context) {
    static TransformNodeConfig of(
            final TransformLayer layer,
            final Settings settings,
            final Guarantees underlyingGuarantees,
            final NodeContext context) {
        return new TransformNodeConfig(
                layer, settings, layer.source(settings, underlyingGuarantees), underlyingGuarantees, context);
    }

    /** Returns whether one thread may send while another delivers. */
    boolean supportsConcurrentSend() {
        return underlyingGuarantees.ioModel().allowsConcurrentSend();
    }

    /**
     * Returns the maximum message length whose encoded form always fits the underlying transport.
     *
     * @param underlyingMaxBytes the maximum message length of the underlying transport.
     * @throws TransportException if not even a 1-byte message fits.
     */
    static int maxMessageBytes(final TransformLayer layer, final Settings settings, final int underlyingMaxBytes) {
        int maxFittingLength = 0;
        long minOversizedLength = underlyingMaxBytes + 1L;
        while (minOversizedLength - maxFittingLength > 1) {
            final int candidateLength = (int) ((maxFittingLength + minOversizedLength) >>> 1);
            if ((long) candidateLength + layer.maxOverheadBytes(settings, candidateLength) <= underlyingMaxBytes) {
                maxFittingLength = candidateLength;
            } else {
                minOversizedLength = candidateLength;
            }
        }
        if (maxFittingLength == 0) {
            throw TransportException.badRequest("layer " + layer.name()
                    + " does not fit: a 1-byte message may grow by " + layer.maxOverheadBytes(settings, 1)
                    + " bytes, but the max message length of the underlying transport is " + underlyingMaxBytes);
        }
        return maxFittingLength;
    }
}
