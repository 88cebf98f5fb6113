package io.fizeau.transports.uds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fizeau.core.address.HostPort;
import io.fizeau.core.address.LocalPath;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.Listener;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.transports.EchoClient;
import io.fizeau.transports.EchoServer;
import io.fizeau.transports.host.HostAssumptions;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the creation, replacement and removal of a listener's socket file. */
@Timeout(30)
class SocketFileIT {
    private static final ConnectionHandler HANDLER = (connection, buffer, offset, length) -> Delivery.CONSUMED;

    private static final Path PYTHON = Path.of("/usr/bin/python3");

    @TempDir
    private Path directory;

    @Test
    void shouldRejectAndPreserveNonSocketFile() throws IOException {
        final Path file = Files.writeString(directory.resolve("notes"), "mine");
        assertRefused(file, "the existing file is not a socket");
        assertThat(file).hasContent("mine");
        final Path link = Files.createSymbolicLink(directory.resolve("link"), file);
        assertRefused(link, "the existing file is not a socket");
        assertThat(link).isSymbolicLink();
        assertRefused(Files.createDirectory(directory.resolve("folder")), "the existing file is not a socket");
    }

    @Test
    void shouldRejectAndPreserveLiveSocket() {
        final Path file = directory.resolve("busy");
        try (EchoServer server = new EchoServer("uds", new LocalPath(file.toString()));
                EchoClient validClient = new EchoClient("uds", server.address()).awaitOpen()) {
            assertRefused(file, "another process listens there");
            validClient.roundTrip(32);
            try (EchoClient second = new EchoClient("uds", server.address()).awaitOpen()) {
                second.roundTrip(32);
            }
            assertThat(server.listener().rejectedCount()).isZero();
        }
    }

    @Test
    void shouldRejectSocketWithFullBacklog() throws IOException {
        final Path file = directory.resolve("full");
        try (ServerSocketChannel nonAccepting = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
                Node node = open()) {
            nonAccepting.bind(UnixDomainSocketAddress.of(file), 1);
            for (int i = 0; i < 4; i++) {
                node.connect(new LocalPath(file.toString()), HANDLER);
            }
            assertRefused(file, "another process listens there");
        }
    }

    @Test
    void shouldRejectSocketOfAnotherUser() throws IOException {
        final Path file = createStaleSocketFile("foreign");
        final String otherUid = "65534";
        HostAssumptions.assumeRoot();
        Files.setAttribute(file, "unix:uid", Integer.valueOf(otherUid), LinkOption.NOFOLLOW_LINKS);
        assertRefused(file, "the socket there belongs to");
        assertThat(directory).isDirectoryContaining(file::equals);
        assertThat(directory).isDirectoryNotContaining("glob:**/.f*");
    }

    @Test
    void shouldReplaceStaleSocketFile() throws IOException {
        final Path file = createStaleSocketFile("stale");
        try (EchoServer server = new EchoServer("uds", new LocalPath(file.toString()));
                EchoClient client = new EchoClient("uds", server.address()).awaitOpen()) {
            client.roundTrip(32);
        }
        assertThat(file).doesNotExist();
    }

    @Test
    void shouldRestrictFileToOwnerAndRemoveItOnClose() throws IOException {
        final Path file = directory.resolve("ours");
        try (Node node = open()) {
            final Listener listener = node.listen(new LocalPath(file.toString()), HANDLER);
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                    .isEqualTo("rw-------");
            listener.close();
            assertThat(directory).isEmptyDirectory();
        }
    }

    @Test
    void shouldNotConnectToListenerOfAnotherUser() throws IOException {
        final Path file = directory.resolve("theirs");
        HostAssumptions.assumeRoot();
        assumeTrue(Files.isExecutable(PYTHON), "needs " + PYTHON);
        final Process other = new ProcessBuilder(
                        PYTHON.toString(),
                        "-c",
                        "import os, socket, sys; s = socket.socket(socket.AF_UNIX); s.bind(sys.argv[1]);"
                                + "os.chmod(sys.argv[1], 0o666); os.setuid(65534); s.listen(5);"
                                + "print('listening', flush=True); sys.stdin.read()",
                        file.toString())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try (BufferedReader stdout = other.inputReader(StandardCharsets.US_ASCII)) {
            assertThat(stdout.readLine()).isEqualTo("listening");
            for (final String spec : new String[] {"uds", "uds?wait=block"}) {
                final List<String> errors = new CopyOnWriteArrayList<>();
                final List<CloseReason> closeReasons = new CopyOnWriteArrayList<>();
                try (Node node = Transports.installed()
                        .resolve(spec)
                        .open(NodeContext.named("test", e -> errors.add(String.valueOf(e.getMessage()))))) {
                    final Connection connection = node.connect(new LocalPath(file.toString()), new ConnectionHandler() {
                        @Override
                        public Delivery onMessage(
                                final Connection on, final DirectBuffer buffer, final int offset, final int length) {
                            return Delivery.CONSUMED;
                        }

                        @Override
                        public void onClosed(final Connection on, final CloseReason reason) {
                            closeReasons.add(reason);
                        }
                    });
                    while (closeReasons.isEmpty()) {
                        node.poll(1);
                        connection.poll(1);
                    }
                }
                assertThat(closeReasons).containsExactly(CloseReason.PROTOCOL_ERROR);
                assertThat(errors)
                        .singleElement()
                        .asString()
                        .startsWith("uds refused " + file)
                        .contains("the listening process belongs to user ");
            }
        } finally {
            other.destroy();
        }
    }

    @Test
    void shouldNotRemoveReplacedFile() throws IOException {
        final Path file = directory.resolve("replaced");
        try (Node node = open()) {
            final Listener listener = node.listen(new LocalPath(file.toString()), HANDLER);
            Files.move(file, directory.resolve("moved"));
            Files.writeString(file, "another's");
            listener.close();
            assertThat(file).hasContent("another's");
        }
    }

    @Test
    void shouldNameThePathThatIsTooLong() {
        final String path = directory.resolve("x".repeat(120)).toString();
        try (Node node = open()) {
            assertThatThrownBy(() -> node.listen(new LocalPath(path), HANDLER))
                    .isInstanceOf(TransportException.class)
                    .hasMessageContaining("bytes long: a Unix socket path is limited to 107 (108 including the NUL)");
            assertThatThrownBy(() -> node.connect(new LocalPath(path), HANDLER)).hasMessageContaining(path);
        }
    }

    @Test
    void shouldReportMissingDirectory() {
        try (Node node = open()) {
            final String path = directory.resolve("nowhere/at-all").toString();
            assertThatThrownBy(() -> node.listen(new LocalPath(path), HANDLER))
                    .isInstanceOf(TransportException.class)
                    .hasMessageContaining("cannot listen at " + path)
                    .hasMessageContaining("choose a path in an existing directory");
        }
    }

    @Test
    void shouldReportExpectedAddressForm() {
        try (Node node = open()) {
            assertThatThrownBy(() -> node.connect(new HostPort("127.0.0.1", 1), HANDLER))
                    .isInstanceOf(TransportException.class)
                    .hasMessageContaining("address 127.0.0.1:1 is not valid for uds")
                    .hasMessageContaining("for example /tmp/fizeau.sock");
        }
    }

    @Test
    void shouldCloseAsUnreachableWithoutListener() throws IOException {
        for (final Path deadPath : new Path[] {
            directory.resolve("none"), createStaleSocketFile("old"), Files.createFile(directory.resolve("f"))
        }) {
            try (EchoClient client = new EchoClient("uds", new LocalPath(deadPath.toString()))) {
                assertThat(client.awaitClosed()).isEqualTo(CloseReason.UNREACHABLE);
            }
        }
    }

    /** Creates a socket file without a listener. */
    private Path createStaleSocketFile(final String name) throws IOException {
        final Path file = directory.resolve(name);
        try (ServerSocketChannel channel = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            channel.bind(UnixDomainSocketAddress.of(file));
        }
        return file;
    }

    private static void assertRefused(final Path file, final String reason) {
        try (Node node = open()) {
            assertThatThrownBy(() -> node.listen(new LocalPath(file.toString()), HANDLER))
                    .isInstanceOf(TransportException.class)
                    .hasMessageStartingWith("address " + file + " is taken: " + reason)
                    .hasMessageEndingWith("; choose another path")
                    .hasMessageNotContaining("\n");
        }
    }

    private static Node open() {
        return Transports.installed().resolve("uds").open(NodeContext.named("test", e -> {}));
    }
}
