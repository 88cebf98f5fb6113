package io.fizeau.transports.link;

import io.fizeau.core.address.Address;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.error.TransportException.NextStep;
import io.fizeau.transports.link.impair.Impairment;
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
import java.util.Optional;

/**
 * Asks the link that another process of the run holds, see {@link LinkControl}. Each call is a connection of its own and takes a
 * fraction of a millisecond. Immutable and thread-safe. Every method throws {@link TransportException} with the link's reason, or if
 * nobody answers.
 *
 * @param socket the path of the socket, from the property {@value LinkControl#PROPERTY}.
 */
public record LinkClient(Path socket) {
    /**
     * As {@link Link#serverBind()}.
     *
     * @return the text form of an address.
     */
    public String serverBind() {
        return line(ask(LinkControl.BIND), 0);
    }

    /**
     * As {@link Link#reach(Address)}.
     *
     * @param listening where the server listens.
     * @return where to connect to.
     */
    public Address reach(final Address listening) {
        return Address.parse(line(ask(LinkControl.REACH + ' ' + listening.text()), 0));
    }

    /**
     * As {@link Link#apply(Impairment)}.
     *
     * @param impairment what is to happen from now on.
     */
    public void apply(final Impairment impairment) {
        ask(LinkControl.APPLY + ' ' + impairment.text());
    }

    /**
     * As {@link Link#blackout(Duration)}.
     *
     * @param duration how long, in whole milliseconds.
     * @return when it began and ends, by {@link System#nanoTime()} of this process too.
     */
    public Blackout blackout(final Duration duration) {
        final List<String> lines = ask(LinkControl.BLACKOUT + ' ' + duration.toMillis());
        return new Blackout(Long.parseLong(line(lines, 0)), Long.parseLong(line(lines, 1)));
    }

    /** {@return the link of this process; empty if it sends through none} */
    public static Optional<LinkClient> ofThisProcess() {
        return Optional.ofNullable(System.getProperty(LinkControl.PROPERTY))
                .filter(path -> !path.isEmpty())
                .map(path -> new LinkClient(Path.of(path)));
    }

    /** {@return the link of this process if it leads to other hosts} */
    public static Optional<LinkClient> toOtherHosts() {
        return ofThisProcess().filter(link -> !link.hosts().isEmpty());
    }

    /** {@return the hosts of the members of a group, as {@link Link#members} has them} */
    public List<List<String>> members(final int count) {
        return ask(LinkControl.MEMBERS + ' ' + count).stream()
                .map(hosts -> List.of(hosts.split(" ", -1)))
                .toList();
    }

    /** {@return the hosts, as {@link Link#hosts()} has them} */
    public List<String> hosts() {
        return ask(LinkControl.HOSTS);
    }

    /** Requests a process, which the caller destroys. If the request is rejected, it prints the reason and exits with 1. */
    public Process start(final LaunchRequest request) {
        try {
            final SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(socket));
            return new FarProcess(channel, LinkControl.START + ' ' + request.text());
        } catch (final IOException e) {
            throw new TransportException(
                    NextStep.FAIL_RUN, "no process can be started on another host: " + e.getMessage(), e);
        }
    }

    /**
     * As the notes of {@link Link#report()}.
     *
     * @return name to text, in the order of the report.
     */
    public Map<String, String> report() {
        final Map<String, String> notes = new LinkedHashMap<>();
        for (final String line : ask(LinkControl.REPORT)) {
            final int sign = line.indexOf('=');
            notes.put(line.substring(0, sign), line.substring(sign + 1));
        }
        return notes;
    }

    private List<String> ask(final String request) {
        try (SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(socket));
                BufferedReader in = new BufferedReader(Channels.newReader(channel, StandardCharsets.UTF_8))) {
            Channels.newOutputStream(channel).write((request + '\n').getBytes(StandardCharsets.UTF_8));
            return checked(request, in.lines().toList());
        } catch (final IOException | RuntimeException e) {
            if (e instanceof TransportException known) {
                throw known;
            }
            throw new TransportException(
                    NextStep.FAIL_RUN,
                    "the link at " + socket + " does not answer '" + request + "': " + e.getMessage(),
                    e);
        }
    }

    private static List<String> checked(final String request, final List<String> lines) {
        if (!lines.isEmpty() && lines.get(0).equals(LinkControl.OK)) {
            return lines.subList(1, lines.size());
        }
        final String[] words = line(lines, 0).split(" ", 3);
        if (words.length == 3 && words[0].equals(LinkControl.ERROR)) {
            throw new TransportException(NextStep.valueOf(words[1]), words[2]);
        }
        throw unintelligible("'" + request + "' with '" + String.join("|", lines) + "'");
    }

    private static String line(final List<String> lines, final int index) {
        if (index >= lines.size()) {
            throw unintelligible("with " + lines.size() + " lines only");
        }
        return lines.get(index);
    }

    private static TransportException unintelligible(final String how) {
        return new TransportException(NextStep.FAIL_RUN, "the link answers " + how);
    }
}
