package io.fizeau.bench.suite.balance;

import io.fizeau.bench.server.ControlLine.JsonLine;
import io.fizeau.core.address.Address;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.error.TransportException.NextStep;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.transports.link.LaunchRequest;
import io.fizeau.transports.link.Lifeline;
import io.fizeau.transports.link.LinkClient;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Simulated servers on other hosts of the run, dealt out in turn. Each host has one process for its servers. Used by one thread. */
public final class FarServers implements Servers {
    private static final String LISTENING = "listening ";
    private static final String LATE = "late ";
    private static final String NOTES = "notes ";
    private static final String KILL = "kill ";

    private final List<Group> groups = new ArrayList<>();

    /** The servers of one host. */
    private record Group(Process process, BufferedReader said, List<Address> addresses) {
        void tell(final String command) {
            try {
                Lifeline.say(process, command);
            } catch (final IOException e) {
                throw new UncheckedIOException("the servers of another host have ended", e);
            }
        }
    }

    /** Starts them, and waits until they listen. */
    FarServers(
            final LinkClient network,
            final ConfiguredTransport transport,
            final List<Double> slowness,
            final int messageBytes) {
        final int hosts = Math.min(network.hosts().size() - 1, slowness.size());
        try {
            for (int host = 0; host < hosts; host++) {
                final int first = host;
                final List<String> arguments = new ArrayList<>(List.of(Integer.toString(messageBytes)));
                IntStream.range(0, slowness.size())
                        .filter(server -> server % hosts == first)
                        .forEach(server -> arguments.add(slowness.get(server).toString()));
                groups.add(start(
                        network,
                        new LaunchRequest(
                                LaunchRequest.Role.SIMULATED_SERVERS,
                                1 + host,
                                transport.spec().text(),
                                arguments)));
            }
        } catch (final RuntimeException e) {
            close();
            throw e;
        }
    }

    private static Group start(final LinkClient network, final LaunchRequest request) {
        final Process process = network.start(request);
        final BufferedReader said = process.inputReader(StandardCharsets.UTF_8);
        final String addresses = answer(said, LISTENING);
        return new Group(
                process,
                said,
                Stream.of(addresses.split("\t", -1))
                        .map(Address::parse)
                        .map(network::reach)
                        .toList());
    }

    private static String answer(final BufferedReader said, final String mark) {
        String last = "it said nothing";
        try {
            for (String line = said.readLine(); line != null; line = said.readLine()) {
                if (line.startsWith(mark)) {
                    return line.substring(mark.length());
                }
                last = line;
            }
        } catch (final IOException e) {
            last = String.valueOf(e.getMessage());
        }
        throw new TransportException(NextStep.FAIL_RUN, "the servers of another host have ended: " + last);
    }

    @Override
    public Address address(final int server) {
        return groups.get(server % groups.size()).addresses().get(server / groups.size());
    }

    @Override
    public double latenessNs() {
        return groups.stream()
                .mapToDouble(group -> {
                    group.tell(LATE);
                    return Double.parseDouble(answer(group.said(), LATE));
                })
                .max()
                .orElse(Double.NaN);
    }

    @Override
    public Map<String, String> notes() {
        final Group first = groups.get(0);
        first.tell(NOTES);
        return JsonLine.parse(answer(first.said(), NOTES));
    }

    @Override
    public void kill(final int server) {
        groups.get(server % groups.size()).tell(KILL + server / groups.size());
    }

    @Override
    public void close() {
        groups.forEach(group -> group.process().destroy());
    }

    /**
     * Serves until standard input ends.
     *
     * @param args the spec string, the bind address, the length of messages, and the slowness of each server.
     */
    public static void main(final String[] args) throws IOException {
        final PrintStream out = System.out;
        System.setOut(System.err);
        final ConfiguredTransport transport = Transports.installed().resolve(args[0]);
        final List<Double> slowness =
                Stream.of(args).skip(3).map(Double::valueOf).toList();
        final BufferedReader commands =
                new BufferedReader(new InputStreamReader(Lifeline.ofThisProcess(), StandardCharsets.UTF_8));
        final NodeContext context = NodeContext.named("servers", System.err::println);
        try (SimulatedServers servers = new SimulatedServers(
                transport, () -> Address.parse(args[1]), slowness, Integer.parseInt(args[2]), context, Thread::new)) {
            out.println(LISTENING
                    + IntStream.range(0, slowness.size())
                            .mapToObj(server -> servers.address(server).text())
                            .collect(Collectors.joining("\t")));
            for (String line = commands.readLine(); line != null; line = commands.readLine()) {
                if (line.startsWith(KILL)) {
                    servers.kill(Integer.parseInt(line.substring(KILL.length())));
                } else if (line.equals(NOTES)) {
                    out.println(NOTES + JsonLine.of(servers.notes()));
                } else if (line.equals(LATE)) {
                    out.println(LATE + servers.latenessNs());
                }
            }
        }
        System.exit(0);
    }
}
