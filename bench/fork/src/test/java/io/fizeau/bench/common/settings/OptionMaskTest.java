package io.fizeau.bench.common.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.core.registry.SpecPart;
import io.fizeau.transports.link.EnvironmentOptions;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OptionMaskTest {
    private static final EnvironmentOptions NO_ENVIRONMENT = new EnvironmentOptions(List.of());

    private static OptionMask mask(String... userOptions) {
        return new OptionMask(List.of(userOptions), NO_ENVIRONMENT, false);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-Dhttps.proxyPassword=x",
                "-Djavax.net.ssl.keyStorePassword=123456",
                "-DDB_PASSWD=x",
                "-Ddb.pass=x",
                "-Daws.secretAccessKey=x",
                "-Daws.sessionToken=x",
                "-Dapikey=x",
                "-Ddd.api-key.prod=x",
                "-DstripeAPIKey=x",
                "-Dgithubtoken=x",
                "-Ddb.url=jdbc:postgresql://db/test?user=a&password=x",
                "-Dspring.application.json={\"db\":{\"password\":\"x\"}}",
                "-Ddb.url=jdbc:oracle:thin:scott/x@db:1521/test",
                "-Dstorepass=x",
                "-Dbroker=amqp://alice:x@broker",
                "-Dotel.exporter.otlp.headers=Authorization=Bearer x",
                "-javaagent:/opt/apm.jar=mode=fast,license_key=x",
                "-XX:OnError=curl -H 'Authorization: Bearer x' localhost"
            })
    void shouldMaskASecret(String option) {
        assertThat(mask().maskOption(option)).isEqualTo(option.substring(0, option.indexOf('=')) + "=<value>");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-Daeron.mtu.length=8k",
                "-Djavax.net.ssl.keyStore=/etc/keys.p12",
                "-Djdk.tls.ephemeralDHKeySize=2048",
                "-Dtoken.bucket.rate=5",
                "-Dio.netty.noKeySetOptimization=true",
                "-Duse.password=false",
                "-Dmonkey=1",
                "-Ddb.url=jdbc:oracle:thin:@//db:1521/test",
                "-Dbypass=1",
                "-Dfizeau.secrets=/tmp/secrets",
                "-javaagent:/opt/apm.jar=mode=fast",
                "-XX:MaxHeapSize=1g"
            })
    void shouldKeepAnOrdinaryOption(String option) {
        assertThat(mask(option).maskOutput("with " + option + ", done")).isEqualTo("with " + option + ", done");
    }

    @Test
    void shouldRemoveCopiesOfEveryMaskedValueFromOutput() {
        EnvironmentOptions environment = new EnvironmentOptions(List.of("-Dlicence=madeUp1"));
        List<String> options = List.of("-Ddb.url=madeUp2");
        String output = "cannot use madeUp1 for madeUp2";

        assertThat(new OptionMask(options, environment, false).maskOutput(output))
                .isEqualTo("cannot use <value> for madeUp2");
        assertThat(new OptionMask(options, environment, true).maskOutput(output))
                .isEqualTo("cannot use <value> for <value>");
    }

    @Test
    void shouldKeepTheOptionsOfASpecAfterACommandWithASecret() {
        String spec = "http?command=%s&url=/items&headers=X-Key";

        assertThat(mask().maskText(spec.formatted(SpecPart.encode("java -Ddb.password=madeUp Server"))))
                .isEqualTo(spec.formatted(SpecPart.encode("java -Ddb.password=<value> Server")));
    }

    @Test
    void shouldKeepDifferentValuesDifferentAndEqualOnesEqual() {
        OptionMask mask = mask("-Dtoken=ab", "-Dtoken=abc");

        assertThat(mask.maskText("-Dtoken=abc, -Dtoken=ab. -Dtoken=abcd -Dtoken=abc"))
                .isEqualTo("-Dtoken=<value2>, -Dtoken=<value>. -Dtoken=<value3> -Dtoken=<value2>");
    }

    @Test
    void shouldMaskAnyValueInEverySpelling() {
        List<String> parts = List.of("Q", "Q", " ", " -X", "'", "\"", "\\", "=", ",", "$1", "%3d", "&", "#", "<", "é");
        Random random = new Random(1);
        for (int i = 0; i < 2_000; i++) {
            String value = random.ints(random.nextInt(6), 0, parts.size())
                    .mapToObj(parts::get)
                    .collect(Collectors.joining("", "Q", "Q"));
            String option = "-Dpassword=" + value;
            for (String text : List.of(
                    "-Xss1m " + option + " -ea",
                    "# VM options: -Xss1m " + option + " -ea",
                    "--jvm-args=" + JvmOptions.quote(option) + " -ea",
                    "-Dpassword=" + JvmOptions.quote(value) + " -ea",
                    "http?command=" + SpecPart.encode("java " + JvmOptions.quote(option) + " -ea") + "&a=b")) {
                OptionMask mask = mask(option);
                String masked = mask.maskText(text);

                assertThat(masked).as(text).doesNotContain("Q").contains("-ea");
                assertThat(mask.maskText(masked)).as(text).isEqualTo(masked);
            }
        }
    }

    @Test
    void shouldMaskAnUnknownValueWithSpacesInAList() {
        assertThat(mask().maskList("-Xss1m -Dpassword=a b -Dsize=1")).isEqualTo("-Xss1m -Dpassword=<value> -Dsize=1");
    }

    @Test
    void shouldMaskEveryValueInTheEchoOfAnyHost() {
        assertThat(mask().maskOutput("[process] NOTE: Picked up JDK_JAVA_OPTIONS: -Xmx1g -Da=\"b c\" -agentlib:x=y\n"))
                .isEqualTo("[process] NOTE: Picked up JDK_JAVA_OPTIONS: -Xmx1g -Da=<value> -agentlib:x=<value>\n");
    }

    @Test
    void shouldMaskTheEnvironmentButNotWhatTheUserGave() {
        OptionMask mask =
                new OptionMask(List.of("-Da=12", "-Db=2"), EnvironmentOptions.parse(List.of("-Da=1\n-Db=2")), false);

        assertThat(mask.maskText("-Da=1 -Da=12 -Db=2")).isEqualTo("-Da=<value> -Da=12 -Db=2");
    }

    @Test
    void shouldMaskAllButTheHarnessOnRequest() {
        assertThat(new OptionMask(List.of(), NO_ENVIRONMENT, true).maskList("-Da=1 -Dfizeau.round=2 -Xrunx:y -Xmx1g"))
                .isEqualTo("-Da=<value> -Dfizeau.round=2 -Xrunx:<value> -Xmx1g");
    }

    @Test
    void shouldMaskTheSecretsOfAQuery() {
        assertThat(SecretOptions.maskQuery("/a?key=7&api_key=x&n=1&key=0123456789abcdef&access_token=y", "*"))
                .isEqualTo("/a?key=7&api_key=*&n=1&key=*&access_token=*");
    }

    @Test
    void shouldMaskCopiesOnlyInOutputAndOnlyOfLongSecrets() {
        OptionMask mask = mask("-Dpassword=madeUp7", "-Dkey=1");

        assertThat(mask.maskOutput("1 login with madeUp7 failed")).isEqualTo("1 login with <value> failed");
        assertThat(mask.maskText("madeUp7")).isEqualTo("madeUp7");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-Dtoken=madeUp1 -Dtoken=madeUp2", "-Dtoken='madeUp", "-ea Dtoken=madeUp"})
    void shouldNotQuoteASecretInAnError(String options) {
        assertThatThrownBy(() -> JvmOptions.parse(List.of(options)))
                .hasMessageContaining("Dtoken=")
                .hasMessageNotContaining("madeUp");
    }
}
