package io.fizeau.transports.tls.engine;

import io.fizeau.core.settings.Option;

/**
 * The group of a TLS 1.3 key exchange. A client offers only one, because the libraries' defaults differ: BoringSSL's is the
 * post-quantum hybrid, and the JDK computes a second key share that the server does not use. A server accepts all that it knows.
 */
public enum NamedGroup {
    X25519("x25519"),
    SECP256R1("secp256r1"),
    SECP384R1("secp384r1"),
    X25519MLKEM768("X25519MLKEM768");

    /** The option of all transports that use TLS. */
    public static final Option<NamedGroup> OPTION = Option.choice(
            "namedGroup",
            NamedGroup.class,
            X25519,
            "the group of the TLS key exchange, which is the only one that a client offers");

    private final String standardName;

    NamedGroup(final String standardName) {
        this.standardName = standardName;
    }

    /** Returns the name in IANA's registry of TLS supported groups. */
    public String standardName() {
        return standardName;
    }
}
