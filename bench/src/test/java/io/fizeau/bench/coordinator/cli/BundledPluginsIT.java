package io.fizeau.bench.coordinator.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.bench.HostRequirements;
import io.fizeau.bench.coordinator.runner.BundledPlugins;
import io.fizeau.bench.coordinator.runner.Plugin;
import io.fizeau.core.transport.WireProtocol;
import io.fizeau.results.run.RunReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The transports netty and grpc need no option, although their libraries are not on Fizeau's class path. */
class BundledPluginsIT {
    private static final Path PLUGIN = Path.of("../transports/plugins/netty/target/plugin");

    @TempDir
    Path home;

    @BeforeEach
    void installAsInARelease() throws IOException {
        Files.createSymbolicLink(
                Files.createDirectories(home.resolve("lib/plugins")).resolve("netty"), PLUGIN.toRealPath());
    }

    @Test
    void shouldKeepNettyOffTheClassPathAndOutOfOtherRuns() {
        assertThatThrownBy(() -> Class.forName("io.netty.channel.Channel")).isInstanceOf(ClassNotFoundException.class);
        assertThat(BundledPlugins.requiredBy(home, List.of("tcp-nio", "aeron-udp+crc32c"), List.of()))
                .isEmpty();
        assertThat(BundledPlugins.requiredBy(home, List.of("tcp-nio", "grpc?rpc=unary"), List.of()))
                .hasSize(1);
    }

    @Test
    void shouldListTheBundledTransportsInTheErrorForAnUnknownOne() {
        assertThat(DryRun.of(home, "run", "--transports=unknown").error())
                .contains("unknown transport 'unknown'", "aeron-ipc", "http1", "netty");
    }

    @Test
    void shouldRejectTheLayerBatchOverHttp() {
        assertThat(DryRun.of(home, "run", "--transports=http1+batch").error()).contains("needs a duplex transport");
    }

    @ParameterizedTest
    @ValueSource(strings = {"http2?wait=spin", "grpc?rpc=unary"})
    void shouldSelectTheOrderedModeOnlyWhereASuiteNeedsIt(String spec) {
        assertThat(DryRun.of(home, "run", "--suites=roundtrip,throughput", "--transports=grpc," + spec)
                        .plan())
                .containsIgnoringWhitespaces(
                        "throughput needs in-order delivery, so it sets ordered=true for " + spec + '.')
                .containsOnlyOnce("in-order");
        assertThat(DryRun.of(home, "run", "--suites=throughput", "--transports=" + spec + "&ordered=false")
                        .error())
                .contains("needs in-order delivery: set ordered=true");
    }

    @Test
    void shouldNotAssumeTheOrderedModeOfARunningServer() {
        assertThat(DryRun.of(home, "run", "--suites=throughput", "--server=127.0.0.1:1", "--transports=http2")
                        .error())
                .contains("set ordered=true in the spec of client and server");
        assertThat(DryRun.of(
                                home,
                                "run",
                                "--suites=throughput",
                                "--server=127.0.0.1:1",
                                "--transports=http2?ordered=true")
                        .plan())
                .doesNotContain("in-order");
    }

    @Test
    @Tag("ci")
    void shouldMeasureAStreamInTheOrderedModeAndReportThat() throws IOException, InterruptedException {
        String arguments =
                "run --rounds 1 --skip-tck --suites throughput --sizes 32 --transports http2 -- -wi 0 -i 1 -r 100ms";
        try (FizeauProcess fizeau = FizeauProcess.start(home, arguments.split(" "))) {
            assertThat(fizeau.exitStatus()).as(fizeau.out() + fizeau.err()).isZero();
            assertThat(fizeau.out()).contains("sets ordered=true for http2");
        }
    }

    @Test
    void shouldYieldToAPluginOfTheUserWithTheSameTransport() {
        assertThat(BundledPlugins.all(home, List.of(Plugin.find(PLUGIN.toString()))))
                .isEmpty();
    }

    @Test
    void shouldTellWhyTheSuiteSecurityCannotMeasureQuic() throws Exception {
        String arguments = "run --dry-run --suites security --transports quic";
        try (FizeauProcess fizeau = FizeauProcess.start(home, arguments.split(" "))) {
            assertThat(fizeau.exitStatus()).isEqualTo(2);
            assertThat(fizeau.err()).contains("quic cannot be measured", "no plaintext baseline");
        }
    }

    /** The TCK checks that each declaration is true. */
    @Test
    void shouldGiveEveryTransportOverTcpTheSameCongestionControl() throws IOException {
        List<String> names = Plugin.load(BundledPlugins.all(home, List.of())).transports().entrySet().stream()
                .filter(entry -> entry.getValue().wireProtocol() == WireProtocol.TCP)
                .map(Map.Entry::getKey)
                .toList();
        assertThat(names).contains("tcp-nio", "tls-nio", "http2", "netty", "grpc");
        HostRequirements.assumeTun();

        String transports = names.stream().filter(name -> !name.equals("http")).collect(Collectors.joining(","));
        String plan = Stream.of(transports, "http?url=http://{host}:{port}&command=server {port}")
                .map(specs -> DryRun.of(
                                home, "run", "--suites", "roundtrip", "--impair", "loss=1%", "--transports", specs)
                        .plan())
                .collect(Collectors.joining("\n"));

        assertThat(names)
                .allSatisfy(name -> assertThat(plan.lines().filter(line -> line.startsWith("  " + name)))
                        .isNotEmpty()
                        .allMatch(line -> line.contains(" roundtrip ") && line.contains("congestion=cubic")));
    }

    @Test
    void shouldMeasureTheTransportsOfThePluginThatNeedNoUrl() {
        assertThat(DryRun.of(home, "run", "--suites=roundtrip", "--plugin=" + PLUGIN)
                        .plan())
                .contains(" netty ", " grpc ")
                .doesNotContain(" http ");
    }

    @Test
    void shouldShowThatNettyFellBackToNio() throws IOException, InterruptedException {
        String arguments = "run --rounds 1 --suites roundtrip --sizes 32 --transports netty"
                + " --jvm-args=-Dio.netty.transport.noNative=true -- -wi 0 -i 1 -r 100ms";
        try (FizeauProcess fizeau = FizeauProcess.start(home, arguments.split(" "))) {
            assertThat(fizeau.exitStatus()).as(fizeau.out() + fizeau.err()).isZero();
            assertThat(fizeau.out().replaceAll("\\s+", " ")).contains("Netty uses NIO");
            assertThat(fizeau.out() + fizeau.err()).doesNotContain("conformance tests");
        }
    }

    @Test
    @Tag("release")
    void shouldMeasureOnTheLibrarysEventLoopThreadsWithoutFurtherOptions() throws IOException, InterruptedException {
        String arguments = "run --rounds 1 --suites roundtrip --sizes 32 --transports netty,grpc?rpc=unary"
                + " -- -wi 0 -i 1 -r 100ms";
        try (FizeauProcess fizeau = FizeauProcess.start(home, arguments.split(" "))) {
            assertThat(fizeau.exitStatus()).as(fizeau.out() + fizeau.err()).isZero();
            Path folder;
            try (Stream<Path> runs = Files.list(home.resolve("results/runs"))) {
                folder = runs.filter(Files::isDirectory).findFirst().orElseThrow();
            }

            assertThat(RunReader.read(folder).rows())
                    .as(fizeau.out() + fizeau.err())
                    .hasSize(2)
                    .allSatisfy(row -> assertThat(row.successfulForks()).hasSize(1));
            assertThat(fizeau.out())
                    .containsPattern("netty +~?[\\d.]+ [mu]s")
                    .containsPattern("grpc\\S+ +~?[\\d.]+ [mu]s");
            assertThat(Files.readString(folder.resolve("experiment.yaml"))).doesNotContain("plugin");
        }
    }
}
