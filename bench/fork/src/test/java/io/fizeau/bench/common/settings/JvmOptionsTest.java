package io.fizeau.bench.common.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JvmOptionsTest {
    @Test
    void shouldSplitAsAShellDoes() {
        assertThat(JvmOptions.parse(
                        List.of(" -Da='x -y'  \"-Db=\\\"q\\\" \\n\" -Dc=d\\ e", "--add-opens m/p=ALL-UNNAMED")))
                .containsExactly("-Da=x -y", "-Db=\"q\" \\n", "-Dc=d e", "--add-opens=m/p=ALL-UNNAMED");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-Xmx1g", "-Da=x -y", "-Da=it's", "-Da=\"\\", "-Da=\t"})
    void shouldParseWhatItQuotes(String option) {
        assertThat(JvmOptions.parse(List.of(JvmOptions.quote(option)))).containsExactly(option);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"-Xmx1g -Xmx2g", "-Da=1 -Da=2", "-XX:+UseNUMA -XX:-UseNUMA", "-XX:NewRatio=1 -XX:NewRatio=2"})
    void shouldRejectAnOptionThatAnotherWouldOverride(String text) {
        assertThatThrownBy(() -> JvmOptions.parse(List.of(text))).hasMessageContaining("conflict");
    }

    @Test
    void shouldAcceptOptionsThatTheJvmAccumulates() {
        assertThat(JvmOptions.parse(
                        List.of("-XX:CompileCommand=a -XX:CompileCommand=b -Xlog:gc -Xlog:safepoint -Da=1 -Dab=2")))
                .hasSize(6);
    }

    @Test
    void shouldRejectAnOpenQuoteAndAStrayWord() {
        assertThatThrownBy(() -> JvmOptions.parse(List.of("-Da='x"))).hasMessageContaining("not closed");
        assertThatThrownBy(() -> JvmOptions.parse(List.of("-Da=two words")))
                .hasMessageContaining("'words' is no JVM option");
    }
}
