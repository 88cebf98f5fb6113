package io.fizeau.transports.layer;

/** The secrets of one AEAD connection, one per purpose. */
final class ConnectionSecrets {
    final byte[] replyKey;
    final byte[] finishKey;
    final byte[] clientToServer;
    final byte[] serverToClient;

    ConnectionSecrets(final byte[] master) {
        replyKey = Hkdf.derive(master, "reply");
        finishKey = Hkdf.derive(master, "finish");
        clientToServer = Hkdf.derive(master, "to the accepting end");
        serverToClient = Hkdf.derive(master, "to the connecting end");
    }
}
