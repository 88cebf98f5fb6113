package io.fizeau.transports.link;

import io.fizeau.core.address.Address;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.transports.link.impair.Impairment;
import io.fizeau.transports.link.impair.PlantedLoss;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A client for the link that another process of the run owns; see {@link LinkControlServer}. Each call opens its own
 * connection and takes less than a millisecond. Immutable and thread-safe. Every method throws
 * {@link TransportException} if the link reports an error or does not respond.
 *
 * @param socketPath the socket path from the property {@value LinkControlServer#PROPERTY}.
 */
public record LinkClient(Path socketPath) {
    /** Calls {@link Link#serverBindAddress()}. */
    public String serverBindAddress() {
        return line(call(LinkControlServer.BIND), 0);
    }

    /** Calls {@link Link#routeTo(Address)}. */
    public Address routeTo(final Address serverAddress) {
        return Address.parse(line(call(LinkControlServer.REACH + ' ' + serverAddress.text()), 0));
    }

    /** Calls {@link Link#apply(Impairment)}. */
    public void apply(final Impairment impairment) {
        call(LinkControlServer.APPLY + ' ' + impairment.text());
    }

    /**
     * Calls {@link Link#blackout(Duration)}, with millisecond resolution. The returned timestamps are valid in this
     * process.
     */
    public Blackout blackout(final Duration duration) {
        final List<String> lines = call(LinkControlServer.BLACKOUT + ' ' + duration.toMillis());
        return new Blackout(Long.parseLong(line(lines, 0)), Long.parseLong(line(lines, 1)));
    }

    /** Calls {@link Link#holdMeanRates}. */
    public void holdMeanRates() {
        call(LinkControlServer.HOLD);
    }

    /** Calls {@link Link#seekRates}. */
    public void seekRates(final long offsetNs) {
        call(LinkControlServer.SEEK + ' ' + offsetNs);
    }

    /** Calls {@link Link#cubicRoute}. */
    public CubicRoute cubicRoute() {
        final List<String> lines = call(LinkControlServer.CUBIC);
        return new CubicRoute(line(lines, 0), line(lines, 1));
    }

    /** Calls {@link Link#plant}. */
    public void plant(final PlantedLoss loss) {
        call(LinkControlServer.PLANT + ' ' + loss.text());
    }

    /** Calls {@link Link#observedPackets}. */
    public List<LinkPacket> observedPackets(final long startNs) {
        return call(LinkControlServer.PACKETS + ' ' + startNs).stream()
                .map(LinkPacket::parse)
                .toList();
    }

    /** Calls {@link Link#lossTimesNs}. */
    public List<Long> lossTimesNs(final long startNs) {
        return call(LinkControlServer.LOSSES + ' ' + startNs).stream()
                .map(Long::valueOf)
                .toList();
    }

    /** Calls {@link Link#fanOut}. */
    public List<String> fanOut(final int receiverCount, final ImpairedHop hop) {
        return call(LinkControlServer.FAN_OUT + ' ' + receiverCount + ' ' + hop);
    }

    /** Returns the client for this process's link, or empty if it uses none. */
    public static Optional<LinkClient> current() {
        return Optional.ofNullable(System.getProperty(LinkControlServer.PROPERTY))
                .filter(path -> !path.isEmpty())
                .map(path -> new LinkClient(Path.of(path)));
    }

    /** Returns the client for this process's link, or empty unless the link spans several hosts. */
    public static Optional<LinkClient> currentMultiHost() {
        return current().filter(link -> !link.hosts().isEmpty());
    }

    /** Calls {@link Link#clusterAddresses}. */
    public List<List<String>> clusterAddresses(final int count) {
        return call(LinkControlServer.NODES + ' ' + count).stream()
                .map(hosts -> List.of(hosts.split(" ", -1)))
                .toList();
    }

    /** Calls {@link Link#partition}, with millisecond resolution. The returned timestamps are valid in this process. */
    public Blackout partition(final List<NodePath> paths, final Duration duration) {
        final List<String> lines = call(LinkControlServer.PARTITION
                + ' '
                + duration.toMillis()
                + ' '
                + paths.stream().map(NodePath::text).collect(Collectors.joining(" ")));
        return new Blackout(Long.parseLong(line(lines, 0)), Long.parseLong(line(lines, 1)));
    }

    /** Calls {@link Link#hosts()}. */
    public List<String> hosts() {
        return call(LinkControlServer.HOSTS);
    }

    /**
     * Requests a remote process, which the caller must destroy. If the request is rejected, the returned process prints
     * the reason and exits with status 1.
     */
    public Process start(final LaunchRequest request) {
        try {
            final SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(socketPath));
            return new RemoteProcessProxy(channel, LinkControlServer.START + ' ' + request.text());
        } catch (final IOException e) {
            throw new TransportException(
                    RecoveryAction.FAIL_BENCHMARK, "cannot start a remote process: " + e.getMessage(), e);
        }
    }

    /** Returns the impairment that the link applies, with its seed. */
    public Impairment impairment() {
        return Impairment.parse(Objects.requireNonNull(report().get("impairment")));
    }

    /** Returns the notes of {@link Link#report()} in report order. */
    public Map<String, String> report() {
        final Map<String, String> notes = new LinkedHashMap<>();
        for (final String line : call(LinkControlServer.REPORT)) {
            final int separator = line.indexOf('=');
            notes.put(line.substring(0, separator), line.substring(separator + 1));
        }
        return notes;
    }

    private List<String> call(final String request) {
        try (SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(socketPath));
                BufferedReader in = new BufferedReader(Channels.newReader(channel, StandardCharsets.UTF_8))) {
            Channels.newOutputStream(channel).write((request + '\n').getBytes(StandardCharsets.UTF_8));
            return parseResponse(request, in.lines().toList());
        } catch (final IOException | RuntimeException e) {
            if (e instanceof TransportException transportException) {
                throw transportException;
            }
            throw new TransportException(
                    RecoveryAction.FAIL_BENCHMARK,
                    "the link at " + socketPath + " did not respond to '" + request + "': " + e.getMessage(),
                    e);
        }
    }

    private static List<String> parseResponse(final String request, final List<String> lines) {
        if (!lines.isEmpty() && lines.get(0).equals(LinkControlServer.OK)) {
            return lines.subList(1, lines.size());
        }
        final String[] fields = line(lines, 0).split(" ", 3);
        if (fields.length == 3 && fields[0].equals(LinkControlServer.ERROR)) {
            throw new TransportException(RecoveryAction.valueOf(fields[1]), fields[2]);
        }
        throw malformedResponse("to '" + request + "': '" + String.join("|", lines) + "'");
    }

    private static String line(final List<String> lines, final int index) {
        if (index >= lines.size()) {
            throw malformedResponse("with only " + lines.size() + " lines");
        }
        return lines.get(index);
    }

    private static TransportException malformedResponse(final String detail) {
        return new TransportException(RecoveryAction.FAIL_BENCHMARK, "invalid link response " + detail);
    }
}
