package io.fizeau.studies.scale.fanout;

import io.fizeau.bench.common.usage.UsageCounter;
import io.fizeau.bench.common.usage.WaitModel;
import io.fizeau.bench.fork.counters.ProtocolCounts;
import io.fizeau.bench.fork.fixture.BenchmarkFixture;
import io.fizeau.bench.jmh.SecondaryMetric;
import io.fizeau.bench.server.ServerStatistics;
import io.fizeau.core.host.HostFiles;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.transport.WireProtocol;
import io.fizeau.transports.link.FanOutCounters;
import java.util.List;

/** Measures what the server spends per message that it fans out. Confined to the benchmark thread. */
final class SenderMeter {
    private static final int MAX_CALIBRATION_MESSAGES = 2000;
    private static final int CALIBRATION_BYTES = 2 << 20;
    private static final int UDP_HEADERS_BYTES = 28;
    private static final int TCP_HEADERS_BYTES = 40;
    private static final int TCP_TIMESTAMP_BYTES = 12;

    private final BenchmarkFixture fixture;

    /** The payload per message of the publisher's hop, which the loopback device counts too. The link does not carry it. */
    private final double publisherBytes;

    SenderMeter(final BenchmarkFixture fixture, final FanOutLoad load, final int messageBytes) {
        this.fixture = fixture;
        final int count = Math.min(MAX_CALIBRATION_MESSAGES, 1 + CALIBRATION_BYTES / messageBytes);
        this.publisherBytes = fixture.network().link().isPresent()
                ? 0
                : payloadBytes(fixture.meters().traffic().count(() -> load.sendToServerOnly(count))) / count;
    }

    /** Returns the metrics of the iteration whose meter has stopped. */
    List<SecondaryMetric> metrics(final FanOutReport report) {
        final double bytes = fixture.meters()
                .traffic()
                .link()
                .map(link -> link.increase(FanOutCounters.PAYLOAD_BYTES))
                .orElseGet(() -> payloadBytes(fixture.meters().traffic().counts())
                        - publisherBytes * report.counts().accepted());
        final double cpuNs =
                fixture.meters().serverStatistics().map(this::workNs).orElse(Double.NaN);
        final long messages = Math.max(1, report.forwarded());
        return List.of(
                SecondaryMetric.mean(FanOutMetrics.SENDER_CPU, cpuNs / messages),
                SecondaryMetric.mean(FanOutMetrics.SENDER_BYTES, bytes / messages));
    }

    /** Returns the server's CPU time without its empty polls; NaN if a thread polls whose work is not timed. */
    private double workNs(final ServerStatistics server) {
        final ConfiguredTransport transport = fixture.transport();

        if (FanOutParams.hasNetworkDriver(transport)
                && transport.effectiveSettings().hasDriverThreads()) {
            return Double.NaN;
        }
        return switch (WaitModel.ofServer(transport)) {
            case CALLER_POLLS, CALLER_BLOCKS -> (double) server.usage().get(UsageCounter.WORK_NS);
            case TRANSPORT_BLOCKS, LIBRARY_CALLBACKS -> (double) server.cpuNs();
            case TRANSPORT_POLLS, LIBRARY_QUEUE -> Double.NaN;
        };
    }

    private double payloadBytes(final ProtocolCounts counts) {
        final boolean hasTimestamps = !HostFiles.ofThisHost()
                .readText("/proc/sys/net/ipv4/tcp_timestamps")
                .equals("0");
        final int headerBytes = fixture.meters().traffic().protocol() == WireProtocol.TCP
                ? TCP_HEADERS_BYTES + (hasTimestamps ? TCP_TIMESTAMP_BYTES : 0)
                : UDP_HEADERS_BYTES;
        return counts.wireBytes() - headerBytes * counts.packets();
    }
}
