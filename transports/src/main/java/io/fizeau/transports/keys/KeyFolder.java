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
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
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
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import org.jspecify.annotations.Nullable;

/**
 * A directory of keys, created on first use. Both ends of a connection have a copy of it, or each has its own and finds
 * the other's certificate in {@value #PEERS}.
 *
 * <p>The folder and the files in it must be closed to everybody but their owner, as ssh asks of its keys; else nothing is read. No
 * secret is in a message, in {@link #toString()} or in the name of anything.
 *
 * <p>Immutable and thread-safe. Every method that reads a file blocks for it; read once, when a node opens.
 */
public final class KeyFolder {
    /** Which folder. */
    public static final Option<String> KEYS = Option.text(
            "keys", "", "the key directory, created on first use; default: $FIZEAU_KEYS, else ~/.fizeau/keys");

    /** The environment variable that overrides the default directory. Forks and servers inherit it. */
    public static final String VARIABLE = "FIZEAU_KEYS";

    /** How long a pre-shared key is. */
    public static final int PRE_SHARED_BYTES = 32;

    static final String ALIAS = "fizeau";
    static final String STORE_TYPE = "PKCS12";
    static final String IDENTITY = "identity.p12";
    static final String PASSWORD = "password";
    static final String CERTIFICATE = "certificate.pem";
    static final String PEERS = "peers.pem";
    static final String PRE_SHARED = "pre-shared.key";

    private static final String OWN = "own";
    private static final String RECREATE = "delete the directory, and the next use creates new keys";

    private final Path path;

    private KeyFolder(final Path path) {
        this.path = path;
    }

    /**
     * Where the keys are that a spec string means. Reads nothing.
     *
     * @param settings values for {@link #KEYS}.
     * @return the folder given, or the user's own one.
     * @throws TransportException if none is given and the environment has no HOME.
     */
    public static Path place(final Settings settings) {
        final String given = settings.get(KEYS);
        return given.isEmpty() ? defaultPlace() : Path.of(given).toAbsolutePath();
    }

    /**
     * The user's own folder, which may not be there yet.
     *
     * @return the value of {@value #VARIABLE}, else {@code .fizeau/keys} below HOME.
     * @throws TransportException if the environment has no HOME.
     */
    public static Path defaultPlace() {
        final String override = System.getenv(VARIABLE);
        if (override != null && !override.isEmpty()) {
            return Path.of(override).toAbsolutePath();
        }
        final String home = System.getenv("HOME");
        if (home == null || home.isEmpty()) {
            throw TransportException.badRequest("HOME is not set: set " + VARIABLE + " to a directory for keys");
        }
        return Path.of(home, ".fizeau", "keys").toAbsolutePath();
    }

    /**
     * Checks that the keys of a spec are usable, or can be created. Creates nothing.
     *
     * @param settings values for {@link #KEYS}.
     * @return that it can, or why not and what to do.
     */
    public static Availability availability(final Settings settings) {
        try {
            final Path folder = place(settings);
            if (KeyMaker.isAbsent(folder)) {
                requireCreatable(folder);
            } else {
                open(folder);
            }
            return Availability.yes();
        } catch (final TransportException e) {
            return Availability.no(String.valueOf(e.getMessage()));
        }
    }

    private static void requireCreatable(final Path folder) {
        Path parent = folder.getParent();
        while (parent != null && !Files.exists(parent)) {
            parent = parent.getParent();
        }
        if (parent == null || !Files.isDirectory(parent) || !Files.isWritable(parent)) {
            throw TransportException.badRequest("cannot create keys in " + folder + ": " + parent
                    + " is not a writable directory; select another with keys=DIR or " + VARIABLE);
        }
    }

    /**
     * Opens the directory of a spec, and creates the keys if they do not exist.
     *
     * @param settings values for {@link #KEYS}.
     * @throws TransportException if the keys cannot be created, are incomplete, or are accessible to other users.
     */
    public static KeyFolder openOrCreate(final Settings settings) {
        final Path folder = place(settings);
        KeyMaker.makeIfAbsent(folder);
        return open(folder);
    }

    /**
     * Checks the certificate's expiry date. Keys are never renewed automatically, because other hosts can have copies.
     *
     * @throws TransportException if the certificate has expired or cannot be read.
     */
    public void requireNotExpired() {
        try {
            final Instant end = ((X509Certificate) trusted().getCertificate(OWN))
                    .getNotAfter()
                    .toInstant();
            if (end.isBefore(Instant.now())) {
                throw unusable(IDENTITY, "it expired on " + LocalDate.ofInstant(end, ZoneOffset.UTC), null);
            }
        } catch (final GeneralSecurityException e) {
            throw unusable(IDENTITY, "its certificate cannot be read", e);
        }
    }

    /**
     * Looks whether everything is there and closed to others; reads no key yet.
     *
     * @param folder the folder.
     * @return the folder, to read from.
     * @throws TransportException if it, or a file in it, is missing or open to others; the message says what to do.
     */
    public static KeyFolder open(final Path folder) {
        if (!Files.isDirectory(folder)) {
            throw TransportException.badRequest(folder + " is not a directory of keys");
        }
        OwnerOnly.require(folder);
        for (final String name : new String[] {IDENTITY, PASSWORD, PRE_SHARED}) {
            if (!Files.isRegularFile(folder.resolve(name))) {
                throw TransportException.badRequest("the keys in " + folder + " are not complete, " + name
                        + " is missing: if it holds nothing else, " + RECREATE);
            }
            OwnerOnly.require(folder.resolve(name));
        }
        final Path peers = folder.resolve(PEERS);
        if (Files.exists(peers, LinkOption.NOFOLLOW_LINKS)) {
            OwnerOnly.require(peers);
        }
        return new KeyFolder(folder);
    }

    /**
     * Where it is.
     *
     * @return the folder.
     */
    public Path path() {
        return path;
    }

    /**
     * The key that both ends of sealed messages share. Not used for messages itself: keys for them are derived from it.
     *
     * @return {@value #PRE_SHARED_BYTES} bytes, a copy, for the caller to overwrite when it is done.
     * @throws TransportException if the file cannot be read or has another length.
     */
    public byte[] preSharedKey() {
        final byte[] key = read(PRE_SHARED);
        if (key.length != PRE_SHARED_BYTES) {
            throw unusable(PRE_SHARED, "it has " + key.length + " bytes and must have " + PRE_SHARED_BYTES, null);
        }
        return key;
    }

    /**
     * What this end proves itself with in a TLS handshake.
     *
     * @return key managers for the one key of the folder.
     * @throws TransportException if the files cannot be read, or do not fit one another.
     */
    public KeyManager[] keyManagers() {
        final char[] password = password();
        try {
            final KeyManagerFactory factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            factory.init(identity(password), password);
            return factory.getKeyManagers();
        } catch (final GeneralSecurityException e) {
            throw unusable(IDENTITY, "its key cannot be taken out", e);
        } finally {
            Arrays.fill(password, '\0');
        }
    }

    /**
     * Whom this end trusts: the folder's own certificate, and those in {@value #PEERS} if there is one.
     *
     * @return a key store that holds certificates only.
     * @throws TransportException if the files cannot be read, or hold no certificates.
     */
    public KeyStore trusted() {
        final char[] password = password();
        try {
            final KeyStore trusted = KeyStore.getInstance(STORE_TYPE);
            trusted.load(null, null);
            final Certificate own = identity(password).getCertificate(ALIAS);
            if (own == null) {
                throw unusable(IDENTITY, "it holds no certificate named " + ALIAS, null);
            }
            trusted.setCertificateEntry(OWN, own);
            int count = 0;
            for (final Certificate peer : peers()) {
                trusted.setCertificateEntry("peer-" + count, peer);
                count++;
            }
            return trusted;
        } catch (final GeneralSecurityException | IOException e) {
            throw unusable(IDENTITY, "its certificate cannot be taken out", e);
        } finally {
            Arrays.fill(password, '\0');
        }
    }

    private Collection<? extends Certificate> peers() {
        if (!Files.exists(path.resolve(PEERS))) {
            return List.of();
        }
        OwnerOnly.require(path.resolve(PEERS));
        try (InputStream in = Files.newInputStream(path.resolve(PEERS))) {
            return CertificateFactory.getInstance("X.509").generateCertificates(in);
        } catch (final GeneralSecurityException | IOException e) {
            throw unusable(PEERS, "it must hold certificates as text, as " + CERTIFICATE + " does", e);
        }
    }

    private KeyStore identity(final char[] password) {
        OwnerOnly.require(path.resolve(IDENTITY));
        try (InputStream in = Files.newInputStream(path.resolve(IDENTITY))) {
            final KeyStore identity = KeyStore.getInstance(STORE_TYPE);
            identity.load(in, password);
            return identity;
        } catch (final GeneralSecurityException | IOException e) {
            throw unusable(IDENTITY, "it is damaged, or " + PASSWORD + " is another's", e);
        }
    }

    private char[] password() {
        final byte[] bytes = read(PASSWORD);
        try {
            return new String(bytes, StandardCharsets.US_ASCII).strip().toCharArray();
        } finally {
            Arrays.fill(bytes, (byte) 0);
        }
    }

    private byte[] read(final String name) {
        final Path file = path.resolve(name);
        OwnerOnly.require(file);
        try {
            return Files.readAllBytes(file);
        } catch (final IOException e) {
            throw unusable(name, "it cannot be read", e);
        }
    }

    private TransportException unusable(final String name, final String why, final @Nullable Exception cause) {
        final String message = path.resolve(name) + " cannot be used: " + why + "; " + RECREATE;
        return TransportException.badRequest(message, cause);
    }

    @Override
    public String toString() {
        return "keys in " + path;
    }

    /** Files and folders that nobody but their owner can read or change. Stateless. */
    static final class OwnerOnly {
        private static final Set<PosixFilePermission> FILE = PosixFilePermissions.fromString("rw-------");
        private static final Set<PosixFilePermission> FOLDER = PosixFilePermissions.fromString("rwx------");

        private static final Path THIS_PROCESS = Path.of("/proc/self");

        private OwnerOnly() {}

        /** What a new folder is made with, so that it is never open, not even for a moment. */
        static FileAttribute<Set<PosixFilePermission>> folder() {
            return PosixFilePermissions.asFileAttribute(FOLDER);
        }

        /** Writes a new file. */
        static void write(final Path file, final byte[] content) throws IOException {
            Files.createFile(file, PosixFilePermissions.asFileAttribute(FILE));
            Files.write(file, content);
        }

        /** Closes a file that another program wrote. */
        static void close(final Path file) throws IOException {
            Files.setPosixFilePermissions(file, FILE);
        }

        /** Refuses what is another user's, or what others could read or change. */
        static void require(final Path path) {
            final Set<PosixFilePermission> forOthers;
            try {
                if (!Files.getOwner(path).equals(Files.getOwner(THIS_PROCESS))) {
                    throw TransportException.badRequest(path + " is not used: it belongs to "
                            + Files.getOwner(path).getName()
                            + ", who could read or change it; select another directory with keys=DIR");
                }
                forOthers = EnumSet.copyOf(FOLDER);
                forOthers.addAll(Files.getPosixFilePermissions(path));
                forOthers.removeAll(FOLDER);
            } catch (final IOException | UnsupportedOperationException e) {
                throw TransportException.badRequest(
                        path + " is not used: whether others can read it cannot be found out (" + e + ")", e);
            }
            if (!forOthers.isEmpty()) {
                throw TransportException.badRequest(path
                        + " is not used: others than its owner can read or change it; if nobody has, close it by: chmod go= "
                        + path);
            }
        }
    }
}
