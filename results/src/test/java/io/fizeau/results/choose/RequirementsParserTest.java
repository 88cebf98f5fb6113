package io.fizeau.results.choose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fizeau.results.run.ResultsException;
import io.fizeau.results.suite.Metrics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class RequirementsParserTest {
    private static final Path GUARANTEES =
            Path.of("..", "core", "src", "main", "java", "io", "fizeau", "core", "transport", "Guarantee.java");

    @Test
    void shouldParseOptionValues() {
        final Requirements requirements = RequirementsParser.parse(
                "100k", "256", "2ms", "1%", List.of("p99=5ms", "max=0.5s"), List.of("encrypted", "ordered", "ordered"));
        assertThat(requirements.ratePerSecond()).hasValue(100_000);
        assertThat(requirements.sizeBytes()).isEqualTo(256);
        assertThat(requirements.rttNs()).isEqualTo(2e6);
        assertThat(requirements.lossFraction()).isEqualTo(0.01);
        assertThat(requirements.limits())
                .containsExactly(new MetricLimit(Metrics.P99, 5e6), new MetricLimit(Metrics.MAX, 5e8));
        assertThat(requirements.guarantees()).containsExactly("encrypted", "ordered", "cross-host");
        assertThat(requirements.text())
                .isEqualTo(
                        "100k/s of 256 B, rtt 2.00 ms, loss 1.0 % each way, p99 <= 5.00 ms, max <= 500 ms, encrypted,"
                                + " ordered, cross-host");
    }

    @Test
    void shouldNotRequireCrossHostWithoutImpairment() {
        final Requirements requirements = RequirementsParser.parse("", "32", "", "0%", List.of("p50=10us"), List.of());
        assertThat(requirements.isImpaired()).isFalse();
        assertThat(requirements.guarantees()).isEmpty();
        assertThat(requirements.text()).isEqualTo("32 B, closed loop, p50 <= 10.0 us");
    }

    @Test
    void shouldParseBandwidthAndDataType() {
        final Requirements requirements = RequirementsParser.parse("10k", "1000", "", "", List.of(), List.of());
        assertThat(RequirementsParser.withBandwidth(requirements, "", "")).isEqualTo(requirements);
        final Requirements limited = RequirementsParser.withBandwidth(requirements, "0.1gbit", "text");
        assertThat(limited.bandwidthMbit()).isEqualTo(100);
        assertThat(limited.requiredMbit()).isEqualTo(80);
        assertThat(limited.text()).isEqualTo("10.0k/s of 1000 B, a link of 100 Mbit/s, data text, cross-host");
        assertThatThrownBy(() -> RequirementsParser.withBandwidth(requirements, "", "text"))
                .hasMessageContaining("--bandwidth 100mbit");
        assertThatThrownBy(() -> RequirementsParser.withBandwidth(requirements, "100", ""))
                .hasMessageContaining("--bandwidth 100 is");
        assertThatThrownBy(() -> RequirementsParser.withBandwidth(requirements, "1gbit", "music"))
                .hasMessageContaining("text, ticks");
    }

    @Test
    void shouldRejectInvalidValuesWithOneLineError() {
        assertRejected("no performance requirement: give --rate, --slo or both", "", "32", "", "");
        assertRejected("--size is missing: it takes the message size", "10k", "", "", "");
        assertRejected("--size 1k is not allowed", "10k", "1k", "", "");
        assertRejected("--rate fast is not allowed", "fast", "32", "", "");
        assertRejected("--rate 0 is not allowed", "0", "32", "", "");
        assertRejected("--rate 2000M is not allowed", "2000M", "32", "", "");
        assertRejected("--rate 1e5 is not allowed", "1e5", "32", "", "");
        assertRejected("--rtt 2 is not allowed: it takes a time with its unit", "10k", "32", "2", "");
        assertRejected("--rtt 21s is not allowed", "10k", "32", "21s", "");
        assertRejected("--loss 100% is not allowed", "10k", "32", "", "100%");
        assertRejected("--loss -1% is not allowed", "10k", "32", "", "-1%");
        assertRejected("--slo p98=1ms is not allowed", "10k", "32", "", "", "p98=1ms");
        assertRejected("--slo p99 is not allowed", "10k", "32", "", "", "p99");
        assertRejected("--slo p99=0ms is not allowed", "10k", "32", "", "", "p99=0ms");
        assertRejected("--slo names p99 twice", "10k", "32", "", "", "p99=1ms", "p99=2ms");
        assertThatThrownBy(() -> RequirementsParser.parse("1k", "32", "", "", List.of(), List.of("fast")))
                .isInstanceOf(ResultsException.class)
                .hasMessageStartingWith("--needs fast is not a known guarantee; use one of: reliable,")
                .hasMessageEndingWith("allocates");
    }

    /** The names are defined in core, which this module must not depend on. */
    @Test
    void shouldMatchGuaranteeLabelsOfCore() throws IOException {
        assumeTrue(Files.exists(GUARANTEES), "the sources of core are not here");
        final List<String> labels = Pattern.compile("^    [A-Z_]+\\(\"([a-z-]+)\"\\)[,;]", Pattern.MULTILINE)
                .matcher(Files.readString(GUARANTEES))
                .results()
                .map(match -> match.group(1))
                .toList();
        assertThat(RequirementsParser.GUARANTEES).containsExactlyElementsOf(labels);
    }

    private static void assertRejected(
            final String messagePrefix,
            final String rate,
            final String size,
            final String rtt,
            final String loss,
            final String... slo) {
        assertThatThrownBy(() -> RequirementsParser.parse(rate, size, rtt, loss, List.of(slo), List.of()))
                .isInstanceOf(ResultsException.class)
                .hasMessageStartingWith(messagePrefix);
    }
}
