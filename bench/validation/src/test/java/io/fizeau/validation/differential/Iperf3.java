package io.fizeau.validation.differential;

import static org.awaitility.Awaitility.await;

import io.fizeau.bench.coordinator.doctor.LinkMeterLauncher;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.random.SplitMix64;
import io.fizeau.transports.link.Link;
import io.fizeau.transports.link.Links;
import io.fizeau.transports.link.TcpRoute;
import io.fizeau.transports.link.impair.Impairment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Runs {@code iperf3} with CUBIC through the link emulator, in a network namespace of its own. */
final class Iperf3 {
    private static final int PORT = 5201;

    private Iperf3() {}

    /** Returns the Mbit/s that the receiver of each flow got after the warm-up. Each run has its own losses. */
    static double[] goodput(DrawnLink link, int run, int flows, int warmUpSeconds, int seconds) {
        String impairment = link + ":seed=" + SplitMix64.mix(run);
        List<String> lines = LinkMeterLauncher.run(
                Links.named("tun"),
                Iperf3.class,
                impairment + ' ' + flows + ' ' + warmUpSeconds + ' ' + seconds,
                Duration.ofSeconds(warmUpSeconds + seconds + 60L));
        return lines.subList(lines.size() - flows, lines.size()).stream()
                .mapToDouble(Double::parseDouble)
                .toArray();
    }

    /** Runs inside the namespace, whose processes end with this one. */
    public static void main(String[] args) throws IOException, InterruptedException {
        String[] settings = args[1].split(" ", -1);
        int flows = Integer.parseInt(settings[1]);
        int warmUpSeconds = Integer.parseInt(settings[2]);
        int endSeconds = warmUpSeconds + Integer.parseInt(settings[3]);
        try (Link link = Links.named(args[0]).open()) {
            link.configureTcp(TcpRoute.of("cubic", Duration.ZERO, false));
            link.apply(Impairment.parse(settings[0]));
            HostPort bindAddress =
                    new HostPort(HostPort.parse(link.serverBindAddress()).host(), PORT);
            Process server =
                    new ProcessBuilder("iperf3", "-s", "-1", "-J", "-B", bindAddress.host(), "-p", "" + PORT).start();
            await().until(() -> Files.readString(Path.of("/proc/net/tcp")).contains(":%04X".formatted(PORT)));
            String host = ((HostPort) link.routeTo(bindAddress)).host();
            Process client = new ProcessBuilder(
                            "iperf3", "-c", host, "-p", "" + PORT, "-P", "" + flows, "-t", "" + (endSeconds + 1))
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            JsonNode intervals =
                    new ObjectMapper().readTree(server.getInputStream()).path("intervals");
            client.destroyForcibly().waitFor();
            for (int flow = 0; flow < flows; flow++) {
                double bytes = 0;
                double seconds = 0;
                for (int second = warmUpSeconds; second < endSeconds; second++) {
                    JsonNode interval =
                            intervals.required(second).path("streams").required(flow);
                    bytes += interval.path("bytes").asDouble();
                    seconds += interval.path("seconds").asDouble();
                }
                System.out.println(bytes * 8 / seconds / 1e6);
            }
        }
    }
}
