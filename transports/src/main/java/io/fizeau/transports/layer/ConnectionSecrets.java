package io.fizeau.transports.layer;

/** The secrets of one AEAD connection, one per purpose. */
final class ConnectionSecrets {
    /** The key of the HMAC that authenticates the server's REPLY. */
    final byte[] replyKey;
    /** The key of the HMAC that authenticates the client's FINISH. */
    final byte[] finishKey;
    /** The traffic secret for messages from client to server. */
    final byte[] clientTrafficSecret;
    /** The traffic secret for messages from server to client. */
    final byte[] serverTrafficSecret;

    ConnectionSecrets(final byte[] masterSecret) {
        replyKey = Hkdf.derive(masterSecret, "reply");
        finishKey = Hkdf.derive(masterSecret, "finish");
        clientTrafficSecret = Hkdf.derive(masterSecret, "to the accepting end");
        serverTrafficSecret = Hkdf.derive(masterSecret, "to the connecting end");
    }
}
