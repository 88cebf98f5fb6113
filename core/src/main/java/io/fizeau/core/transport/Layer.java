package io.fizeau.core.transport;

import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Settings;
import java.util.List;

/**
 * A decorator that adds a function, such as a checksum or compression, to any transport.
 *
 * <p>The spec {@code tcp-nio+crc32c} applies the layer {@code crc32c} to the transport {@code tcp-nio}. Layers are
 * applied from left to right, so the last one is closest to the application.
 *
 * <p>Like a {@link Transport}, a layer is stateless and is discovered by {@link java.util.ServiceLoader}.
 *
 * @implSpec Keep mutable state per connection, never per layer or node, because different threads may drive different
 *     connections. Propagate every return code and callback of the underlying node. A layer that only encodes and
 *     decodes individual messages should implement {@link io.fizeau.core.layer.TransformLayer}, which provides the
 *     rest.
 */
public interface Layer {
    /**
     * Returns the name used in specs. It starts with a letter, consists of lower-case letters, digits and hyphens, and
     * is unique among layers.
     */
    String name();

    /** Returns the description shown by {@code fizeau list}: one phrase without a full stop. */
    String description();

    /** Returns the layer's options, which must have distinct names. The default is none. */
    default List<Option<?>> options() {
        return List.of();
    }

    /**
     * Returns the guarantees of the stack with this layer applied. The maximum message length must be reduced by the
     * layer's worst-case overhead.
     *
     * @param settings values for {@link #options()}.
     * @param underlyingGuarantees the guarantees of the underlying stack.
     */
    Guarantees guarantees(Settings settings, Guarantees underlyingGuarantees);

    /** Returns false if this layer preserves {@link Guarantee#UNCOMPRESSED}. The default is true. */
    default boolean mayCompress() {
        return true;
    }

    /**
     * Returns the threading modes of the stack with this layer applied. The default implementation returns the modes of
     * the underlying stack.
     *
     * @param settings values for {@link #options()}.
     * @param underlyingSupport the threading modes of the underlying stack.
     */
    default ThreadingSupport threadingSupport(final Settings settings, final ThreadingSupport underlyingSupport) {
        return underlyingSupport;
    }

    /**
     * Checks whether the layer can run on this host and JVM. By default it is always available.
     *
     * @param settings values for {@link #options()}.
     */
    default Availability availability(final Settings settings) {
        return Availability.available();
    }

    /**
     * Returns this layer's resolved options, with the batch size and driver mode of the stack up to this layer. The
     * default implementation copies the batch size and driver mode from the underlying stack.
     *
     * @param settings values for {@link #options()}.
     * @param underlyingGuarantees the guarantees of the underlying stack.
     * @param underlyingSettings the effective settings of the underlying stack.
     */
    default EffectiveSettings effectiveSettings(
            final Settings settings,
            final Guarantees underlyingGuarantees,
            final EffectiveSettings underlyingSettings) {
        return new EffectiveSettings(settings, underlyingSettings.batchBytes(), underlyingSettings.driverMode());
    }

    /**
     * Wraps a node in this layer.
     *
     * @param settings values for {@link #options()}.
     * @param underlyingGuarantees the guarantees of the underlying stack.
     * @param underlyingNode the open underlying node. The returned node takes ownership of it and closes it.
     * @param context the node's name, thread factory and error handler.
     * @return a node whose connections pass all messages through this layer.
     * @throws io.fizeau.core.error.TransportException if a required resource is unavailable. The underlying node
     *     remains open.
     */
    Node wrap(Settings settings, Guarantees underlyingGuarantees, Node underlyingNode, NodeContext context);
}
