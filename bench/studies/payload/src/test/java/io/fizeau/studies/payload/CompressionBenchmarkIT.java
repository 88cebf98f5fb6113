package io.fizeau.studies.payload;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.suite.ImpairedJmhRuns;
import io.fizeau.results.suite.Metrics;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class CompressionBenchmarkIT extends ImpairedJmhRuns {

    @Tag("alone")
    @Test
    void shouldFindCompressionBreakEvenBandwidth() throws Exception {
        run(
                "CompressionBenchmark.oneWay",
                500,
                "transport=tcp-nio+zstd?level=19",
                "data=text",
                "impair=rate=100mbit",
                "congestion=cubic");

        assertThat(rows.get("compression:ratio")).isBetween(2.0, 3.5);
        assertThat(rows).doesNotContainKey(Metrics.PROCESS_CPU.id());
        final double computed = rows.get("compression:predictedBreakEven");
        assertThat(rows.get("compression:latencyBreakEven")).isLessThan(computed);
        assertThat(rows.get("compression:breakEven")).isBetween(computed / 3, computed * 3);
    }

    @Test
    void shouldNeverBreakEvenWithIncompressibleData() throws Exception {
        run("CompressionBenchmark.oneWay", 200, "transport=tcp-nio+lz4", "data=1", "impair=rate=100mbit");

        assertThat(rows.get("compression:breakEven")).isZero();
    }
}
