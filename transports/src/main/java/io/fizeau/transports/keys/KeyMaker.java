package io.fizeau.transports.keys;

import io.fizeau.core.error.TransportException;
import io.fizeau.transports.file.OwnedFiles;
import io.fizeau.transports.keys.KeyFolder.OwnerOnly;
import io.fizeau.transports.link.namespace.Command;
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
 * Makes a folder of keys: an EC key with a certificate that it signed itself, by the {@code keytool} beside the running Java, and
 * a random pre-shared key. The folder appears complete or not at all. Stateless.
 */
public final class KeyMaker {
    private static final int PASSWORD_BYTES = 24;
    private static final Base64.Encoder PEM = Base64.getMimeEncoder(64, new byte[] {'\n'});

    /** For other programs. Fizeau verifies the certificate itself, not the host name. */
    private static final String LOOPBACK_NAMES = "san=dns:localhost,ip:127.0.0.1,ip:::1";

    private KeyMaker() {}

    /**
     * Creates keys unless the directory already has content. Takes about a second. If several processes race, all end up
     * with the keys of one of them.
     *
     * @param folder the directory. Missing parents are created, also owner-only.
     * @return whether this call created the keys.
     * @throws TransportException if keytool is missing or fails, or the directory cannot be written.
     */
    public static boolean makeIfAbsent(final Path folder) {
        return makeIfAbsent(folder, KeyRequest.DEFAULT);
    }

    static boolean makeIfAbsent(final Path folder, final KeyRequest request) {
        final Path place = folder.toAbsolutePath().normalize();
        final Path parent = place.getParent();
        if (parent == null || !isAbsent(place)) {
            return false;
        }
        try {
            if (!Files.isDirectory(parent)) {
                Files.createDirectories(parent, OwnerOnly.folder());
            }
            final Path unfinished = Files.createTempDirectory(parent, ".keys-", OwnerOnly.folder());
            try {
                fill(unfinished, request);
                // rename(2) replaces an empty directory, and fails if another process has published its keys.
                Files.move(unfinished, place, StandardCopyOption.ATOMIC_MOVE);
                return true;
            } finally {
                OwnedFiles.delete(unfinished, "*");
            }
        } catch (final IOException | UnsupportedOperationException | GeneralSecurityException e) {
            if (isAbsent(place)) {
                throw TransportException.badRequest("cannot create keys in " + place + ": " + e, e);
            }
            return false;
        }
    }

    /** Returns whether the path does not exist, or is an empty directory. */
    static boolean isAbsent(final Path folder) {
        try (Stream<Path> files = Files.list(folder)) {
            return files.findAny().isEmpty();
        } catch (final IOException e) {
            return !Files.exists(folder, LinkOption.NOFOLLOW_LINKS);
        }
    }

    private static void fill(final Path folder, final KeyRequest request) throws IOException, GeneralSecurityException {
        final SecureRandom random = new SecureRandom();
        final byte[] secret = new byte[PASSWORD_BYTES];
        random.nextBytes(secret);
        final String password = Base64.getUrlEncoder().encodeToString(secret);
        final Path passwordFile = folder.resolve(KeyFolder.PASSWORD);
        OwnerOnly.write(passwordFile, password.getBytes(StandardCharsets.US_ASCII));
        final Path identity = folder.resolve(KeyFolder.IDENTITY);
        // The password by its file: the arguments of a process are everybody's to read.
        final List<String> command = new ArrayList<>(List.of(keytool(), "-genkeypair"));
        final String sign = request.startsInDays() < 0 ? "" : "+";
        command.addAll(List.of(("-keyalg EC -groupname secp256r1 -sigalg SHA256withECDSA -dname CN=fizeau -alias "
                        + KeyFolder.ALIAS + " -storetype " + KeyFolder.STORE_TYPE + " -startdate " + sign
                        + request.startsInDays() + "d -validity " + request.validDays())
                .split(" ", -1)));
        command.addAll(List.of("-ext", LOOPBACK_NAMES, "-keystore", identity.toString()));
        command.addAll(List.of("-storepass:file", passwordFile.toString()));
        Command.must(command);
        OwnerOnly.close(identity);
        OwnerOnly.write(folder.resolve(KeyFolder.CERTIFICATE), certificateText(identity, password.toCharArray()));
        final byte[] shared = new byte[KeyFolder.PRE_SHARED_BYTES];
        random.nextBytes(shared);
        OwnerOnly.write(folder.resolve(KeyFolder.PRE_SHARED), shared);
        // Made in a working tree, they stay out of what is committed.
        OwnerOnly.write(folder.resolve(".gitignore"), "*\n".getBytes(StandardCharsets.US_ASCII));
    }

    private static byte[] certificateText(final Path identity, final char[] password)
            throws IOException, GeneralSecurityException {
        final KeyStore store = KeyStore.getInstance(KeyFolder.STORE_TYPE);
        try (InputStream in = Files.newInputStream(identity)) {
            store.load(in, password);
        }
        final Certificate certificate = store.getCertificate(KeyFolder.ALIAS);
        final String text = "-----BEGIN CERTIFICATE-----\n" + PEM.encodeToString(certificate.getEncoded())
                + "\n-----END CERTIFICATE-----\n";
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    /** Of the very Java that runs, so that what one wrote the other can read. */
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
