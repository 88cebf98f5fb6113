package io.fizeau.transports.layer;

/** The secrets of one connection, one per purpose. */
final class ConnectionSecrets {
    final byte[] replyKey;
    final byte[] finishKey;
    final byte[] clientToServer;
    final byte[] serverToClient;

    ConnectionSecrets(final byte[] master) {
        replyKey = NodeSecrets.derive(master, "reply");
        finishKey = NodeSecrets.derive(master, "finish");
        clientToServer = NodeSecrets.derive(master, "to the accepting end");
        serverToClient = NodeSecrets.derive(master, "to the connecting end");
    }
}
