package io.fizeau.bench.suite;

import static io.fizeau.bench.HostRequirements.assumeTun;
import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.common.settings.BenchmarkJvm;
import io.fizeau.bench.fork.load.SingleFault;
import io.fizeau.bench.protocol.ForkReport;
import io.fizeau.core.transport.Layer;
import io.fizeau.results.run.ForkFinding;
import io.fizeau.transports.link.namespace.NetworkNamespace;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Plants one fault in the measured traffic of every registered suite. A new suite gets all faults, unless it is listed here. */
class DeliveryFaultsIT {

    private static final String CLUSTER =
            "its protocols retry and deduplicate by design, and HistoryChecker checks the outcome";
    private static final String ONE_MESSAGE =
            "a connection closes at its first response, and a loss times out like a failed accept";

    /** The exempt benchmarks, with the reason. */
    private static final Map<String, String> EXEMPT = Map.of(
            "ConsensusBenchmark.commit",
            CLUSTER,
            "ConsensusBenchmark.commits",
            CLUSTER,
            "FailoverBenchmark.recover",
            CLUSTER,
            "ConnectionBenchmark.setUp",
            ONE_MESSAGE,
            "ConnectionBenchmark.handshakes",
            ONE_MESSAGE);

    /** With one message in flight per connection, there is nothing to swap. */
    private static final Set<String> ONE_IN_FLIGHT = Set.of(
            "RoundTripBenchmark.closed",
            "ColdStartBenchmark.first",
            "SecurityBenchmark.closed",
            "CodecBenchmark.echoed",
            "ConnectionBenchmark.echoed");

    /** Their server sends only cumulative credits. */
    private static final Set<String> ONE_WAY = Set.of(
            "ThroughputBenchmark.oneWay",
            "SecurityBenchmark.oneWay",
            "CompetingBenchmark.oneWay",
            "CompressionBenchmark.oneWay");

    private static final String TRANSPORT = "tcp-nio?wait=select";

    private static final Map<String, Map<String, String>> PARAMS = Map.of(
            "CompressionBenchmark.oneWay", Map.of("transport", TRANSPORT + "+lz4+single"),
            "BlackoutBenchmark.streamed", Map.of("deadline", "1s"),
            "ConnectionBenchmark.echoed", Map.of("connections", "3"),
            "LossRecoveryBenchmark.recover", Map.of("impair", "delay=20ms", "rate", "200"));

    private static final int FIRST_ITERATION_MS = 200;
    private static final int MAX_ITERATION_MS = 5_000;

    @TempDir
    private Path directory;

    @Test
    void shouldListOnlyRegisteredBenchmarks() {
        assertThat(BuiltInSuites.all().stream()
                        .flatMap(DeliveryFaultsIT::benchmarks)
                        .map(DeliveryFaultsIT::shortName))
                .containsAll(EXEMPT.keySet())
                .containsAll(ONE_IN_FLIGHT)
                .containsAll(ONE_WAY)
                .containsAll(PARAMS.keySet());
    }

    @ParameterizedTest
    @MethodSource("quickCases")
    @Tag("ci")
    void shouldFailTheForkOnOneDuplicate(FaultCase planted) throws Exception {
        assertOutcome(planted, false);
    }

    @ParameterizedTest
    @MethodSource("otherCases")
    @Tag("release")
    void shouldFailTheForkOnAnyOtherFault(FaultCase planted) throws Exception {
        assertOutcome(planted, false);
    }

    @ParameterizedTest
    @MethodSource("allowedCases")
    @Tag("release")
    void shouldPassWithoutTheGuarantee(FaultCase planted) throws Exception {
        assertOutcome(planted, true);
    }

    static Stream<FaultCase> quickCases() {
        return cases().filter(FaultCase::isQuick);
    }

    static Stream<FaultCase> otherCases() {
        return cases().filter(planted -> !planted.isQuick());
    }

    /** The studies with their own accounting; {@code SingleFaultTest} covers the shared load generators. */
    static Stream<FaultCase> allowedCases() {
        return cases().filter(planted -> planted.name().startsWith("FanOut")
                || (planted.name().startsWith("Balancing") && planted.fault() == SingleFault.SWAP));
    }

    private static Stream<FaultCase> cases() {
        return BuiltInSuites.all().stream()
                .flatMap(suite -> benchmarks(suite).flatMap(benchmark -> casesOf(suite, benchmark)))
                .filter(FaultCase::applies);
    }

    private static Stream<FaultCase> casesOf(Suite suite, String benchmark) {
        // Over a link, throughput has another trial, which never drains.
        Stream<Boolean> links = suite.label().equals("throughput")
                ? Stream.of(false, true)
                : Stream.of(suite.linkUse().isRequired());
        return links.flatMap(hasLink -> Stream.of(SingleFault.values())
                .flatMap(fault -> Stream.of(
                        new FaultCase(benchmark, hasLink, fault, true),
                        new FaultCase(benchmark, hasLink, fault, false))));
    }

    private static Stream<String> benchmarks(Suite suite) {
        return BenchmarkEntries.installed().keySet().stream().filter(suite.descriptor()::containsBenchmark);
    }

    private static String shortName(String benchmark) {
        return benchmark.substring(benchmark.lastIndexOf('.', benchmark.lastIndexOf('.') - 1) + 1);
    }

    private void assertOutcome(FaultCase planted, boolean isAllowed) throws Exception {
        if (planted.hasLink()) {
            assumeTun();
        }
        Files.writeString(
                Files.createDirectories(directory.resolve("META-INF/services")).resolve(Layer.class.getName()),
                SingleFaultRun.class.getName());
        Path output = directory.resolve("out.txt");
        int status = SingleFaultRun.NOT_PLANTED;
        // On a slow host, a short iteration can end before its first message arrives.
        for (int timeMs = FIRST_ITERATION_MS;
                status == SingleFaultRun.NOT_PLANTED && timeMs <= MAX_ITERATION_MS;
                timeMs *= 5) {
            ProcessBuilder builder = new ProcessBuilder(command(planted, timeMs))
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile());
            builder.environment()
                    .putAll(Map.of(
                            "SINGLE_FAULT",
                            planted.fault().name(),
                            "SINGLE_MARKERS",
                            directory.toString(),
                            "SINGLE_AT_SERVER",
                            Boolean.toString(planted.atServer()),
                            "SINGLE_ALLOWED",
                            Boolean.toString(isAllowed)));
            Process process = planted.hasLink() ? NetworkNamespace.start(builder) : builder.start();
            try {
                status = process.waitFor();
            } finally {
                process.destroyForcibly();
            }
        }

        String log = planted + "\n" + Files.readString(output);
        assertThat(status).as(log).isEqualTo(isAllowed ? SingleFaultRun.PASSED : SingleFaultRun.FAILED);
        assertThat(ForkReport.take(directory.resolve("notes.json")).findings())
                .as(log)
                .filteredOn(finding -> finding.kind().equals(ForkFinding.DELIVERY_FAULT))
                .hasSize(isAllowed ? 0 : 1)
                .allSatisfy(finding ->
                        assertThat(finding.text()).contains(planted.fault().description()));
    }

    private List<String> command(FaultCase planted, int timeMs) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                BenchmarkJvm.ADD_OPENS,
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Xms64m",
                "-Xmx512m",
                "-Djmh.ignoreLock=true",
                "-Djmh.blackhole.autoDetect=false",
                "-Dfizeau.notes=" + directory.resolve("notes.json"),
                "-cp",
                System.getProperty("java.class.path") + File.pathSeparator + directory,
                SingleFaultRun.class.getName(),
                planted.benchmark(),
                Integer.toString(timeMs),
                Boolean.toString(planted.hasLink())));
        Map<String, String> params = new HashMap<>();
        Objects.requireNonNull(BenchmarkEntries.installed().get(planted.benchmark()))
                .getParams()
                .get()
                .forEach((name, values) -> params.put(name, values[0]));
        params.putAll(Map.of(
                "transport",
                TRANSPORT + "+single",
                "server",
                planted.hasLink() ? "process" : "thread",
                "clientCpu",
                "none",
                "serverCpu",
                "none"));
        params.put("impair", planted.hasLink() ? "delay=1ms:rate=20mbit" : "none");
        params.putAll(PARAMS.getOrDefault(planted.name(), Map.of()));
        params.forEach((name, value) -> command.addAll(List.of(name, value)));
        return command;
    }

    private record FaultCase(String benchmark, boolean hasLink, SingleFault fault, boolean atServer) {

        String name() {
            return shortName(benchmark);
        }

        boolean applies() {
            return !EXEMPT.containsKey(name())
                    && (atServer || !ONE_WAY.contains(name()))
                    && (fault != SingleFault.SWAP || !ONE_IN_FLIGHT.contains(name()));
        }

        boolean isQuick() {
            return !hasLink && atServer && fault == SingleFault.DUPLICATE;
        }
    }
}
