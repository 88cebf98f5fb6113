package io.fizeau.validation.differential;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.coordinator.cli.FizeauProcess;
import io.fizeau.bench.coordinator.doctor.LinkMeterLauncher;
import io.fizeau.core.address.HostPort;
import io.fizeau.transports.link.Link;
import io.fizeau.transports.link.Links;
import io.fizeau.transports.link.TcpRoute;
import io.fizeau.transports.link.impair.Impairment;
import io.fizeau.validation.peer.DirectLoop;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.function.Executable;

/**
 * Compares the p99 of small messages beside large ones with that of the bare library, on the same emulated link. The reference
 * gives each request its own call or stream, so it has only the head-of-line blocking of the protocol.
 */
@Tag("head-of-line")
class HeadOfLineIT extends DifferentialCases {
    private static final double TOLERANCE = 0.25;
    private static final int SMALL_BYTES = 64;
    private static final int SECONDS = 20;
    private static final int PORT = 5201;

    /** A load in which some requests, or their responses, are large. */
    private record Mix(DrawnLink link, long rate, int largePercent, int requestBytes, int responseBytes) {}

    @Override
    Map<String, Executable> fixedCases() {
        return Map.of("large-responses", this::checkLargeResponses);
    }

    @Override
    int drawnCaseCount() {
        return 9;
    }

    private void checkLargeResponses() throws Exception {
        Mix mix = new Mix(new DrawnLink(10_000, 100_000, 250 << 10, 0), 100, 1, SMALL_BYTES, 4 << 20);
        assertThat(checkedP99Ms("quic", 32, mix)).isLessThan(60);
        double grpcMs = checkedP99Ms("grpc", 1, mix);
        assertThat(grpcMs).isLessThan(200);
        assertThat(checkedP99Ms("http2", 1, mix)).isLessThan(1.5 * grpcMs);
    }

    /** The large messages come once or twice per second, and fill 15 to 35% of the link in one direction or in both. */
    @Override
    void checkDrawn(SplittableRandom random, int number) throws Exception {
        DrawnLink link = DrawnLink.draw(random, 50, 200, 0.5);
        int largePercent = random.nextInt(1, 3);
        long rate = Math.round(100 * random.nextDouble(1, 2) / largePercent);
        int bytes = (int) (random.nextDouble(0.15, 0.35) * link.mbit() * 1e6 / 8 / (rate * largePercent / 100.0));
        int largeBytes = Math.min(8 << 20, bytes);
        int direction = random.nextInt(3);
        checkedP99Ms(
                List.of("quic", "grpc", "http2").get((number - 1) % 3),
                (int) Math.round(logUniform(random, 8, 128)),
                new Mix(
                        link,
                        rate,
                        largePercent,
                        direction == 0 ? SMALL_BYTES : largeBytes,
                        direction == 1 ? SMALL_BYTES : largeBytes));
    }

    private double checkedP99Ms(String library, int quicStreams, Mix mix) throws Exception {
        String spec = switch (library) {
            case "quic" -> "quic?streams=" + quicStreams + '&';
            case "grpc" -> "grpc?rpc=unary&";
            default -> "http2?";
        };
        CommandResult result = fizeau(
                "run --suites openloop --sizes 64@%s%%+%s/%s@%s%% --rates %s --impair %s --transports %smaxMessage=8m -- -r %ss",
                100 - mix.largePercent,
                mix.requestBytes,
                mix.responseBytes,
                mix.largePercent,
                mix.rate,
                mix.link,
                spec,
                SECONDS);
        double p99Ms = result.value("size.64:p99") / 1e6;

        // The reference gets the windows that the option reference documents.
        double bdpBytes = mix.link.bdpBytes();
        long windowBytes = Math.max(
                library.equals("quic") ? 2 << 20 : 1 << 20,
                Math.round(2 * (bdpBytes + Math.max(bdpBytes, (double) mix.link.queueBytes()))));
        try (DirectLoop loop = new DirectLoop(home, "MixedSizes", PeersIT.netty(), "", 0)) {
            String arguments =
                    ("-cp %s %s -Drate=%s -Dseconds=%s -DlargePercent=%s -DrequestBytes=%s -DresponseBytes=%s"
                                    + " -DwindowBytes=%s -DstreamWindowBytes=%s peers.MixedSizes %s")
                            .formatted(
                                    loop.classPath(),
                                    StudiesIT.keysProperty(),
                                    mix.rate,
                                    SECONDS,
                                    mix.largePercent,
                                    mix.requestBytes,
                                    mix.responseBytes,
                                    windowBytes,
                                    Math.max(64 << 10, windowBytes / quicStreams),
                                    library);
            assertNearOrWithinSpread(
                    p99Ms,
                    run -> referenceP99Ms(mix.link + " -Dseed=" + run + ' ' + arguments),
                    referenceMs -> TOLERANCE * referenceMs);
        }
        return p99Ms;
    }

    private static double referenceP99Ms(String linkAndArguments) {
        List<String> lines = LinkMeterLauncher.run(
                Links.named("tun"), HeadOfLineIT.class, linkAndArguments, Duration.ofSeconds(SECONDS + 60L));
        return Long.parseLong(lines.get(lines.size() - 1)) / 1e6;
    }

    /** Opens the link inside a namespace, and runs the reference there. */
    public static void main(String[] args) throws IOException, InterruptedException {
        List<String> words = List.of(args[1].split(" ", -1));
        try (Link link = Links.named(args[0]).open()) {
            link.configureTcp(TcpRoute.of("cubic", Duration.ZERO, false));
            link.apply(Impairment.parse(words.get(0)));
            HostPort bindAddress =
                    new HostPort(HostPort.parse(link.serverBindAddress()).host(), PORT);
            List<String> command = new ArrayList<>(List.of(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-Dbind=" + bindAddress.host(),
                    "-Dhost=" + ((HostPort) link.routeTo(bindAddress)).host(),
                    "-Dport=" + PORT));
            command.addAll(words.subList(1, words.size()));
            int status =
                    FizeauProcess.withDefaultJit(command).inheritIO().start().waitFor();
            if (status != 0) {
                throw new IOException("the reference exited with " + status);
            }
        }
    }
}
