package io.fizeau.transports.keys;

/** The names and formats of the files in a key directory. */
final class KeyFiles {
    static final String ALIAS = "fizeau";
    static final String STORE_TYPE = "PKCS12";

    static final String IDENTITY_FILE = "identity.p12";
    static final String PASSWORD_FILE = "password";
    static final String CERTIFICATE_FILE = "certificate.pem";
    static final String PEERS_FILE = "peers.pem";

    private KeyFiles() {}
}
