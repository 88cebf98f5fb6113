package io.fizeau.transports.keys;

import io.fizeau.core.error.TransportException;
import io.fizeau.transports.file.OwnedFiles;
import io.fizeau.transports.link.namespace.SystemCommand;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.cert.Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;

/**
 * Generates a key directory: an EC key with a self-signed certificate, created by the running JDK's {@code keytool}.
 * The directory appears atomically. Stateless.
 */
public final class KeyDirectoryGenerator {
    private static final int PASSWORD_BYTES = 24;
    private static final Base64.Encoder PEM_ENCODER = Base64.getMimeEncoder(64, new byte[] {'\n'});

    /**
     * Subject alternative names for other programs that use the certificate. Fizeau verifies the certificate itself,
     * not the host name.
     */
    private static final String LOOPBACK_NAMES = "san=dns:localhost,ip:127.0.0.1,ip:::1";

    private KeyDirectoryGenerator() {}

    /**
     * Creates keys unless the directory already has content. Takes about a second. If several processes race, one of
     * them creates the keys and all use them.
     *
     * @param directory the directory. Missing parents are created, also owner-only.
     * @return whether this call created the keys.
     * @throws TransportException if keytool is missing or fails, or the directory cannot be written.
     */
    public static boolean generateIfAbsent(final Path directory) {
        return generateIfAbsent(directory, CertificateValidity.DEFAULT);
    }

    static boolean generateIfAbsent(final Path directory, final CertificateValidity validity) {
        final Path target = directory.toAbsolutePath().normalize();
        final Path parent = target.getParent();
        if (parent == null || !isAbsent(target)) {
            return false;
        }
        try {
            if (!Files.isDirectory(parent)) {
                Files.createDirectories(parent, OwnerOnlyFiles.directoryAttribute());
            }
            final Path tempDirectory = Files.createTempDirectory(parent, ".keys-", OwnerOnlyFiles.directoryAttribute());
            try {
                generateFiles(tempDirectory, validity);
                // rename(2) replaces an empty directory, and fails if another process has published its keys.
                Files.move(tempDirectory, target, StandardCopyOption.ATOMIC_MOVE);
                return true;
            } finally {
                OwnedFiles.delete(tempDirectory, "*");
            }
        } catch (final IOException | UnsupportedOperationException | GeneralSecurityException e) {
            if (isAbsent(target)) {
                throw TransportException.badRequest("cannot create keys in " + target + ": " + e, e);
            }
            return false;
        }
    }

    /** Returns whether the path does not exist, or is an empty directory. */
    static boolean isAbsent(final Path directory) {
        try (Stream<Path> files = Files.list(directory)) {
            return files.findAny().isEmpty();
        } catch (final IOException e) {
            return !Files.exists(directory, LinkOption.NOFOLLOW_LINKS);
        }
    }

    private static void generateFiles(final Path directory, final CertificateValidity validity)
            throws IOException, GeneralSecurityException {
        final byte[] secret = new byte[PASSWORD_BYTES];
        new SecureRandom().nextBytes(secret);
        final String password = Base64.getUrlEncoder().encodeToString(secret);
        final Path passwordFile = directory.resolve(KeyFiles.PASSWORD_FILE);
        OwnerOnlyFiles.write(passwordFile, password.getBytes(StandardCharsets.US_ASCII));
        final Path identityFile = directory.resolve(KeyFiles.IDENTITY_FILE);
        // Pass the password in a file, because any user can read process arguments.
        final List<String> command = new ArrayList<>(List.of(keytool(), "-genkeypair"));
        final String sign = validity.startsInDays() < 0 ? "" : "+";
        command.addAll(List.of(("-keyalg EC -groupname secp256r1 -sigalg SHA256withECDSA -dname CN=fizeau -alias "
                        + KeyFiles.ALIAS + " -storetype " + KeyFiles.STORE_TYPE + " -startdate " + sign
                        + validity.startsInDays() + "d -validity " + validity.validDays())
                .split(" ", -1)));
        command.addAll(List.of("-ext", LOOPBACK_NAMES, "-keystore", identityFile.toString()));
        command.addAll(List.of("-storepass:file", passwordFile.toString()));
        SystemCommand.runChecked(command);
        OwnerOnlyFiles.restrictToOwner(identityFile);
        OwnerOnlyFiles.write(
                directory.resolve(KeyFiles.CERTIFICATE_FILE), certificatePem(identityFile, password.toCharArray()));
        // Prevents committing keys that are created in a working tree.
        OwnerOnlyFiles.write(directory.resolve(".gitignore"), "*\n".getBytes(StandardCharsets.US_ASCII));
    }

    private static byte[] certificatePem(final Path identityFile, final char[] password)
            throws IOException, GeneralSecurityException {
        final KeyStore store = KeyStore.getInstance(KeyFiles.STORE_TYPE);
        try (InputStream in = Files.newInputStream(identityFile)) {
            store.load(in, password);
        }
        final Certificate certificate = store.getCertificate(KeyFiles.ALIAS);
        final String text = "-----BEGIN CERTIFICATE-----\n" + PEM_ENCODER.encodeToString(certificate.getEncoded())
                + "\n-----END CERTIFICATE-----\n";
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    /** Returns the keytool of the running JDK, so that the key store format is compatible. */
    private static String keytool() {
        return ProcessHandle.current()
                .info()
                .command()
                .map(java -> Path.of(java).resolveSibling("keytool"))
                .filter(Files::isExecutable)
                .map(Path::toString)
                .orElse("keytool");
    }
}
