package io.fizeau.transports.link;

import io.fizeau.core.address.Address;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.transports.link.impair.Impairment;
import io.fizeau.transports.link.impair.PlantedLoss;
import io.fizeau.transports.link.namespace.NetworkNamespace;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import org.agrona.ErrorHandler;

/**
 * Serves a link to the other processes of the run over a Unix domain socket. Each connection carries one request line
 * and a response whose first line is {@code ok} or {@code error REASON}. {@link LinkClient} is the client. Thread-safe.
 */
public final class LinkControlServer implements AutoCloseable {
    /** The system property with the socket path. */
    public static final String PROPERTY = "fizeau.link";

    static final String BIND = "bind";
    static final String REACH = "reach";
    static final String APPLY = "apply";
    static final String BLACKOUT = "blackout";
    static final String HOLD = "hold";
    static final String SEEK = "seek";
    static final String PLANT = "plant";
    static final String PACKETS = "packets";
    static final String LOSSES = "losses";
    static final String FAN_OUT = "fanout";
    static final String CUBIC = "cubic";
    static final String PARTITION = "partition";
    static final String REPORT = "report";
    static final String NODES = "nodes";
    static final String HOSTS = "hosts";
    static final String START = "start";
    static final String OK = "ok";
    static final String ERROR = "error";

    private static final String DIRECTORY_PREFIX = "fizeau-link";

    /**
     * The parent directory of the socket in a network namespace. There it disappears with the last process, even if
     * that process is killed.
     */
    private static final Path SHM_DIRECTORY = Path.of("/dev/shm");

    private static final int MAX_REQUEST_BYTES = 64 << 10;
    private static final int MAX_CONNECTIONS = 256;

    private final Semaphore connectionPermits = new Semaphore(MAX_CONNECTIONS);
    private final List<Path> sharedFiles = new CopyOnWriteArrayList<>();
    private final Link link;
    private final ErrorHandler errors;
    private final Path directory;
    private final Path socketPath;
    private final ServerSocketChannel serverChannel;

    private LinkControlServer(
            final Link link, final ErrorHandler errors, final Path directory, final ServerSocketChannel serverChannel) {
        this.link = link;
        this.errors = errors;
        this.directory = directory;
        this.socketPath = socketPath(directory);
        this.serverChannel = serverChannel;
    }

    /**
     * Starts a server, which the caller must close.
     *
     * @param link the link; the caller keeps ownership.
     * @param errors receives asynchronous errors.
     * @throws TransportException if the socket cannot be created.
     */
    public static LinkControlServer serve(final Link link, final ErrorHandler errors) {
        try {
            final Path directory = NetworkNamespace.isInside()
                    ? Files.createTempDirectory(SHM_DIRECTORY, DIRECTORY_PREFIX)
                    : Files.createTempDirectory(DIRECTORY_PREFIX);
            final ServerSocketChannel serverChannel = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
            serverChannel.bind(UnixDomainSocketAddress.of(socketPath(directory)));
            final LinkControlServer controlServer = new LinkControlServer(link, errors, directory, serverChannel);
            HeartbeatInputStream.startDaemon("fizeau-link-control", controlServer::accept);
            return controlServer;
        } catch (final IOException | UnsupportedOperationException e) {
            throw new TransportException(
                    RecoveryAction.FAIL_BENCHMARK, "cannot create the link control socket: " + e.getMessage(), e);
        }
    }

    /** Writes a file beside the socket, for the processes of the run. It is deleted with the server. */
    public void share(final String name, final String content) {
        try {
            sharedFiles.add(Files.writeString(directory.resolve(name), content));
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot write " + directory.resolve(name) + ": " + e.getMessage(), e);
        }
    }

    /** Returns the socket path, which is the value of {@link #PROPERTY} for the processes of the run. */
    public Path path() {
        return socketPath;
    }

    @Override
    public void close() {
        try {
            serverChannel.close();
            Files.deleteIfExists(socketPath);
            for (final Path file : sharedFiles) {
                Files.deleteIfExists(file);
            }
            Files.deleteIfExists(directory);
        } catch (final IOException e) {
            errors.onError(e);
        }
    }

    private void accept() {
        while (serverChannel.isOpen()) {
            try {
                final SocketChannel channel = serverChannel.accept();
                if (!connectionPermits.tryAcquire()) {
                    channel.close();
                    continue;
                }
                // One thread per connection, so that a silent client does not block the others.
                HeartbeatInputStream.startDaemon("fizeau-link-control", () -> serve(channel));
            } catch (final ClosedChannelException e) {
                return;
            } catch (final IOException e) {
                errors.onError(e);
                return;
            }
        }
    }

    private void serve(final SocketChannel channel) {
        try (channel;
                BufferedReader in = LineLimitInputStream.reader(Channels.newInputStream(channel), MAX_REQUEST_BYTES)) {
            final String request = in.readLine();
            if (request != null && request.startsWith(START + ' ')) {
                RemoteProcessProxy.serve(
                        () -> link.start(LaunchRequest.parse(request.substring(START.length() + 1))), channel, in);
            } else if (request != null) {
                final String response = String.join("\n", handle(request)) + '\n';
                Channels.newOutputStream(channel).write(response.getBytes(StandardCharsets.UTF_8));
            }
        } catch (final IOException e) {
            errors.onError(e);
        } finally {
            connectionPermits.release();
        }
    }

    private static void addTimes(final List<String> lines, final Blackout blackout) {
        lines.add(Long.toString(blackout.startNs()));
        lines.add(Long.toString(blackout.endNs()));
    }

    private List<String> handle(final String request) {
        final List<String> lines = new ArrayList<>(List.of(OK));
        try {
            final String[] fields = request.split(" ", 2);
            switch (fields[0]) {
                case BIND -> lines.add(link.serverBindAddress());
                case REACH -> lines.add(link.routeTo(Address.parse(fields[1])).text());
                case APPLY -> link.apply(Impairment.parse(fields[1]));
                case BLACKOUT -> addTimes(lines, link.blackout(Duration.ofMillis(Long.parseLong(fields[1]))));
                case HOLD -> link.holdMeanRates();
                case SEEK -> link.seekRates(Long.parseLong(fields[1]));
                case PLANT -> link.plant(PlantedLoss.parse(fields[1]));
                case PACKETS ->
                    link.observedPackets(Long.parseLong(fields[1])).forEach(packet -> lines.add(packet.text()));
                case LOSSES ->
                    link.lossTimesNs(Long.parseLong(fields[1])).forEach(timeNs -> lines.add(timeNs.toString()));
                case FAN_OUT -> {
                    final String[] words = fields[1].split(" ", -1);
                    lines.addAll(link.fanOut(Integer.parseInt(words[0]), ImpairedHop.valueOf(words[1])));
                }
                case CUBIC -> {
                    final CubicRoute route = link.cubicRoute();
                    lines.addAll(List.of(route.bindHost(), route.connectHost()));
                }
                case PARTITION -> {
                    final List<String> words = List.of(fields[1].split(" ", -1));
                    addTimes(
                            lines,
                            link.partition(
                                    words.stream().skip(1).map(NodePath::parse).toList(),
                                    Duration.ofMillis(Long.parseLong(words.get(0)))));
                }
                case NODES ->
                    link.clusterAddresses(Integer.parseInt(fields[1]))
                            .forEach(hosts -> lines.add(String.join(" ", hosts)));
                case HOSTS -> lines.addAll(link.hosts());
                case REPORT -> link.report().notes().forEach((name, text) -> lines.add(name + '=' + text));
                default -> throw TransportException.badRequest("unknown link request: " + request);
            }
            return lines;
        } catch (final TransportException e) {
            return List.of(ERROR + ' ' + e.recoveryAction() + ' ' + e.getMessage());
        } catch (final RuntimeException e) {
            return List.of(
                    ERROR + ' ' + RecoveryAction.FAIL_BENCHMARK + " link request failed: '" + request + "': " + e);
        }
    }

    private static Path socketPath(final Path directory) {
        return directory.resolve("link");
    }
}
