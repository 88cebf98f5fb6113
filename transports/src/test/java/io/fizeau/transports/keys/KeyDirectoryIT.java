package io.fizeau.transports.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.Settings;
import io.fizeau.transports.host.HostAssumptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyStore;
import java.security.PublicKey;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
@Tag("ci")
class KeyDirectoryIT {
    @TempDir
    private Path tempDirectory;

    @Test
    void shouldCreateOwnerOnlyFiles() throws IOException {
        final Path directory = tempDirectory.resolve("deep/keys");
        final KeyDirectory keys = KeyDirectory.openOrCreate(settings(directory));
        assertThat(permissions(directory)).isEqualTo("rwx------");
        assertThat(permissions(directory.getParent())).isEqualTo("rwx------");
        try (Stream<Path> files = Files.list(directory)) {
            assertThat(files)
                    .hasSize(4)
                    .allSatisfy(file -> assertThat(permissions(file)).isEqualTo("rw-------"));
        }
        assertThat(keys.keyManagers()).isNotEmpty();
    }

    @Test
    void shouldGenerateDistinctSecrets() throws Exception {
        assertThat(Files.readString(TestKeys.directory().resolve(KeyFiles.PASSWORD_FILE)))
                .isNotEqualTo(Files.readString(TestKeys.foreign().resolve(KeyFiles.PASSWORD_FILE)));
        assertThat(publicKey(TestKeys.directory())).isNotEqualTo(publicKey(TestKeys.foreign()));
    }

    private static PublicKey publicKey(final Path directory) throws Exception {
        final KeyStore trustStore = KeyDirectory.open(directory).trustStore();
        return trustStore.getCertificate(trustStore.aliases().nextElement()).getPublicKey();
    }

    @Test
    void shouldPublishOneSetOfKeysWhenCreatorsRace() throws Exception {
        final Path directory = Files.createDirectory(tempDirectory.resolve("keys"));
        final ExecutorService threads = Executors.newFixedThreadPool(3);
        try {
            final Callable<Boolean> create = () -> KeyDirectoryGenerator.generateIfAbsent(directory);
            assertThat(threads.invokeAll(List.of(create, create, create)))
                    .map(Future::get)
                    .containsExactlyInAnyOrder(true, false, false);
        } finally {
            threads.shutdown();
        }
        KeyDirectory.open(directory).requireNotExpired();
        try (Stream<Path> files = Files.list(tempDirectory)) {
            assertThat(files).containsExactly(directory);
        }
    }

    @Test
    void shouldReportAnExpiredCertificate() {
        assertThatThrownBy(KeyDirectory.open(TestKeys.expired())::requireNotExpired)
                .hasMessageContainingAll("expired on", "delete the directory");
    }

    @Test
    void shouldNotOverwriteExistingKeys() throws IOException {
        final Path directory = copyOf(TestKeys.directory());
        final byte[] before = Files.readAllBytes(directory.resolve(KeyFiles.IDENTITY_FILE));
        assertThat(KeyDirectoryGenerator.generateIfAbsent(directory)).isFalse();
        assertThat(Files.readAllBytes(directory.resolve(KeyFiles.IDENTITY_FILE)))
                .isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(strings = {"identity.p12", "password", "."})
    void shouldRejectFilesAccessibleToOthers(final String name) throws IOException {
        final Path directory = copyOf(TestKeys.directory());
        final Path open = directory.resolve(name).normalize();
        for (final String permissions : List.of("rwx---r--", "rwxr-----", "rwx----w-", "rwx--x---")) {
            Files.setPosixFilePermissions(open, PosixFilePermissions.fromString(permissions));
            assertThatThrownBy(() -> KeyDirectory.open(directory))
                    .isInstanceOf(TransportException.class)
                    .hasMessageContaining(open.toString())
                    .hasMessageContaining("chmod go= ");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"identity.p12", "password", "."})
    void shouldRejectFilesOwnedByAnotherUser(final String name) throws IOException {
        final Path directory = copyOf(TestKeys.directory());
        final Path foreignPath = directory.resolve(name).normalize();
        HostAssumptions.assumeRoot();
        Files.setAttribute(foreignPath, "unix:uid", 65534);
        assertThatThrownBy(() -> KeyDirectory.open(directory))
                .isInstanceOf(TransportException.class)
                .hasMessageContaining(foreignPath + " is not used: it belongs to ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"identity.p12", "password"})
    void shouldReportMissingFile(final String name) throws IOException {
        final Path directory = copyOf(TestKeys.directory());
        Files.delete(directory.resolve(name));
        assertThatThrownBy(() -> KeyDirectory.open(directory))
                .isInstanceOf(TransportException.class)
                .hasMessageContaining(name)
                .hasMessageContaining("delete the directory");
    }

    @Test
    void shouldBeAvailableWithoutCreatingKeys() {
        assertThat(KeyDirectory.availability(settings(tempDirectory.resolve("new/keys")))
                        .isAvailable())
                .isTrue();
        assertThat(tempDirectory).isEmptyDirectory();
    }

    private static Settings settings(final Path directory) {
        return Settings.of("x", List.of(KeyDirectory.KEYS), Map.of("keys", directory.toString()));
    }

    @Test
    void shouldNotLeakPasswordWhenFilesAreCorrupt() throws IOException {
        final Path directory = copyOf(TestKeys.directory());
        final String password = Files.readString(directory.resolve(KeyFiles.PASSWORD_FILE));
        Files.write(directory.resolve(KeyFiles.IDENTITY_FILE), new byte[] {1, 2, 3});
        final KeyDirectory keys = KeyDirectory.open(directory);
        assertThatThrownBy(keys::keyManagers)
                .isInstanceOf(TransportException.class)
                .hasMessageContaining("identity.p12 cannot be used")
                .message()
                .doesNotContain(password);
        assertThat(keys.toString()).doesNotContain(password);
    }

    @Test
    void shouldTrustCertificatesInPeersFile() throws Exception {
        final Path directory = copyOf(TestKeys.directory());
        Files.copy(TestKeys.foreign().resolve(KeyFiles.CERTIFICATE_FILE), directory.resolve(KeyFiles.PEERS_FILE));
        assertThat(KeyDirectory.open(directory).trustStore().size()).isEqualTo(2);
        Files.writeString(directory.resolve(KeyFiles.PEERS_FILE), "no certificate");
        assertThatThrownBy(() -> KeyDirectory.open(directory).trustStore())
                .hasMessageContaining("peers.pem cannot be used");
    }

    private Path copyOf(final Path keys) throws IOException {
        final Path copy = Files.createTempDirectory(tempDirectory, "copy");
        try (Stream<Path> files = Files.list(keys)) {
            for (final Path file : files.toList()) {
                Files.copy(file, copy.resolve(file.getFileName()), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
        return copy;
    }

    private static String permissions(final Path path) {
        try {
            return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
        } catch (final IOException e) {
            throw new AssertionError(e);
        }
    }
}
