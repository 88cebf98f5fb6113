package io.fizeau.core.tck;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.fizeau.core.settings.SendMode;
import io.fizeau.core.tck.rig.Await;
import io.fizeau.core.tck.rig.LocalTckServer;
import io.fizeau.core.tck.rig.ResourceSnapshot;
import io.fizeau.core.tck.rig.TckClient;
import io.fizeau.core.tck.rig.TckCommand;
import io.fizeau.core.tck.rig.TckConfig;
import io.fizeau.core.tck.rig.TckEndpoint;
import io.fizeau.core.tck.rig.TckServer;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.SendStatus;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.agrona.concurrent.IdleStrategy;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The contract of resource use: no leaks, and no allocation in steady state. */
interface ResourceContract extends ContractContext {
    /** The allocation limit per echo, for both sides together, with {@link Guarantee#ALLOCATES}. */
    int MAX_LIBRARY_ALLOCATION_BYTES = 64 << 10;

    /** The time without an echo after which the messages in flight count as lost, if the transport is unreliable. */
    long LOSS_TIMEOUT_NS = 100_000_000;

    @ParameterizedTest(name = DISPLAY_NAME)
    @MethodSource(PAIRED_MODES)
    @Advisory
    default void shouldNotLeakResources(final TckConfig config) {
        useAndClose(config); // triggers one-time initialisation
        final ResourceSnapshot before = ResourceSnapshot.take();
        final Set<Path> leakedFiles = new TreeSet<>();
        final int cycles = 2;
        for (int i = 0; i < cycles; i++) {
            leakedFiles.addAll(useAndClose(config).remainingFilesSince(before));
        }
        awaitEmpty("threads that outlive both nodes", before::newThreads);
        awaitEmpty("files that exist after both nodes were closed", () -> existing(leakedFiles));
        Await.until(
                "descriptors to be closed with the nodes",
                graceNs(),
                () -> ResourceSnapshot.take().descriptors() < before.descriptors() + cycles,
                () -> 0,
                () -> ": " + before.descriptors() + " before, "
                        + ResourceSnapshot.take().descriptors() + " after " + cycles + " nodes on each side");
    }

    @ParameterizedTest(name = DISPLAY_NAME)
    @MethodSource(PAIRED_MODES)
    default void shouldNotAllocateInSteadyState(final TckConfig config) {
        final Guarantees guarantees =
                fixture().isClientOnly() ? assumeGuarantees(config) : assumeGuarantees(config, Guarantee.DUPLEX);
        final int limitBytes =
                guarantees.has(Guarantee.ALLOCATES) ? MAX_LIBRARY_ALLOCATION_BYTES : maxAllocationPerEchoBytes();
        Assumptions.assumeTrue(
                ManagementFactory.getThreadMXBean() instanceof ThreadMXBean,
                "this JVM does not count allocation by thread");
        final LocalTckServer server = fixture()
                .startLocalServer(
                        config.serverMode(), SendMode.EACH, false, fixture().freeAddress(config.serverMode()));
        final TckClient client = fixture().openClient(config);
        final TckEndpoint endpoint = client.connect(server.address());
        final IdleStrategy idle = Await.newIdleStrategy();
        final int count = 1_000;
        double minBytesPerEcho = Double.MAX_VALUE;
        // Code allocates more until it is JIT-compiled, and the warm-up depends on the host, so repeat until the
        // timeout.
        final long startNs = System.nanoTime();
        final long warmUpNs = fixture().timeoutNs() * 3 / 2;
        while (minBytesPerEcho >= limitBytes && System.nanoTime() - startNs < warmUpNs) {
            final long beforeBytes = allocatedBytes();
            echo(client, endpoint, count, idle, guarantees.has(Guarantee.RELIABLE));
            minBytesPerEcho = Math.min(minBytesPerEcho, (allocatedBytes() - beforeBytes) / (double) count);
        }
        final double measuredBytes = minBytesPerEcho;
        assertTrue(
                minBytesPerEcho < limitBytes,
                () -> "an echo allocates " + measuredBytes + " bytes per message on both sides together; the limit is "
                        + limitBytes + " bytes. Polls that find nothing count too, also those of the listener");
    }

    private ResourceSnapshot useAndClose(final TckConfig config) {
        final TckServer server = fixture()
                .startLocalServer(
                        config.serverMode(), SendMode.EACH, false, fixture().freeAddress(config.serverMode()));
        final TckClient client = fixture().openClient(config);
        final TckEndpoint closed = client.connect(server.address());
        client.roundTrip(closed, 40);
        final TckEndpoint open = client.connect(server.address());
        client.roundTrip(open, 40);
        final ResourceSnapshot during = ResourceSnapshot.take();
        closed.connection().close();
        client.roundTrip(open, 40);
        client.close();
        server.close();
        assertEquals(
                List.of(), alive(fixture().nodeThreads()), "threads of the node's context alive after close returned");
        return during;
    }

    private static List<String> alive(final List<Thread> threads) {
        return threads.stream().filter(Thread::isAlive).map(Thread::getName).toList();
    }

    private static Set<String> existing(final Set<Path> files) {
        final Set<String> existing = new TreeSet<>();
        files.stream().filter(Files::exists).forEach(file -> existing.add(file.toString()));
        return existing;
    }

    /** Returns how long background activity may distort the resource counts. */
    private long graceNs() {
        return fixture().timeoutNs() / 2;
    }

    private void awaitEmpty(final String description, final Supplier<Set<String>> leaks) {
        Await.until("no " + description, graceNs(), () -> leaks.get().isEmpty(), () -> 0, () -> ": " + leaks.get());
    }

    private long allocatedBytes() {
        final ThreadMXBean bean = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        final Stream<Thread> all = Stream.of(
                        Stream.of(Thread.currentThread()),
                        fixture().nodeThreads().stream(),
                        fixture().testThreads().stream())
                .flatMap(threads -> threads);
        return all.filter(Thread::isAlive)
                .mapToLong(thread -> bean.getThreadAllocatedBytes(thread.getId()))
                .sum();
    }

    // Keeps 64 messages in flight so that idling does not dominate. This method does not allocate.
    private void echo(
            final TckClient client,
            final TckEndpoint endpoint,
            final int count,
            final IdleStrategy idle,
            final boolean isReliable) {
        final long start = endpoint.delivered();
        long lastCount = start;
        long lastProgressNs = System.nanoTime();
        long sent = 0;
        while (endpoint.delivered() - start < count) {
            int workCount = 0;
            if (sent < count && sent - (endpoint.delivered() - start) < 64) {
                final SendStatus status = endpoint.offer(64, TckCommand.ECHO);
                assertTrue(status == SendStatus.ACCEPTED || status == SendStatus.BACK_PRESSURED, "send failed");
                workCount = status == SendStatus.ACCEPTED ? 1 : 0;
                sent += workCount;
            }
            if (workCount == 0) {
                workCount = client.poll(endpoint);
            }
            if (endpoint.delivered() != lastCount) {
                lastCount = endpoint.delivered();
                lastProgressNs = System.nanoTime();
            } else if (System.nanoTime() - lastProgressNs > fixture().timeoutNs()) {
                throw new AssertionError("timed out waiting for " + count + " echoes; " + endpoint);
            } else if (!isReliable && System.nanoTime() - lastProgressNs > LOSS_TIMEOUT_NS) {
                sent = lastCount - start;
            }
            idle.idle(workCount);
        }
    }
}
