package io.fizeau.transports.keys;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.Availability;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import org.jspecify.annotations.Nullable;

/**
 * A directory of keys, created on first use. Either both sides of a connection have a copy of the same directory, or
 * each side has its own and lists the other's certificate in {@value KeyFiles#PEERS_FILE}.
 *
 * <p>As with ssh, the directory and its files must be accessible to their owner only; otherwise nothing is read. No
 * secret appears in an error message, in {@link #toString()} or in a file name.
 *
 * <p>Immutable and thread-safe. Methods that read files block, so call them once when a node opens.
 */
public final class KeyDirectory {
    /** The key directory option. */
    public static final Option<String> KEYS = Option.text(
            "keys", "", "the key directory, created on first use; default: $FIZEAU_KEYS, else ~/.fizeau/keys");

    /** The environment variable that overrides the default directory. Forks and servers inherit it. */
    public static final String ENVIRONMENT_VARIABLE = "FIZEAU_KEYS";

    private static final String OWN_CERTIFICATE_ALIAS = "own";
    private static final String RECREATE_ADVICE = "delete the directory to regenerate the keys";

    private final Path path;

    private KeyDirectory(final Path path) {
        this.path = path;
    }

    /**
     * Returns the configured key directory, or the default one. Does not access it.
     *
     * @param settings values for {@link #KEYS}.
     * @throws TransportException if no directory is configured and HOME is not set.
     */
    public static Path resolvePath(final Settings settings) {
        final String configuredPath = settings.get(KEYS);
        return configuredPath.isEmpty()
                ? defaultPath()
                : Path.of(configuredPath).toAbsolutePath();
    }

    /**
     * Returns the value of {@value #ENVIRONMENT_VARIABLE}, or else {@code .fizeau/keys} under HOME. The directory may not exist
     * yet.
     *
     * @throws TransportException if neither variable is set.
     */
    public static Path defaultPath() {
        final String overridePath = System.getenv(ENVIRONMENT_VARIABLE);
        if (overridePath != null && !overridePath.isEmpty()) {
            return Path.of(overridePath).toAbsolutePath();
        }
        final String home = System.getenv("HOME");
        if (home == null || home.isEmpty()) {
            throw TransportException.badRequest(
                    "HOME is not set: set " + ENVIRONMENT_VARIABLE + " to a directory for keys");
        }
        return Path.of(home, ".fizeau", "keys").toAbsolutePath();
    }

    /**
     * Checks that the configured keys are usable or can be created. Creates nothing.
     *
     * @param settings values for {@link #KEYS}.
     */
    public static Availability availability(final Settings settings) {
        try {
            final Path directory = resolvePath(settings);
            if (KeyDirectoryGenerator.isAbsent(directory)) {
                requireCreatable(directory);
            } else {
                open(directory);
            }
            return Availability.available();
        } catch (final TransportException e) {
            return Availability.unavailable(String.valueOf(e.getMessage()));
        }
    }

    private static void requireCreatable(final Path directory) {
        Path parent = directory.getParent();
        while (parent != null && !Files.exists(parent)) {
            parent = parent.getParent();
        }
        if (parent == null || !Files.isDirectory(parent) || !Files.isWritable(parent)) {
            throw TransportException.badRequest("cannot create keys in " + directory + ": " + parent
                    + " is not a writable directory; select another with keys=DIR or " + ENVIRONMENT_VARIABLE);
        }
    }

    /**
     * Opens the configured directory, and creates the keys if they do not exist.
     *
     * @param settings values for {@link #KEYS}.
     * @throws TransportException if the keys cannot be created, are incomplete, or are accessible to other users.
     */
    public static KeyDirectory openOrCreate(final Settings settings) {
        final Path directory = resolvePath(settings);
        KeyDirectoryGenerator.generateIfAbsent(directory);
        return open(directory);
    }

    /**
     * Checks the certificate's expiry date. Keys are never renewed automatically, because other hosts can have copies.
     *
     * @throws TransportException if the certificate has expired or cannot be read.
     */
    public void requireNotExpired() {
        try {
            final Instant notAfter = ((X509Certificate) trustStore().getCertificate(OWN_CERTIFICATE_ALIAS))
                    .getNotAfter()
                    .toInstant();
            if (notAfter.isBefore(Instant.now())) {
                throw unusableFileError(
                        KeyFiles.IDENTITY_FILE,
                        "the certificate expired on " + LocalDate.ofInstant(notAfter, ZoneOffset.UTC),
                        null);
            }
        } catch (final GeneralSecurityException e) {
            throw unusableFileError(KeyFiles.IDENTITY_FILE, "its certificate cannot be read", e);
        }
    }

    /**
     * Opens a key directory after checking that it is complete and owner-only. Reads no keys.
     *
     * @throws TransportException if the directory or a file is missing or accessible to other users.
     */
    public static KeyDirectory open(final Path directory) {
        if (!Files.isDirectory(directory)) {
            throw TransportException.badRequest(directory + " is not a key directory");
        }
        OwnerOnlyFiles.requireOwnerOnly(directory);
        for (final String name : new String[] {KeyFiles.IDENTITY_FILE, KeyFiles.PASSWORD_FILE}) {
            if (!Files.isRegularFile(directory.resolve(name))) {
                throw TransportException.badRequest("the keys in " + directory + " are not complete, " + name
                        + " is missing: if the directory holds nothing else, " + RECREATE_ADVICE);
            }
            OwnerOnlyFiles.requireOwnerOnly(directory.resolve(name));
        }
        final Path peersFile = directory.resolve(KeyFiles.PEERS_FILE);
        if (Files.exists(peersFile, LinkOption.NOFOLLOW_LINKS)) {
            OwnerOnlyFiles.requireOwnerOnly(peersFile);
        }
        return new KeyDirectory(directory);
    }

    /** Returns the path of the directory. */
    public Path path() {
        return path;
    }

    /**
     * Returns the key managers that authenticate this side in a TLS handshake.
     *
     * @throws TransportException if the files are unreadable or inconsistent.
     */
    public KeyManager[] keyManagers() {
        final char[] password = password();
        try {
            final KeyManagerFactory factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            factory.init(loadIdentityStore(password), password);
            return factory.getKeyManagers();
        } catch (final GeneralSecurityException e) {
            throw unusableFileError(KeyFiles.IDENTITY_FILE, "its private key cannot be loaded", e);
        } finally {
            Arrays.fill(password, '\0');
        }
    }

    /**
     * Returns a trust store with the directory's own certificate and those in {@value KeyFiles#PEERS_FILE}, if that file exists.
     *
     * @throws TransportException if the files are unreadable or contain no certificates.
     */
    public KeyStore trustStore() {
        final char[] password = password();
        try {
            final KeyStore trustStore = KeyStore.getInstance(KeyFiles.STORE_TYPE);
            trustStore.load(null, null);
            final Certificate ownCertificate = loadIdentityStore(password).getCertificate(KeyFiles.ALIAS);
            if (ownCertificate == null) {
                throw unusableFileError(
                        KeyFiles.IDENTITY_FILE, "it holds no certificate named " + KeyFiles.ALIAS, null);
            }
            trustStore.setCertificateEntry(OWN_CERTIFICATE_ALIAS, ownCertificate);
            int count = 0;
            for (final Certificate peer : peerCertificates()) {
                trustStore.setCertificateEntry("peer-" + count, peer);
                count++;
            }
            return trustStore;
        } catch (final GeneralSecurityException | IOException e) {
            throw unusableFileError(KeyFiles.IDENTITY_FILE, "its certificate cannot be loaded", e);
        } finally {
            Arrays.fill(password, '\0');
        }
    }

    private Collection<? extends Certificate> peerCertificates() {
        if (!Files.exists(path.resolve(KeyFiles.PEERS_FILE))) {
            return List.of();
        }
        OwnerOnlyFiles.requireOwnerOnly(path.resolve(KeyFiles.PEERS_FILE));
        try (InputStream in = Files.newInputStream(path.resolve(KeyFiles.PEERS_FILE))) {
            return CertificateFactory.getInstance("X.509").generateCertificates(in);
        } catch (final GeneralSecurityException | IOException e) {
            throw unusableFileError(
                    KeyFiles.PEERS_FILE, "it must contain PEM certificates like " + KeyFiles.CERTIFICATE_FILE, e);
        }
    }

    private KeyStore loadIdentityStore(final char[] password) {
        OwnerOnlyFiles.requireOwnerOnly(path.resolve(KeyFiles.IDENTITY_FILE));
        try (InputStream in = Files.newInputStream(path.resolve(KeyFiles.IDENTITY_FILE))) {
            final KeyStore identityStore = KeyStore.getInstance(KeyFiles.STORE_TYPE);
            identityStore.load(in, password);
            return identityStore;
        } catch (final GeneralSecurityException | IOException e) {
            throw unusableFileError(
                    KeyFiles.IDENTITY_FILE, "it is corrupt, or " + KeyFiles.PASSWORD_FILE + " does not match it", e);
        }
    }

    private char[] password() {
        final byte[] bytes = read(KeyFiles.PASSWORD_FILE);
        try {
            return new String(bytes, StandardCharsets.US_ASCII).strip().toCharArray();
        } finally {
            Arrays.fill(bytes, (byte) 0);
        }
    }

    private byte[] read(final String fileName) {
        final Path file = path.resolve(fileName);
        OwnerOnlyFiles.requireOwnerOnly(file);
        try {
            return Files.readAllBytes(file);
        } catch (final IOException e) {
            throw unusableFileError(fileName, "it cannot be read", e);
        }
    }

    private TransportException unusableFileError(
            final String fileName, final String reason, final @Nullable Exception cause) {
        final String message = path.resolve(fileName) + " cannot be used: " + reason + "; " + RECREATE_ADVICE;
        return TransportException.badRequest(message, cause);
    }

    @Override
    public String toString() {
        return "keys in " + path;
    }

    /** Returns the PEM file with the directory's own certificate. */
    public Path certificateFile() {
        return path().resolve(KeyFiles.CERTIFICATE_FILE);
    }
}
