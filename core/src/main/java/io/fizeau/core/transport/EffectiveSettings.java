package io.fizeau.core.transport;

import io.fizeau.core.settings.Settings;

/**
 * The configuration that a transport or layer uses in this process. Results record it for client and server. Immutable.
 *
 * @param options the option values, with automatic and derived values resolved.
 * @param batchBytes the maximum size of a write, datagram or request that carries several messages, including framing; 0 if
 *     messages are not batched or the size is unknown.
 * @param driverMode the threading mode of an embedded media driver, {@link #EXTERNAL_DRIVER}, or empty without a driver.
 * @param fallback what this process uses in place of an unavailable default, such as {@code NIO instead of epoll}; empty if
 *     there is nothing to report. The results show it.
 */
public record EffectiveSettings(Settings options, int batchBytes, String driverMode, String fallback) {
    /** The mode of a driver in another process, whose threads the harness can neither count nor pin. */
    public static final String EXTERNAL_DRIVER = "external";

    /** The mode of an embedded driver that runs on the thread that polls the node. */
    public static final String INVOKER_DRIVER = "invoker";

    /** Creates the settings of a transport that has no media driver. */
    public EffectiveSettings(final Settings options, final int batchBytes) {
        this(options, batchBytes, "");
    }

    /** Creates settings without a fallback. */
    public EffectiveSettings(final Settings options, final int batchBytes, final String driverMode) {
        this(options, batchBytes, driverMode, "");
    }

    /** Returns a copy with the given fallback. */
    public EffectiveSettings withFallback(final String description) {
        return new EffectiveSettings(options, batchBytes, driverMode, description);
    }

    /** Returns whether a media driver runs on threads other than the caller's. */
    public boolean hasDriverThreads() {
        return !driverMode.isEmpty() && !driverMode.equals(INVOKER_DRIVER);
    }
}
