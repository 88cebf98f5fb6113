package io.fizeau.core.transport;

import io.fizeau.core.error.TransportException;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Set;

/**
 * The guarantees and limits of a transport with specific settings. Immutable.
 *
 * @param all the declared guarantees.
 * @param livenessNs the liveness timeout: the maximum time in nanoseconds until a node that is being driven detects that a
 *     peer has closed or died. Positive with {@link Guarantee#CONNECTED}, otherwise 0.
 * @param maxMessageBytes the maximum message length, at least 1.
 * @param ioModel the threads that send and receive. The factory methods select {@link IoModel#POLLED}.
 */
public record Guarantees(Set<Guarantee> all, long livenessNs, int maxMessageBytes, IoModel ioModel) {
    /** Validates the limits and stores an unmodifiable copy of the set. */
    public Guarantees {
        all = all.isEmpty() ? Set.of() : Collections.unmodifiableSet(EnumSet.copyOf(all));
        if (all.contains(Guarantee.CONNECTED) != livenessNs > 0) {
            throw TransportException.badRequest(
                    "livenessNs=" + livenessNs + " must be positive with the guarantee connected, and 0 without");
        }
        if (maxMessageBytes < 1) {
            throw TransportException.badRequest("maxMessageBytes=" + maxMessageBytes + " must be at least 1");
        }
    }

    /**
     * Returns the guarantees of a transport that has no liveness timeout.
     *
     * @param maxMessageBytes the maximum message length, at least 1.
     * @param guarantees the guarantees, which must not include {@link Guarantee#CONNECTED}.
     */
    public static Guarantees of(final int maxMessageBytes, final Guarantee... guarantees) {
        return connected(maxMessageBytes, 0, guarantees);
    }

    /**
     * Returns the given guarantees plus {@link Guarantee#CONNECTED}, if the liveness timeout is positive.
     *
     * @param maxMessageBytes the maximum message length, at least 1.
     * @param livenessNs the maximum time until the close or death of a peer is detected.
     */
    public static Guarantees connected(
            final int maxMessageBytes, final long livenessNs, final Guarantee... guarantees) {
        final Set<Guarantee> combined = new HashSet<>(Arrays.asList(guarantees));
        if (livenessNs > 0) {
            combined.add(Guarantee.CONNECTED);
        }
        return new Guarantees(combined, livenessNs, maxMessageBytes, IoModel.POLLED);
    }

    /** Returns whether the given guarantee is declared. */
    public boolean has(final Guarantee guarantee) {
        return all.contains(guarantee);
    }

    /** Returns a copy that also declares the given guarantees. */
    public Guarantees with(final Guarantee... addedGuarantees) {
        final Set<Guarantee> combined = new HashSet<>(all);
        combined.addAll(Arrays.asList(addedGuarantees));
        return new Guarantees(combined, livenessNs, maxMessageBytes, ioModel);
    }

    /**
     * Returns a copy without the given guarantees.
     *
     * @param removedGuarantees the guarantees to remove, which must not include {@link Guarantee#CONNECTED}.
     */
    public Guarantees without(final Guarantee... removedGuarantees) {
        final Set<Guarantee> combined = new HashSet<>(all);
        combined.removeAll(Arrays.asList(removedGuarantees));
        return new Guarantees(combined, livenessNs, maxMessageBytes, ioModel);
    }

    /** Returns a copy with the given maximum message length. */
    public Guarantees withMaxMessageBytes(final int bytes) {
        return new Guarantees(all, livenessNs, bytes, ioModel);
    }

    /** Returns a copy with the given I/O model. */
    public Guarantees with(final IoModel newIoModel) {
        return new Guarantees(all, livenessNs, maxMessageBytes, newIoModel);
    }
}
