package io.fizeau.studies.payload;

import com.google.auto.service.AutoService;
import io.fizeau.bench.suite.LinkUse;
import io.fizeau.bench.suite.Suite;
import io.fizeau.bench.suite.SuiteProvider;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.transport.WireProtocol;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.Metrics;
import io.fizeau.results.suite.SuiteChart;
import io.fizeau.results.suite.SuiteColumn;
import io.fizeau.results.suite.SuiteDescriptor;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The suites {@code codecs} and {@code compression}. */
@AutoService(SuiteProvider.class)
public final class PayloadSuites implements SuiteProvider {

    /** The mean time to encode a message. */
    static final Metric ENCODE_TIME = Metric.lowerIsBetter("codec:encode", "encode time", "ns");

    /** The mean time to decode a message. */
    static final Metric DECODE_TIME = Metric.lowerIsBetter("codec:decode", "decode time", "ns");

    /** The mean time to encode, send, echo and decode a message. */
    static final Metric CODEC_ROUND_TRIP = Metric.lowerIsBetter("codec:roundTrip", "total time", "ns");

    /** The bandwidth below which compression increases goodput; 0 if it never does. */
    static final Metric BREAK_EVEN = Metric.higherIsBetter("compression:breakEven", "break-even bandwidth", "Mbit/s")
            .withFloor(1)
            .withZeroText("never");

    /** The {@link #BREAK_EVEN} that the speed of the compressor predicts. */
    private static final Metric PREDICTED_BREAK_EVEN = Metric.descriptive("compression:predictedBreakEven", "Mbit/s");

    /** Payload bytes per byte on the link. */
    static final Metric COMPRESSION_RATIO = Metric.higherIsBetter("compression:ratio", "compression ratio", "B/B");

    /** The mean time to compress a message. */
    static final Metric COMPRESS_TIME = Metric.lowerIsBetter("compression:in", "compression time", "ns");

    /** The mean time to decompress a message. */
    static final Metric DECOMPRESS_TIME = Metric.lowerIsBetter("compression:out", "decompression time", "ns");

    private static final SuiteDescriptor CODECS = SuiteDescriptor.builder("codecs", "CodecBenchmark", "Codecs")
            .compares("codec")
            .primary(CODEC_ROUND_TRIP, ENCODE_TIME, DECODE_TIME)
            .table(
                    "Codecs: mean times for an order with seven fills; transport: the round trip of the encoded bytes;"
                            + " total: all steps together; encode and decode: in a plain loop.",
                    SuiteColumn.of("transport", Metrics.duration("codec:transport")),
                    SuiteColumn.of("size", Metric.descriptive("codec:bytes", "B"))
                            .inAbridgedTable(),
                    SuiteColumn.ALLOCATION)
            .build();

    private static final SuiteDescriptor COMPRESSION = SuiteDescriptor.builder(
                    "compression", "CompressionBenchmark", "Compression")
            .scenario("data")
            .primary(BREAK_EVEN, COMPRESSION_RATIO, COMPRESS_TIME, DECOMPRESS_TIME)
            .table(
                    "Compression: break-even: the bandwidth below which it increases goodput, up to 10 Gbit/s; model (stream): the"
                            + " break-even derived from the slower of compression and decompression; model (latency): the same for one message in flight; data=4: compression"
                            + " ratio 4.",
                    SuiteColumn.of("break-even", BREAK_EVEN),
                    SuiteColumn.of("size ratio", COMPRESSION_RATIO),
                    SuiteColumn.of("compress", COMPRESS_TIME),
                    SuiteColumn.of("decompress", DECOMPRESS_TIME),
                    SuiteColumn.of("model (stream)", PREDICTED_BREAK_EVEN),
                    SuiteColumn.of("model (latency)", Metric.descriptive("compression:latencyBreakEven", "Mbit/s")))
            .chart(SuiteChart.points("compression", BREAK_EVEN.label(), BREAK_EVEN, "data")
                    .withModel(PREDICTED_BREAK_EVEN)
                    .withDescription("Compression increases goodput on slower links. The model follows from the slower"
                            + " of compression and decompression."))
            .build();

    @Override
    public Map<String, String> summaries() {
        return Map.of(
                "codecs", "time to encode and decode a message with SBE, Protobuf, JSON and others",
                "compression", "bandwidth below which compression increases goodput");
    }

    @Override
    public List<Suite> suites() {
        return List.of(new CodecSuite(), new CompressionSuite());
    }

    private static final class CodecSuite extends Suite {

        CodecSuite() {
            super(CODECS);
        }

        @Override
        public Optional<String> unmetRequirementUnderLoss(final ConfiguredTransport transport) {
            return requireReliable(transport);
        }
    }

    private static final class CompressionSuite extends Suite {

        CompressionSuite() {
            super(COMPRESSION);
        }

        @Override
        public LinkUse linkUse() {
            return LinkUse.REPLACED;
        }

        @Override
        public List<String> layers() {
            return List.of("lz4", "zstd");
        }

        @Override
        public boolean needsOrder() {
            return true;
        }

        /** The search for the break-even leaves a connection idle for seconds, and then saturates a fast link. */
        @Override
        public Optional<String> unmetRequirement(final ConfiguredTransport transport) {
            return transport.transport().wireProtocol() == WireProtocol.TCP
                    ? Optional.empty()
                    : Optional.of("a TCP-based transport that can fill a link of several Gbit/s");
        }
    }
}
