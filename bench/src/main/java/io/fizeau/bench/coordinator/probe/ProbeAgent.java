package io.fizeau.bench.coordinator.probe;

import io.fizeau.bench.common.pin.PinnedThreads;
import io.fizeau.bench.coordinator.source.JmhLock;
import io.fizeau.core.address.PortRange;
import io.fizeau.core.error.TransportException;
import io.fizeau.transports.link.HeartbeatInputStream;
import io.fizeau.transports.link.impair.LinkDirection;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The probe's process on one host. It reads {@link ProbeCommand}s from its standard input, and exits when that ends. One thread
 * for each protocol runs its commands, and serves the peer between them.
 */
public final class ProbeAgent {
    /** Marks a response, because the login shell and the JVM can print too. */
    static final String RESPONSE_PREFIX = "@probe ";

    /** Precedes the seconds for which the agent has waited for the lock. */
    static final String WAITING_PREFIX = "@waiting ";

    /** Takes the place of a response's numbers, and precedes a message. */
    static final String ERROR = "error ";

    private static final long POLL_MS = 5;

    private final BlockingQueue<Request> udpRequests = new LinkedBlockingQueue<>();
    private final BlockingQueue<Request> tcpRequests = new LinkedBlockingQueue<>();
    private @Nullable UdpEndpoint udp; // written by the UDP thread

    private ProbeAgent() {}

    /** Takes the name of a {@link LockMode}. */
    public static void main(final String[] args) {
        final LockMode mode = LockMode.valueOf(args[0]);
        final Runnable serve = () -> runOrExit(new ProbeAgent()::serve);
        if (mode == LockMode.NONE) {
            serve.run();
        } else {
            runOrExit(() -> JmhLock.withLock(mode == LockMode.WAIT ? ProbeAgent::onWaiting : null, () -> {
                serve.run();
                return mode;
            }));
        }
    }

    private static void onWaiting(final long seconds) {
        System.out.println(WAITING_PREFIX + seconds);
        if (System.out.checkError()) {
            System.exit(HeartbeatInputStream.PARENT_LOST_STATUS);
        }
    }

    private void serve() throws IOException {
        start("probe-udp", this::serveUdp);
        start("probe-tcp", this::serveTcp);
        final BufferedReader in =
                new BufferedReader(new InputStreamReader(HeartbeatInputStream.standardInput(), StandardCharsets.UTF_8));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            if (!line.isEmpty()) {
                dispatch(new Request(List.of(line.split(" ", -1))));
            }
        }
    }

    private void dispatch(final Request request) {
        switch (request.command()) {
            case START -> request.respond(() -> new long[] {0});
            case OPEN_UDP, COUNT_UDP, SEND_UDP, RETURN_UDP -> udpRequests.add(request);
            case PING_UDP -> start("probe-ping", () -> request.respond(() -> pingFromNewSocket(request)));
            case PING_TCP ->
                start("probe-ping", () -> request.respond(() -> new long[] {TcpEndpoint.ping(request.address())}));
            case LISTEN_TCP, ADD_TCP_FLOWS, SAMPLE_TCP, CLOSE_TCP_FLOWS -> tcpRequests.add(request);
        }
    }

    private void serveUdp() throws IOException, InterruptedException {
        while (true) {
            final UdpEndpoint endpoint = udp;
            final Request request = endpoint == null ? udpRequests.take() : udpRequests.poll();
            if (request != null) {
                request.respond(() -> runUdp(request));
            } else if (endpoint != null) {
                endpoint.receive(TimeUnit.MILLISECONDS.toNanos(POLL_MS));
            }
        }
    }

    private long[] runUdp(final Request request) throws IOException {
        if (request.command() == ProbeCommand.OPEN_UDP) {
            final long token = Long.parseLong(request.argument(2));
            udp = request.ports()
                    .bind(port -> new UdpEndpoint(token, new InetSocketAddress(request.argument(0), port)));
        }
        final UdpEndpoint endpoint = Objects.requireNonNull(udp);
        return switch (request.command()) {
            case COUNT_UDP -> new long[] {endpoint.receivedCount()};
            case SEND_UDP ->
                endpoint.measure(request.address(), Long.parseLong(request.argument(2)))
                        .encode();
            case RETURN_UDP ->
                endpoint.measureReturn(Long.parseLong(request.argument(0))).encode();
            default -> new long[] {endpoint.address().getPort()};
        };
    }

    private static long[] pingFromNewSocket(final Request request) throws IOException {
        try (UdpEndpoint endpoint = new UdpEndpoint(Long.parseLong(request.argument(2)), new InetSocketAddress(0))) {
            return new long[] {endpoint.ping(request.address())};
        }
    }

    private void serveTcp() throws IOException {
        try (TcpEndpoint endpoint = new TcpEndpoint()) {
            while (true) {
                final Request request = tcpRequests.poll();
                if (request == null) {
                    endpoint.poll(POLL_MS);
                } else {
                    request.respond(() -> runTcp(endpoint, request));
                }
            }
        }
    }

    private static long[] runTcp(final TcpEndpoint endpoint, final Request request) throws IOException {
        switch (request.command()) {
            case LISTEN_TCP -> {
                return new long[] {
                    request.ports().bind(port -> endpoint.listen(new InetSocketAddress(request.argument(0), port)))
                };
            }
            case ADD_TCP_FLOWS ->
                endpoint.addFlows(
                        request.address(),
                        LinkDirection.valueOf(request.argument(2)),
                        Integer.parseInt(request.argument(3)));
            case CLOSE_TCP_FLOWS -> endpoint.closeFlows();
            default -> {
                return endpoint.sample(InetAddress.getByName(request.argument(0)));
            }
        }
        return new long[] {0};
    }

    private static void start(final String name, final Task task) {
        PinnedThreads.newDaemon(name, () -> runOrExit(task)).start();
    }

    private static void runOrExit(final Task task) {
        try {
            task.run();
        } catch (final IOException | InterruptedException | RuntimeException e) {
            System.out.println(TransportException.messageOf(e));
            System.exit(1);
        }
    }

    private interface Task {
        void run() throws IOException, InterruptedException;
    }

    private interface Handler {
        long[] run() throws IOException;
    }

    private record Request(List<String> words) {
        ProbeCommand command() {
            return ProbeCommand.valueOf(words.get(1));
        }

        String argument(final int index) {
            return words.get(2 + index);
        }

        InetSocketAddress address() {
            return new InetSocketAddress(argument(0), Integer.parseInt(argument(1)));
        }

        PortRange ports() {
            return PortRange.parse(argument(1));
        }

        void respond(final Handler handler) {
            String response;
            try {
                response = LongStream.of(handler.run()).mapToObj(Long::toString).collect(Collectors.joining(" "));
            } catch (final IOException | TransportException e) {
                response = ERROR + TransportException.messageOf(e);
            }
            System.out.println(RESPONSE_PREFIX + words.get(0) + ' ' + response);
        }
    }
}
