package io.fizeau.plugins.quic;

import io.fizeau.transports.tls.engine.NamedGroup;
import java.time.Duration;

/**
 * The resolved options of QUIC. Immutable.
 *
 * @param windowBytes the initial flow control window of a connection.
 * @param streamWindowBytes that of each stream.
 * @param congestionControl the name of a constant of Netty's {@code QuicCongestionControlAlgorithm}.
 * @param usesGso whether one system call sends several datagrams.
 */
record QuicSettings(
        int streamCount,
        int windowBytes,
        int streamWindowBytes,
        int receiveBufferBytes,
        int sendBufferBytes,
        String congestionControl,
        boolean usesGso,
        Duration liveness,
        NamedGroup group) {}
