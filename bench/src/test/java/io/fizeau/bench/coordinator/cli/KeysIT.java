package io.fizeau.bench.coordinator.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.transports.keys.KeyDirectory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Keys are created on first use, and appear neither in the output nor in the run folder. */
@Tag("ci")
class KeysIT {
    @TempDir
    Path home;

    @Test
    void shouldCreateOwnerOnlyKeysOnFirstUseAndKeepThemSecret() throws Exception {
        Path keys = home.resolve("mine/keys");
        String spec = "tls-nio?keys=" + keys;
        String run = fizeau(
                0,
                "run",
                "--transports",
                spec,
                "--suites",
                "roundtrip",
                "--sizes",
                "64",
                "--rounds",
                "1",
                "--",
                "-w",
                "20ms",
                "-r",
                "20ms");
        assertThat(run).containsOnlyOnce("Created keys for TLS in " + keys);
        try (Stream<Path> files = Files.walk(keys)) {
            assertThat(files)
                    .hasSize(5)
                    .allSatisfy(file -> assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                            .endsWith("------"));
        }
        List<String> secrets = secretsOf(keys);
        assertThat(run).doesNotContain(secrets);
        try (Stream<Path> files = Files.walk(home.resolve("results"))) {
            // ISO 8859-1 maps bytes to characters, so both raw and encoded keys are found.
            assertThat(files.filter(Files::isRegularFile))
                    .hasSizeGreaterThanOrEqualTo(5)
                    .allSatisfy(file -> assertThat(Files.readString(file, StandardCharsets.ISO_8859_1))
                            .doesNotContain(secrets));
        }
    }

    @ParameterizedTest
    @CsvSource({"list, tls-nio", "doctor, created on first use", "run --dry-run --transports tls-nio, tls-nio"})
    void shouldNeitherCreateNorMissKeysInCommandsThatOpenNoConnection(String command, String expected)
            throws Exception {
        Function<List<String>, ProcessBuilder> withKeys = arguments -> {
            ProcessBuilder builder = new ProcessBuilder(arguments);
            builder.environment()
                    .put(
                            KeyDirectory.ENVIRONMENT_VARIABLE,
                            home.resolve("absent").toString());
            return builder;
        };
        try (FizeauProcess fizeau = FizeauProcess.start(home, withKeys, command.split(" "))) {
            // doctor exits with 1 on a busy host.
            assertThat(fizeau.exitStatus()).as(fizeau.err()).isLessThanOrEqualTo(command.equals("doctor") ? 1 : 0);

            assertThat(fizeau.out()).contains(expected).doesNotContain("absent");
            assertThat(home.resolve("absent")).doesNotExist();
        }
    }

    private String fizeau(int status, String... arguments) throws IOException, InterruptedException {
        try (FizeauProcess fizeau = FizeauProcess.start(home, arguments)) {
            assertThat(fizeau.exitStatus()).as(fizeau.out() + fizeau.err()).isEqualTo(status);
            return fizeau.out() + fizeau.err();
        }
    }

    private static List<String> secretsOf(Path keys) throws IOException, GeneralSecurityException {
        String password = Files.readString(keys.resolve("password"));
        KeyStore store = KeyStore.getInstance(keys.resolve("identity.p12").toFile(), password.toCharArray());
        byte[] privateKey = store.getKey("fizeau", password.toCharArray()).getEncoded();
        return List.of(
                password,
                new String(privateKey, StandardCharsets.ISO_8859_1),
                HexFormat.of().formatHex(privateKey),
                Base64.getEncoder().withoutPadding().encodeToString(privateKey));
    }
}
