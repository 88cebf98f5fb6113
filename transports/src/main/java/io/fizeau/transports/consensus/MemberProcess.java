package io.fizeau.transports.consensus;

import io.fizeau.core.address.Address;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.TransportSpec;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.settings.Idle;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.transports.link.JvmCommand;
import io.fizeau.transports.link.LaunchRequest;
import io.fizeau.transports.link.Lifeline;
import io.fizeau.transports.link.LinkClient;
import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.agrona.concurrent.IdleStrategy;

/**
 * A member of a group in a process of its own, which sleeps while there is nothing to do. It ends with the process that has started it, because
 * its standard input ends then.
 */
public final class MemberProcess implements AutoCloseable {
    private static final int POLL_LIMIT = 64;
    /** Instead of a host's place. */
    static final int HERE = -1;

    private static final String IN_MEMORY = "-";
    private static final String LISTENING = "listening ";
    /** Only the first start creates the log. On a restart, a missing log means that the node has lost its votes. */
    private static final String FIRST_START = "first-start";

    private static final String RESTART = "restart";
    private static final long END_MS = 2_000;
    private static final int MOST_STARTS = 3;

    private final List<String> arguments;
    private final int own; // where in the arguments its address stands
    private final int host; // its place among those of the link, or HERE
    private Process process;
    private Address address;

    private MemberProcess(final List<String> arguments, final int own, final int host) {
        this.arguments = arguments;
        this.own = own;
        this.host = host;
        this.process = start();
        this.address = awaitAddress();
    }

    /**
     * Starts a member, and waits until it listens.
     *
     * @param spec the transport with the group's layer, as the process that serves clients has it.
     * @param clusterId identifies the cluster in the log's header.
     * @param self the member's number.
     * @param log the file with its log, or an empty path if it keeps it in memory.
     * @param host the place of its host among those of the link, or {@link #HERE}.
     * @param address where it listens.
     * @param before where it finds each member before it.
     * @return the process, which the caller closes.
     * @throws TransportException if it does not come up.
     */
    static MemberProcess start(
            final String spec,
            final long clusterId,
            final int self,
            final Path log,
            final int host,
            final Address address,
            final List<Address> before) {
        final List<String> arguments = new ArrayList<>(List.of(
                spec, Integer.toString(self), log.toString().isEmpty() ? IN_MEMORY : log.toString(), address.text()));
        final int own = arguments.size() - 1;
        arguments.addAll(List.of(FIRST_START, Long.toString(clusterId)));
        before.forEach(other -> arguments.add(other.text()));
        return new MemberProcess(arguments, own, host);
    }

    private Process start() {
        if (host != HERE) {
            return LinkClient.ofThisProcess().orElseThrow().start(launchRequest());
        }
        try {
            return new ProcessBuilder(JvmCommand.current().commandLine(MemberProcess.class, arguments))
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
        } catch (final IOException e) {
            throw new TransportException(
                    TransportException.NextStep.FAIL_RUN, "no process for a member of the group: " + e.getMessage(), e);
        }
    }

    /** Replaces the log's path, which exists on this host only, with an ID. The coordinator chooses the remote path. */
    private LaunchRequest launchRequest() {
        final List<String> parameters = new ArrayList<>(arguments.subList(1, arguments.size()));
        final String log = parameters.get(1);
        if (!log.equals(IN_MEMORY)) {
            parameters.set(
                    1,
                    UUID.nameUUIDFromBytes(log.getBytes(StandardCharsets.UTF_8)).toString());
        }
        return new LaunchRequest(LaunchRequest.Role.CLUSTER_NODE, host, arguments.get(0), parameters);
    }

    private Address awaitAddress() {
        String last = "";
        try {
            final BufferedReader said = process.inputReader(StandardCharsets.UTF_8);
            for (String line = said.readLine(); line != null; line = said.readLine()) {
                if (line.startsWith(LISTENING)) {
                    discard(said);
                    return Address.parse(line.substring(LISTENING.length()));
                }
                last = ": " + line; // from another host, its errors come this way
            }
        } catch (final IOException e) {
            throw new TransportException(
                    TransportException.NextStep.FAIL_RUN, "a member of the group says nothing: " + e.getMessage(), e);
        }
        throw new TransportException(
                TransportException.NextStep.FAIL_RUN, "a member of the group did not start" + last);
    }

    /** JVM options such as {@code -Xlog:gc} write to standard output, and a full pipe would block the node. */
    private static void discard(final BufferedReader output) {
        final Thread reader = new Thread(
                () -> {
                    try {
                        output.transferTo(Writer.nullWriter());
                    } catch (final IOException e) {
                        // The process has exited.
                    }
                },
                "fizeau-node-output");
        reader.setDaemon(true);
        reader.start();
    }

    /** {@return where the others find it} */
    Address address() {
        return address;
    }

    /** {@return the file with its log, for tests} */
    Path log() {
        return Path.of(arguments.get(own - 1));
    }

    /** Ends it as a crash does, for tests. */
    void kill() {
        process.destroyForcibly();
    }

    /** {@return whether its process has ended} */
    boolean hasEnded() {
        return !process.isAlive();
    }

    /**
     * Starts it once more, where it was, with what its file has kept.
     *
     * @throws TransportException if it has no file, or does not come up.
     */
    void restart() {
        if (arguments.get(own - 1).equals(IN_MEMORY)) {
            throw new TransportException(
                    TransportException.NextStep.GO_ON,
                    "member " + arguments.get(own - 2)
                            + " has ended and stays away, for it has forgotten its promises: storage=file keeps them");
        }
        arguments.set(own, address.text());
        arguments.set(own + 1, RESTART);
        for (int failed = 0; hasEnded(); ) {
            process = start();
            try {
                address = awaitAddress();
            } catch (final TransportException e) {
                close(); // its output ends before it exits, and it must not count as started
                failed++; // it may have been killed again
                if (failed == MOST_STARTS) {
                    throw e;
                }
            }
        }
    }

    @Override
    public void close() {
        process.destroy();
        try {
            if (!process.waitFor(END_MS, TimeUnit.MILLISECONDS)) {
                process.destroyForcibly().waitFor();
            }
        } catch (final InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Runs a member until standard input ends.
     *
     * @param args the spec, the member's number, its log, its address, whether this is its first start, the cluster ID, and the
     *     addresses of the nodes before it.
     */
    public static void main(final String[] args) throws IOException {
        final PrintStream out = new PrintStream(new FileOutputStream(FileDescriptor.out), true, StandardCharsets.UTF_8);
        final int self = Integer.parseInt(args[1]);
        final Thread parent = new Thread(MemberProcess::endWithParent, "fizeau-parent");
        parent.setDaemon(true);
        parent.start();
        final LogStorage storage;
        try {
            storage = openStorage(args[2], args[4].equals(FIRST_START), Long.parseLong(args[5]), self);
        } catch (final TransportException e) {
            out.println(e.getMessage()); // the parent reports the last line
            return;
        }
        final NodeContext context = NodeContext.named("member-" + self, error -> System.err.println(error));
        try (Node node = Transports.installed().resolve(innermost(args[0])).open(context)) {
            if (!(node instanceof ReplicatedNode group)) {
                throw new IllegalArgumentException(args[0]);
            }
            out.println(LISTENING
                    + group.join(
                                    self,
                                    storage,
                                    Address.parse(args[3]),
                                    Stream.of(args).skip(6).map(Address::parse).toList())
                            .text());
            final IdleStrategy idle = Idle.BACKOFF.newStrategy();
            while (!Thread.currentThread().isInterrupted()) {
                idle.idle(node.poll(POLL_LIMIT));
            }
        }
    }

    private static LogStorage openStorage(
            final String log, final boolean isFirstStart, final long clusterId, final int self) {
        if (log.equals(IN_MEMORY)) {
            return LogStorage.MEMORY;
        }
        final Path file = Path.of(log);
        return isFirstStart ? FileStorage.create(file, clusterId, self) : FileStorage.open(file, clusterId, self);
    }

    /** The layers around the group are the clients' affair. */
    private static String innermost(final String spec) {
        final TransportSpec all = TransportSpec.parse(spec);
        for (int count = 1; count < all.layers().size(); count++) {
            final String inner = new TransportSpec(all.transport(), all.layers().subList(0, count)).text();
            if (ReplicationLayer.isNamed(all.layers().get(count - 1).name())) {
                return inner;
            }
        }
        return spec;
    }

    private static void endWithParent() {
        try {
            final InputStream in = Lifeline.ofThisProcess();
            while (in.read() >= 0) {
                // Nobody says anything.
            }
        } catch (final IOException e) {
            // It is gone as well.
        }
        Runtime.getRuntime().halt(0);
    }
}
