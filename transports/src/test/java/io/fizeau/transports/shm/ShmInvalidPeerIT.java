package io.fizeau.transports.shm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import io.fizeau.core.address.LocalPath;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.transports.EchoClient;
import io.fizeau.transports.EchoServer;
import io.fizeau.transports.host.HostAssumptions;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that occupied paths, invalid files and corrupt rings are rejected with a one-line error, without affecting
 * other peers.
 */
@Timeout(60)
@EnabledOnOs(value = OS.LINUX, disabledReason = "shm needs Linux")
@Tag("ci")
class ShmInvalidPeerIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int OTHER_UID = 54_321;
    private static final int MAX_MESSAGE = ShmTransport.MAX_MESSAGE.defaultValue();

    @TempDir
    private Path directory;

    private Path listenerPath;
    private ProcessIdentity self;

    @BeforeEach
    void prepare() throws IOException {
        listenerPath = directory.resolve("listener");
        self = ProcessIdentity.self();
    }

    /** Something other than a listener at a listener's address. */
    enum OccupiedPath {
        FILE {
            @Override
            void create(final Path listenerPath) throws IOException {
                Files.writeString(listenerPath, "notes");
            }
        },
        EMPTY_DIRECTORY {
            @Override
            void create(final Path listenerPath) throws IOException {
                createPrivateDirectory(listenerPath);
            }
        },
        WORLD_WRITABLE_DIRECTORY {
            @Override
            void create(final Path listenerPath) throws IOException {
                Files.createDirectory(listenerPath);
                Files.setPosixFilePermissions(listenerPath, PosixFilePermissions.fromString("rwxrwxrwx"));
            }
        },
        LINK {
            @Override
            void create(final Path listenerPath) throws IOException {
                Files.createSymbolicLink(
                        listenerPath, createPrivateDirectory(listenerPath.resolveSibling("elsewhere")));
            }
        },
        TRUNCATED {
            @Override
            void create(final Path listenerPath) throws IOException {
                write(createPrivateDirectory(listenerPath).resolve("listener"), new byte[16]);
            }
        },
        GARBAGE {
            @Override
            void create(final Path listenerPath) throws IOException {
                final byte[] garbage = new byte[72];
                new Random(7).nextBytes(garbage);
                write(createPrivateDirectory(listenerPath).resolve("listener"), garbage);
            }
        },
        PIPE {
            @Override
            void create(final Path listenerPath) throws IOException {
                mkfifo(createPrivateDirectory(listenerPath).resolve("listener"));
            }
        },
        OWNED_BY_OTHER_USER {
            @Override
            void create(final Path listenerPath) throws IOException {
                createPrivateDirectory(listenerPath);
                chownToOtherUser(listenerPath);
            }
        };

        abstract void create(Path listenerPath) throws IOException;
    }

    @ParameterizedTest
    @EnumSource(OccupiedPath.class)
    void shouldRefuseToListenAtOccupiedPath(final OccupiedPath occupant) throws IOException {
        occupant.create(listenerPath);
        assertThatExceptionOfType(TransportException.class)
                .isThrownBy(() -> new EchoServer("shm", new LocalPath(listenerPath.toString())).close())
                .withMessageContaining(listenerPath.toString())
                .withMessageContaining("is occupied")
                .withMessageNotContaining("\n");
        try (var left = Files.list(directory)) {
            assertThat(left.filter(file -> !file.endsWith("elsewhere"))).containsExactly(listenerPath);
        }
    }

    @ParameterizedTest
    @EnumSource(OccupiedPath.class)
    void shouldNotConnectToInvalidListener(final OccupiedPath occupant) throws IOException {
        occupant.create(listenerPath);
        final Queue<Throwable> errors = new ConcurrentLinkedQueue<>();
        assertThat(connectAndAwaitClose(errors)).isEqualTo(CloseReason.UNREACHABLE);
        assertThat(errors)
                .singleElement()
                .satisfies(error -> assertThat(error)
                        .hasMessageContaining(listenerPath.toString())
                        .hasMessageNotContaining("\n"));
    }

    @Test
    void shouldReplaceDeadListener() throws Exception {
        final Process dead = new ProcessBuilder("true").start();
        dead.waitFor();
        final ProcessIdentity owner = new ProcessIdentity(dead.pid(), self.startTicks(), self.pidNamespace());
        final ListenerDirectory left =
                ListenerDirectory.create(new LocalPath(listenerPath.toString()), MAX_MESSAGE, owner);
        final Queue<Throwable> errors = new ConcurrentLinkedQueue<>();
        assertThat(connectAndAwaitClose(errors)).isEqualTo(CloseReason.UNREACHABLE);
        assertThat(errors).isEmpty();

        try (EchoServer server = new EchoServer("shm", new LocalPath(listenerPath.toString()));
                EchoClient client = new EchoClient("shm", server.address()).awaitOpen()) {
            client.roundTrip(32);
        }
        assertThat(Files.exists(listenerPath)).isFalse();
        ListenerDirectory.deregister(left);
    }

    @Test
    void shouldNotReplaceLiveListener() {
        try (EchoServer server = new EchoServer("shm", new LocalPath(listenerPath.toString()));
                EchoClient validClient = new EchoClient("shm", server.address()).awaitOpen()) {
            assertThatExceptionOfType(TransportException.class)
                    .isThrownBy(() -> new EchoServer("shm", server.address()).close())
                    .withMessageContaining("is taken");
            validClient.roundTrip(32);
        }
    }

    /** An invalid file with the name of a connect request. */
    enum InvalidShmRequest {
        EMPTY {
            @Override
            void create(final Path request) throws IOException {
                write(request, new byte[0]);
            }
        },
        GARBAGE {
            @Override
            void create(final Path request) throws IOException {
                final byte[] garbage = new byte[1 << 20];
                new Random(8).nextBytes(garbage);
                write(request, garbage);
            }
        },
        TRUNCATED {
            @Override
            void create(final Path request) throws IOException {
                writeRequest(request, MAX_MESSAGE, memory().descriptor());
                truncate(request, 20);
            }
        },
        WRONG_MAX_MESSAGE {
            @Override
            void create(final Path request) throws IOException {
                writeRequest(request, MAX_MESSAGE / 2, memory().descriptor());
            }
        },
        MEMORY_TOO_SMALL {
            @Override
            void create(final Path request) throws IOException {
                writeRequest(
                        request,
                        MAX_MESSAGE,
                        SealedMemory.create(ShmLayout.PAGE_BYTES).descriptor());
            }
        },
        UNSEALED_MEMORY {
            @Override
            void create(final Path request) throws IOException {
                final int unsealed = SealedMemory.MemfdCalls.memfd_create("unsealed", 2);
                SealedMemory.MemfdCalls.fallocate(unsealed, 0, 0, ShmLayout.connectionBytes(MAX_MESSAGE));
                writeRequest(request, MAX_MESSAGE, unsealed);
            }
        },
        REGULAR_FILE_AS_MEMORY {
            @Override
            void create(final Path request) throws IOException {
                final Path file = request.resolveSibling("file");
                write(file, new byte[(int) ShmLayout.connectionBytes(MAX_MESSAGE)]);
                writeRequest(request, MAX_MESSAGE, SealedMemory.MemfdCalls.open(file.toString(), 2));
            }
        },
        LINK {
            @Override
            void create(final Path request) throws IOException {
                final Path elsewhere = request.resolveSibling("elsewhere");
                writeRequest(elsewhere, MAX_MESSAGE, memory().descriptor());
                Files.createSymbolicLink(request, elsewhere);
            }
        },
        PIPE {
            @Override
            void create(final Path request) throws IOException {
                mkfifo(request);
            }
        },
        DIRECTORY {
            @Override
            void create(final Path request) throws IOException {
                createPrivateDirectory(request);
            }
        },
        WORLD_WRITABLE {
            @Override
            void create(final Path request) throws IOException {
                writeRequest(request, MAX_MESSAGE, memory().descriptor());
                Files.setPosixFilePermissions(request, PosixFilePermissions.fromString("rw-rw-rw-"));
            }
        },
        OWNED_BY_OTHER_USER {
            @Override
            void create(final Path request) throws IOException {
                writeRequest(request, MAX_MESSAGE, memory().descriptor());
                chownToOtherUser(request);
            }
        };

        abstract void create(Path request) throws IOException;
    }

    @ParameterizedTest
    @EnumSource(InvalidShmRequest.class)
    void shouldRejectAndCountInvalidRequest(final InvalidShmRequest request) throws IOException {
        try (EchoServer server = new EchoServer("shm", new LocalPath(listenerPath.toString()));
                EchoClient validClient = new EchoClient("shm", server.address()).awaitOpen()) {
            validClient.roundTrip(32);
            final Path name = listenerPath.resolve("1-1" + ListenerDirectory.REQUEST_SUFFIX);
            request.create(name);
            ringDoorbell();
            await().atMost(TIMEOUT).until(() -> server.listener().rejectedCount() == 1);
            validClient.roundTrip(32);
            await().atMost(TIMEOUT).until(() -> Files.notExists(name));
            assertThat(server.listener().acceptedCount()).isEqualTo(1);
            assertThat(server.errors())
                    .singleElement()
                    .satisfies(error -> assertThat(error)
                            .hasMessageContaining("shm refused a peer at " + listenerPath)
                            .hasMessageNotContaining("\n"));
            assertThat(server.closeReasons())
                    .as("the handler never saw it open")
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"shm", "shm?threading=internal"})
    void shouldCloseAndCountPeerThatCorruptsRing(final String spec) throws IOException {
        try (EchoServer server = new EchoServer(spec, new LocalPath(listenerPath.toString()));
                EchoClient validClient = new EchoClient("shm", server.address()).awaitOpen();
                MaliciousClient malicious = new MaliciousClient()) {
            validClient.roundTrip(32);
            malicious.awaitAccepted();
            malicious.ring.putInt(Integer.BYTES, RingReader.MESSAGE_TYPE);
            malicious.ring.putIntRelease(0, Integer.MAX_VALUE);
            assertClosedAndCounted(server, validClient);
        }
    }

    /** Accessing a truncated mapping raises SIGBUS, which would crash the JVM. */
    @Test
    void shouldShareOnlyMemorySealedAgainstTruncation() throws IOException {
        try (EchoServer server = new EchoServer("shm", new LocalPath(listenerPath.toString()));
                MaliciousClient malicious = new MaliciousClient()) {
            malicious.awaitAccepted();
            final Path memory = Path.of("/proc/self/fd", Integer.toString(malicious.memory.descriptor()));
            assertThatExceptionOfType(IOException.class).isThrownBy(() -> truncate(memory, 0));
            final Path page = Path.of(
                    "/proc/self/fd",
                    Integer.toString(ListenerDirectory.read(listenerPath).descriptor()));
            assertThatExceptionOfType(IOException.class).isThrownBy(() -> truncate(page, 0));
            assertThat(server.closeReasons()).isEmpty();
        }
    }

    private static void assertClosedAndCounted(final EchoServer server, final EchoClient validClient) {
        await().atMost(TIMEOUT).until(() -> server.listener().rejectedCount() == 1);
        await().atMost(TIMEOUT).until(() -> !server.closeReasons().isEmpty());
        assertThat(server.closeReasons()).containsExactly(CloseReason.PROTOCOL_ERROR);
        assertThat(server.errors())
                .anySatisfy(error -> assertThat(error)
                        .hasMessageContaining("shm refused a connection at ")
                        .hasMessageNotContaining("\n"));
        validClient.roundTrip(32);
    }

    @Test
    void shouldLeaveNoFilesWhenConnectIsAbandoned() throws IOException {
        final Node listening = open(new ConcurrentLinkedQueue<>()); // never polled
        listening.listen(
                new LocalPath(listenerPath.toString()), (connection, buffer, offset, length) -> Delivery.CONSUMED);
        try (Node node = open(new ConcurrentLinkedQueue<>())) {
            final Connection connection = node.connect(
                    new LocalPath(listenerPath.toString()), (from, buffer, offset, length) -> Delivery.CONSUMED);
            assertThat(connection.state()).isEqualTo(ConnectionState.CONNECTING);
            assertThat(filesIn(listenerPath)).hasSize(2);
            connection.close();
            assertThat(filesIn(listenerPath)).hasSize(1);
        }
        listening.close();
        assertThat(filesIn(directory)).isEmpty();
    }

    @Test
    void shouldRemoveRequestsOfDeadProcess() throws Exception {
        final Process dead = new ProcessBuilder("true").start();
        dead.waitFor();
        try (EchoServer server = new EchoServer("shm", new LocalPath(listenerPath.toString()))) {
            final Path pendingFile = listenerPath.resolve(dead.pid() + "-1.pending");
            write(pendingFile, new byte[100]);
            final Path request = listenerPath.resolve(dead.pid() + "-2" + ListenerDirectory.REQUEST_SUFFIX);
            new RendezvousFile(
                            RendezvousFileKind.CONNECTION,
                            MAX_MESSAGE,
                            new ProcessIdentity(dead.pid(), 1, self.pidNamespace()),
                            1)
                    .write(request);
            ringDoorbell();
            await().atMost(TIMEOUT).until(() -> Files.notExists(pendingFile) && Files.notExists(request));
            assertThat(server.listener().acceptedCount()).isZero();
            assertThat(server.listener().rejectedCount()).isZero();
        }
    }

    @Test
    void shouldRestrictPermissionsToOwner() throws IOException {
        try (EchoServer server = new EchoServer("shm", new LocalPath(listenerPath.toString()))) {
            assertThat(server.address()).isEqualTo(new LocalPath(listenerPath.toString()));
            assertThat(Files.getPosixFilePermissions(listenerPath))
                    .isEqualTo(PosixFilePermissions.fromString("rwx------"));
            assertThat(filesIn(listenerPath))
                    .isNotEmpty()
                    .allSatisfy(file -> assertThat(Files.getPosixFilePermissions(file))
                            .isEqualTo(PosixFilePermissions.fromString("rw-------")));
        }
    }

    private CloseReason connectAndAwaitClose(final Queue<Throwable> errors) {
        try (Node node = open(errors)) {
            final Connection connection = node.connect(
                    new LocalPath(listenerPath.toString()), (from, buffer, offset, length) -> Delivery.CONSUMED);
            await().atMost(TIMEOUT).until(() -> {
                node.poll(1);
                return connection.closeReason() != null;
            });
            return connection.closeReason();
        }
    }

    private static Node open(final Queue<Throwable> errors) {
        return Transports.installed().resolve("shm").open(NodeContext.named("node", errors::add));
    }

    private static List<Path> filesIn(final Path directory) throws IOException {
        try (var files = Files.list(directory)) {
            return files.toList();
        }
    }

    private static Path createPrivateDirectory(final Path directory) throws IOException {
        return Files.createDirectory(
                directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }

    private static void write(final Path file, final byte[] bytes) throws IOException {
        Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.write(file, bytes);
    }

    private void ringDoorbell() throws IOException {
        try (SealedMemory page = ListenerDirectory.read(listenerPath).openMemory()) {
            page.write(ByteBuffer.allocate(Long.BYTES).putLong(0, System.nanoTime()), ShmLayout.DOORBELL_OFFSET);
        }
    }

    private static SealedMemory memory() throws IOException {
        return SealedMemory.create(ShmLayout.connectionBytes(MAX_MESSAGE));
    }

    private static void writeRequest(final Path file, final int maxMessageBytes, final int descriptor)
            throws IOException {
        new RendezvousFile(RendezvousFileKind.CONNECTION, maxMessageBytes, ProcessIdentity.self(), descriptor)
                .write(file);
    }

    private static void truncate(final Path file, final long bytes) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.truncate(bytes);
        }
    }

    private static void mkfifo(final Path path) throws IOException {
        try {
            assertThat(new ProcessBuilder("mkfifo", "-m", "600", path.toString())
                            .start()
                            .waitFor())
                    .isZero();
        } catch (final InterruptedException e) {
            throw new IOException(e);
        }
    }

    private static void chownToOtherUser(final Path path) throws IOException {
        HostAssumptions.assumeRoot();
        Files.setAttribute(path, "unix:uid", OTHER_UID);
    }

    /** A client that writes arbitrary data to its ring. */
    private final class MaliciousClient implements AutoCloseable {
        private final SealedMemory memory = memory();
        private final UnsafeBuffer header = new UnsafeBuffer(memory.map());
        private final UnsafeBuffer ring =
                new UnsafeBuffer(header, ShmLayout.PAGE_BYTES, ShmLayout.ringBytes(MAX_MESSAGE));

        MaliciousClient() throws IOException {
            ListenerDirectory.submitRequest(
                    listenerPath,
                    ListenerDirectory.read(listenerPath),
                    new RendezvousFile(RendezvousFileKind.CONNECTION, MAX_MESSAGE, self, memory.descriptor()));
        }

        void awaitAccepted() {
            await().atMost(TIMEOUT)
                    .until(() -> header.getIntVolatile(ShmLayout.SERVER_STATE_OFFSET) == ShmRings.ACCEPTED);
        }

        @Override
        public void close() {
            memory.close();
        }
    }
}
