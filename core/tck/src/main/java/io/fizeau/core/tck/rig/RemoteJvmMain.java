package io.fizeau.core.tck.rig;

import io.fizeau.core.address.Address;
import io.fizeau.core.registry.TransportSpec;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.settings.SendMode;
import io.fizeau.core.settings.ThreadingMode;
import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The main class of the remote JVM, which starts servers and clients on request. Each request line gets one response
 * line that starts with {@code ok} or {@code error}. It exits at the end of its input, and therefore with its parent.
 */
public final class RemoteJvmMain {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);

    private final TckFixture fixture;
    private final List<LocalTckServer> servers = new ArrayList<>();
    private final List<TckEndpoint> endpoints = new ArrayList<>();

    private RemoteJvmMain(final String spec) {
        fixture = new TckFixture(
                Transports.installed(),
                TransportSpec.parse(spec),
                () -> {
                    throw new IllegalStateException("the remote JVM cannot start another one");
                },
                TIMEOUT_NS);
    }

    /**
     * Serves requests until the end of standard input.
     *
     * @param args the transport's spec.
     * @throws IOException if standard input cannot be read.
     */
    public static void main(final String[] args) throws IOException {
        final RemoteJvmMain peer = new RemoteJvmMain(args[0]);
        final BufferedReader in = new BufferedReader(
                new InputStreamReader(new FileInputStream(FileDescriptor.in), StandardCharsets.UTF_8));
        final PrintStream out = new PrintStream(new FileOutputStream(FileDescriptor.out), true, StandardCharsets.UTF_8);
        // Keep the output of libraries out of the response stream.
        System.setOut(new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8));
        String line = in.readLine();
        while (line != null) {
            out.println(peer.handleRequest(line));
            line = in.readLine();
        }
        peer.fixture.close();
        Runtime.getRuntime().halt(0); // also stops threads that a transport leaked
    }

    private String handleRequest(final String line) {
        try {
            final String[] fields = line.split(" ", 3);
            return switch (fields[0]) {
                case "serve" -> serve(ThreadingMode.valueOf(fields[1]));
                case "connect" -> connect(ThreadingMode.valueOf(fields[1]), Address.parse(fields[2]));
                default -> RemoteJvm.OK + execute(fields[0], servers.get(Integer.parseInt(fields[1])));
            };
        } catch (final RuntimeException | AssertionError e) {
            return (RemoteJvm.ERROR + e).replace('\n', ' ');
        }
    }

    private String serve(final ThreadingMode mode) {
        final LocalTckServer server = fixture.startLocalServer(mode, SendMode.EACH, false, fixture.freeAddress(mode));
        servers.add(server);
        return RemoteJvm.OK + (servers.size() - 1) + ' ' + server.address().text();
    }

    private static String execute(final String verb, final LocalTckServer server) {
        switch (verb) {
            case "stats" -> {
                return server.stats().toLine();
            }
            case "steps" -> {
                return server.trace().replace("\n", RemoteJvm.LINE_SEPARATOR);
            }
            case "hold" -> server.setPaused(true);
            case "release" -> server.setPaused(false);
            case "close-listener" -> server.closeListener();
            case "close" -> server.close();
            default -> throw new IllegalArgumentException("unknown request " + verb);
        }
        return verb;
    }

    // A caller-driven node needs a polling thread to keep its connection alive.
    private String connect(final ThreadingMode mode, final Address address) {
        final TckClient client = fixture.openClient(mode, SendMode.EACH);
        final TckEndpoint endpoint = client.connect(address);
        endpoints.add(endpoint);
        client.roundTrip(endpoint, 64);
        if (mode == ThreadingMode.CALLER) {
            fixture.newThread(() -> client.pollUntilClosed(endpoint)).start();
        }
        return RemoteJvm.OK + "connected";
    }
}
