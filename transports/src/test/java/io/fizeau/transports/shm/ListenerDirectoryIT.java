package io.fizeau.transports.shm;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.core.address.LocalPath;
import io.fizeau.core.error.TransportException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a listener's directory is removed only by that listener or after its death, even under races. */
@Timeout(60)
@EnabledOnOs(value = OS.LINUX, disabledReason = "shm needs Linux")
class ListenerDirectoryIT {
    private static final int MAX_MESSAGE = ShmLayout.MIN_MESSAGE_LIMIT_BYTES;
    private static final int ROUNDS = 100;
    private static final int THREADS = 2;

    @TempDir
    private Path directory;

    private Path listenerPath;
    private ProcessIdentity self;

    @BeforeEach
    void prepare() throws IOException {
        listenerPath = directory.resolve("listener");
        self = ProcessIdentity.self();
    }

    @Test
    void shouldRestoreDirectoryOfLiveListener() throws IOException {
        final ListenerDirectory liveListener = create(self);
        final RendezvousFile listenerFile = ListenerDirectory.read(listenerPath);
        assertThat(ListenerDirectory.removeIfDead(listenerPath, self)).isFalse();
        assertThat(ListenerDirectory.read(listenerPath)).isEqualTo(listenerFile);
        liveListener.close();
        assertThat(filesIn(directory)).isEmpty();
    }

    @Test
    void shouldRemoveStaleDirectoryIdempotently() throws Exception {
        ListenerDirectory.deregister(create(dead()));
        assertThat(ListenerDirectory.removeIfDead(listenerPath, self)).isTrue();
        assertThat(ListenerDirectory.removeIfDead(listenerPath, self)).isTrue();
        assertThat(filesIn(directory)).isEmpty();
    }

    @Test
    void shouldNotRemoveDirectoryOfSuccessor() throws IOException {
        final ListenerDirectory first = create(self);
        ListenerDirectory.delete(listenerPath);
        final ListenerDirectory second = create(self);
        final RendezvousFile listenerFile = ListenerDirectory.read(listenerPath);
        first.close();
        assertThat(ListenerDirectory.read(listenerPath)).isEqualTo(listenerFile);
        second.close();
        assertThat(filesIn(directory)).isEmpty();
    }

    @Test
    void shouldLetExactlyOneListenerReplaceDeadOne() throws Exception {
        final ProcessIdentity dead = dead();
        final CyclicBarrier start = new CyclicBarrier(THREADS);
        final Callable<ListenerDirectory> listening = () -> {
            start.await();
            try {
                return create(self);
            } catch (final TransportException e) {
                assertThat(e).hasMessageContaining("is taken");
                return null;
            }
        };
        final ExecutorService threads = Executors.newFixedThreadPool(THREADS);
        try {
            for (int round = 0; round < ROUNDS; round++) {
                ListenerDirectory.deregister(create(dead));
                final List<ListenerDirectory> created = new ArrayList<>();
                for (final Future<ListenerDirectory> each : threads.invokeAll(List.of(listening, listening))) {
                    if (each.get() != null) {
                        created.add(each.get());
                    }
                }
                assertThat(created).hasSize(1);
                assertThat(ListenerDirectory.read(listenerPath).owner()).isEqualTo(self);
                created.get(0).close();
                assertThat(filesIn(directory)).isEmpty();
            }
        } finally {
            threads.shutdownNow();
        }
    }

    private ListenerDirectory create(final ProcessIdentity owner) {
        return ListenerDirectory.create(new LocalPath(listenerPath.toString()), MAX_MESSAGE, owner);
    }

    private ProcessIdentity dead() throws Exception {
        final Process dead = new ProcessBuilder("true").start();
        dead.waitFor();
        return new ProcessIdentity(dead.pid(), self.startTicks(), self.pidNamespace());
    }

    private static List<Path> filesIn(final Path directory) throws IOException {
        try (var files = Files.list(directory)) {
            return files.toList();
        }
    }
}
