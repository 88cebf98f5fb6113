package io.fizeau.studies.balancing;

import io.fizeau.bench.protocol.JsonLine;
import io.fizeau.core.address.Address;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.results.run.Note;
import io.fizeau.transports.link.HeartbeatInputStream;
import io.fizeau.transports.link.LaunchRequest;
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

/** Simulated servers distributed round-robin over the run's other hosts, with one process per host. Not thread-safe. */
public final class RemoteServerPool implements ServerPool {
    private static final String LISTENING = "listening ";
    private static final String SCHEDULE_LAG = "late ";
    private static final String NOTES = "notes ";
    private static final String KILL = "kill ";

    private final List<HostProcess> processes = new ArrayList<>();

    /** The servers of one host. */
    private record HostProcess(Process process, BufferedReader output, List<Address> addresses) {
        void send(final String command) {
            try {
                HeartbeatInputStream.sendLine(process, command);
            } catch (final IOException e) {
                throw new UncheckedIOException("the server process on a remote host has exited", e);
            }
        }
    }

    /** Starts the servers and waits until they listen. */
    RemoteServerPool(
            final LinkClient linkClient,
            final ConfiguredTransport transport,
            final List<Double> slowdowns,
            final int messageBytes) {
        final int hostCount = Math.min(linkClient.hosts().size() - 1, slowdowns.size());
        try {
            for (int host = 0; host < hostCount; host++) {
                final int hostIndex = host;
                final List<String> arguments = new ArrayList<>(List.of(Integer.toString(messageBytes)));
                IntStream.range(0, slowdowns.size())
                        .filter(server -> server % hostCount == hostIndex)
                        .forEach(server -> arguments.add(slowdowns.get(server).toString()));
                processes.add(start(
                        linkClient,
                        new LaunchRequest(
                                ServerPoolRole.NAME, 1 + host, transport.spec().text(), arguments)));
            }
        } catch (final RuntimeException e) {
            close();
            throw e;
        }
    }

    private static HostProcess start(final LinkClient linkClient, final LaunchRequest request) {
        final Process process = linkClient.start(request);
        final BufferedReader output = process.inputReader(StandardCharsets.UTF_8);
        final String addresses = readResponse(output, LISTENING);
        return new HostProcess(
                process,
                output,
                Stream.of(addresses.split("\t", -1))
                        .map(Address::parse)
                        .map(linkClient::routeTo)
                        .toList());
    }

    private static String readResponse(final BufferedReader output, final String prefix) {
        String lastLine = "no output";
        try {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                if (line.startsWith(prefix)) {
                    return line.substring(prefix.length());
                }
                lastLine = line;
            }
        } catch (final IOException e) {
            lastLine = String.valueOf(e.getMessage());
        }
        throw new TransportException(
                RecoveryAction.FAIL_BENCHMARK, "the server process on a remote host has exited: " + lastLine);
    }

    @Override
    public Address address(final int server) {
        return processes.get(server % processes.size()).addresses().get(server / processes.size());
    }

    @Override
    public double scheduleLagNs() {
        return processes.stream()
                .mapToDouble(hostProcess -> {
                    hostProcess.send(SCHEDULE_LAG);
                    return Double.parseDouble(readResponse(hostProcess.output(), SCHEDULE_LAG));
                })
                .max()
                .orElse(Double.NaN);
    }

    @Override
    public Map<Note, String> notes() {
        final HostProcess firstHost = processes.get(0);
        firstHost.send(NOTES);
        return Note.decode(JsonLine.parse(readResponse(firstHost.output(), NOTES)));
    }

    @Override
    public void kill(final int server) {
        processes.get(server % processes.size()).send(KILL + server / processes.size());
    }

    @Override
    public void close() {
        processes.forEach(hostProcess -> hostProcess.process().destroy());
    }

    /**
     * Serves until EOF on standard input.
     *
     * @param args the spec, the bind address, the message length, then each server's service time multiplier.
     */
    public static void main(final String[] args) throws IOException {
        final PrintStream out = System.out;
        System.setOut(System.err);
        final ConfiguredTransport transport = Transports.installed().resolve(args[0]);
        final List<Double> slowdowns =
                Stream.of(args).skip(3).map(Double::valueOf).toList();
        final BufferedReader commands =
                new BufferedReader(new InputStreamReader(HeartbeatInputStream.standardInput(), StandardCharsets.UTF_8));
        final NodeContext context = NodeContext.named("servers", System.err::println);
        try (SimulatedServers servers = new SimulatedServers(
                transport, () -> Address.parse(args[1]), slowdowns, Integer.parseInt(args[2]), context, Thread::new)) {
            out.println(LISTENING
                    + IntStream.range(0, slowdowns.size())
                            .mapToObj(server -> servers.address(server).text())
                            .collect(Collectors.joining("\t")));
            for (String line = commands.readLine(); line != null; line = commands.readLine()) {
                if (line.startsWith(KILL)) {
                    servers.kill(Integer.parseInt(line.substring(KILL.length())));
                } else if (line.equals(NOTES)) {
                    out.println(NOTES + JsonLine.format(Note.encode(servers.notes())));
                } else if (line.equals(SCHEDULE_LAG)) {
                    out.println(SCHEDULE_LAG + servers.scheduleLagNs());
                }
            }
        }
        System.exit(0);
    }
}
