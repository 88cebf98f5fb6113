package io.fizeau.plugins.loop;

import io.fizeau.core.settings.ThreadingMode;

/**
 * The resolved options of a transport on a Netty event loop. Immutable.
 *
 * @param batchBytes the number of bytes after which batched messages are transmitted; 0 to transmit each message.
 * @param connectTimeoutMs the timeout of the handshake.
 */
public record LoopSettings(
        IoType io,
        ThreadingMode threadingMode,
        LoopWaitStrategy waitStrategy,
        int batchBytes,
        int maxMessageBytes,
        int connectTimeoutMs) {}
