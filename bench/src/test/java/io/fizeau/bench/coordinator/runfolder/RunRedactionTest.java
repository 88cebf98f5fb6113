package io.fizeau.bench.coordinator.runfolder;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.common.settings.UserIdentity;
import io.fizeau.bench.coordinator.experiment.ServerLocation;
import io.fizeau.core.registry.SpecPart;
import io.fizeau.core.registry.TransportSpec;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RunRedactionTest {
    private static final UserIdentity NO_USER = new UserIdentity("", "");

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1:4000", "aeron:udp?endpoint=127.0.0.1:4000#1"})
    void shouldRedactRemoteHostNameWhenAddressedByIp(final String server) {
        final Redaction redaction = RunRedaction.of(
                List.of("here.example.net"),
                new ServerLocation(server),
                "{\"schema\": \"fizeau.remote/1\", \"host\": {\"hostName\": \"atlas.example.org\"}}",
                NO_USER);
        assertThat(redaction.redactText("atlas, atlas.example.org at 127.0.0.1, and here, here.example.net"))
                .isEqualTo("<host>, <host> at <host>, and <host>, <host>");
    }

    @ParameterizedTest
    @ValueSource(strings = {"process", "/tmp/socket"})
    void shouldRedactOnlyLocalHostWithoutRemoteServer(final String server) {
        final Redaction redaction =
                RunRedaction.of(List.of("here", "unavailable: why"), new ServerLocation(server), "", NO_USER);
        assertThat(redaction.redactText("here, 10.1, unavailable")).isEqualTo("<host>, 10.1, unavailable");
    }

    @Test
    void shouldRedactTheAddressesAliasesAndAccountOfEveryHost() {
        final String manifest = """
                {"name": "bob@lab", "address": "2001:db8:0:0:0:0:0:1%eth0", "aliases": "data.example.org 192.0.2.9",
                 "userName": "bob", "userHome": "/srv/b"}
                """;
        final Redaction redaction =
                RunRedaction.of(List.of(), new ServerLocation("process", List.of(manifest)), "", NO_USER);
        assertThat(redaction.redactText("bob@lab [2001:db8:0:0:0:0:0:1]:80 data.example.org 192.0.2.9 /srv/b/jdk"))
                .isEqualTo("<user>@<host> [<host>]:80 <host> <host> ~/jdk");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            DB_PASSWORD=hunter2 ./serve --port={port}   | DB_PASSWORD=<value1> ./serve --port={port}
            sh -c 'TOKEN="a b"; serve --password x'     | sh -c 'TOKEN=<value1>; serve --password <value1>'
            serve --run 'kv --requirepass abc' --key=k  | serve --run 'kv --requirepass <value1>' --key=k
            serve --password "$PW" --no-auth --fast     | serve --password "$PW" --no-auth --fast
            """)
    void shouldRemoveTheNamedSecretsOfACommand(final String command, final String stored) {
        final TransportSpec spec = TransportSpec.parse("http1?command=" + SpecPart.encode(command));
        final Redaction redaction = Redaction.ofSecrets(RunRedaction.serverPhrases(List.of(spec), false), List.of());

        assertThat(redaction.redactText(command)).isEqualTo(stored);
        assertThat(redaction.redactText(spec.text())).isEqualTo("http1?command=" + SpecPart.encode(stored));
    }

    @Test
    void shouldRedactTheFileNamesOfACommandLine() {
        assertThat(RunRedaction.withoutFileNames(List.of("run", "--replay", "a.csv", "--payload=b,c", "--speed", "2")))
                .containsExactly("run", "--replay", "<file>", "--payload=<file>", "--speed", "2");
    }
}
