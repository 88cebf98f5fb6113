package io.fizeau.transports.layer;

/**
 * The AEAD configuration of a node's connections.
 *
 * @param suite the cipher suite.
 * @param limits the key usage limits.
 * @param isReliable whether the underlying transport is reliable, in which case a decryption failure closes the
 *     connection.
 * @param isOrdered whether the underlying transport is also ordered, in which case each message is bound to its
 *     position.
 */
record AeadConfig(AeadCipherSuite suite, AeadLimits limits, boolean isReliable, boolean isOrdered) {}
