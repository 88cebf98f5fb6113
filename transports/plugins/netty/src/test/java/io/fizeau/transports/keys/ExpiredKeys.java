package io.fizeau.transports.keys;

import java.nio.file.Path;

/** Creates keys with an expired certificate, which only this package can do. */
public final class ExpiredKeys {
    private ExpiredKeys() {}

    /** Creates the keys in a directory that does not exist yet, and returns it. */
    public static Path create(Path directory) {
        KeyDirectoryGenerator.generateIfAbsent(directory, new CertificateValidity(-10, 2));
        return directory;
    }
}
