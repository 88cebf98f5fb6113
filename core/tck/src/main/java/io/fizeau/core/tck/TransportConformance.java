package io.fizeau.core.tck;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.TransportSpec;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.settings.CommonOptions;
import io.fizeau.core.settings.ThreadingChoice;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.tck.rig.RemoteJvm;
import io.fizeau.core.tck.rig.TckConfig;
import io.fizeau.core.tck.rig.TckFixture;
import io.fizeau.core.transport.Availability;
import io.fizeau.core.transport.Guarantees;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * The technology compatibility kit (TCK), which a transport must pass for its benchmark results to be meaningful.
 *
 * <p>To run it, add JUnit and {@code io.fizeau:fizeau-tck} to the test class path, and extend this class:
 *
 * <pre>{@code
 * final class MyTransportConformanceIT extends TransportConformance {
 *     protected String spec() {
 *         return "my-transport";
 *     }
 * }
 * }</pre>
 *
 * <p>{@code fizeau check SPEC --plugin my.jar} runs the same tests without a build tool.
 *
 * <p>The transport is discovered by {@link java.util.ServiceLoader}, as in a benchmark. Tests run in each supported
 * threading mode. For a cross-process transport, the essential tests also run with the server in another JVM.
 *
 * <p>A transport's managed process is started for each server. The tests that involve only the client also run on a
 * client-only transport. An unreliable transport must deliver at least one of the messages that a test sends on loopback.
 *
 * <p>A test is skipped if it needs a guarantee that the transport does not declare, and all tests are skipped if the
 * transport is unavailable. The failure of an advisory test is a warning, which JUnit reports as a skipped test. If the
 * transport does not preserve message boundaries, the TCK adds its own framing, and still verifies that every byte
 * arrives exactly once, in order and unmodified.
 *
 * <p>Each test has a timeout. The tests of one class must run sequentially, which is JUnit's default.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(FailureTraceExtension.class)
@Timeout(value = TransportConformance.TEST_TIMEOUT_SECONDS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("tck")
public abstract class TransportConformance
        implements MessageContract,
                FlowControlContract,
                LifecycleContract,
                CloseContract,
                LivenessContract,
                HandlerContract,
                MultiConnectionContract,
                GroupContract,
                ResourceContract {
    static final long TEST_TIMEOUT_SECONDS = 90;

    /** Long enough for any host, so that only a faulty transport reaches it. */
    static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(10);

    private static final long CLOSE_TIMEOUT_SECONDS = 30;
    private static final int MIN_MESSAGE_BYTES = 64;

    private @Nullable Transports registry; // beforeAll
    private @Nullable TransportSpec parsedSpec; // beforeAll
    private @Nullable ConfiguredTransport configured; // beforeAll
    private @Nullable TckFixture fixture; // beforeEach
    private @Nullable RemoteJvm remoteJvm; // started lazily by the first test that needs it

    /**
     * Returns the spec of the transport under test, with its options and layers. The TCK sets the option {@code sends},
     * and also {@code threading} unless this spec sets it.
     */
    protected abstract String spec();

    /** Returns the registry that resolves the spec. The default contains the installed transports. */
    protected Transports transports() {
        return Transports.installed();
    }

    /** Returns the number of concurrent connections that one node must support. The default is 50. */
    @Override
    public int connectionCount() {
        return 50;
    }

    /**
     * Returns the maximum number of bytes that a connection may accept while its peer does not read, including local,
     * kernel and peer buffers. Accepting more counts as unbounded memory use. The default is 64 MiB.
     */
    @Override
    public long maxBufferedBytes() {
        return 64L << 20;
    }

    /**
     * Returns the allocation limit per echoed message after warm-up, for both sides together. The default of 16 bytes
     * tolerates occasional allocation but not one object per message. Override it if the transport must allocate.
     */
    @Override
    public int maxAllocationPerEchoBytes() {
        return 16;
    }

    /**
     * Returns the timeout of waits that have no specific limit. The default is 10 seconds. Only a faulty transport
     * reaches it, so lowering it does not speed up a run. Raise it on a slow host.
     */
    protected Duration timeout() {
        return DEFAULT_TIMEOUT;
    }

    /** {@inheritDoc} */
    @Override
    public final TckFixture fixture() {
        return Objects.requireNonNull(fixture, "no test is running");
    }

    @BeforeAll
    @Timeout(CLOSE_TIMEOUT_SECONDS)
    final void resolve() {
        registry = transports();
        parsedSpec = TransportSpec.parse(spec());
        configured = registry.resolve(parsedSpec);
        final Availability availability = configured.availability();
        Assumptions.assumeTrue(
                availability.isAvailable(), () -> spec() + " is not available here: " + availability.reason());
        final Guarantees guarantees = configured.guarantees();
        Assumptions.assumeTrue(
                guarantees.maxMessageBytes() >= MIN_MESSAGE_BYTES,
                () -> spec() + " does not send messages of at least " + MIN_MESSAGE_BYTES
                        + " bytes, which the TCK requires");
        try {
            configured.checkProcess();
        } catch (final TransportException e) {
            // The server is not part of the plug-in, which must build without it. 'fizeau check' and 'fizeau run'
            // require it.
            Assumptions.assumeFalse(configured.isClientOnly(), () -> spec() + " has no server here: " + e.getMessage());
            throw e;
        }
    }

    @BeforeEach
    final void createFixture() {
        fixture = new TckFixture(
                Objects.requireNonNull(registry),
                Objects.requireNonNull(parsedSpec),
                this::remoteJvm,
                timeout().toNanos());
    }

    @AfterEach
    @Timeout(value = CLOSE_TIMEOUT_SECONDS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    final void closeFixture() {
        final TckFixture current = fixture();
        current.close();
        current.violations().check();
    }

    @AfterAll
    @Timeout(CLOSE_TIMEOUT_SECONDS)
    final void closeRemoteJvm() {
        if (remoteJvm != null) {
            remoteJvm.close();
        }
    }

    private RemoteJvm remoteJvm() {
        if (remoteJvm == null || !remoteJvm.isAlive()) {
            remoteJvm = new RemoteJvm(spec());
        }
        return remoteJvm;
    }

    final Stream<TckConfig> allModesWithRemote() {
        return Stream.concat(allModes(), remotePairedModes());
    }

    final Stream<TckConfig> pairedModesWithRemote() {
        return Stream.concat(pairedModes(), remotePairedModes());
    }

    private Stream<TckConfig> remotePairedModes() {
        return pairedModes()
                .filter(config -> !configured().isClientOnly())
                .map(config -> new TckConfig(config.serverMode(), config.clientMode(), true));
    }

    final Stream<TckConfig> allModes() {
        return serverModes().flatMap(l -> clientModes().map(c -> new TckConfig(l.serverMode(), c.clientMode(), false)));
    }

    /** {@inheritDoc} */
    @Override
    public final Stream<TckConfig> pairedModes() {
        final List<TckConfig> serverModes = serverModes().toList();
        final List<TckConfig> clientModes = clientModes().toList();
        final Set<TckConfig> configs = new LinkedHashSet<>();
        for (int i = 0; i < Math.max(serverModes.size(), clientModes.size()); i++) {
            configs.add(new TckConfig(
                    serverModes.get(i % serverModes.size()).serverMode(),
                    clientModes.get(i % clientModes.size()).clientMode(),
                    false));
        }
        return configs.stream();
    }

    final Stream<TckConfig> clientModes() {
        final ConfiguredTransport transport = configured();
        final List<TckConfig> configs = new ArrayList<>();
        final ThreadingMode serverMode =
                modesToTest(transport.threadingSupport().server()).iterator().next();
        modesToTest(transport.threadingSupport().client())
                .forEach(mode -> configs.add(new TckConfig(serverMode, mode, false)));
        return configs.stream();
    }

    final Stream<TckConfig> serverModes() {
        final ConfiguredTransport transport = configured();
        final List<TckConfig> configs = new ArrayList<>();
        final ThreadingMode clientMode =
                modesToTest(transport.threadingSupport().client()).iterator().next();
        modesToTest(transport.threadingSupport().server())
                .forEach(mode -> configs.add(new TckConfig(mode, clientMode, false)));
        return configs.stream();
    }

    // If the spec sets a threading mode, only that mode is tested on each side that supports it.
    private Set<ThreadingMode> modesToTest(final Set<ThreadingMode> supported) {
        final ThreadingChoice choice = configured().settings().get(CommonOptions.THREADING);
        if (choice != ThreadingChoice.AUTO && supported.contains(ThreadingMode.valueOf(choice.name()))) {
            return Set.of(ThreadingMode.valueOf(choice.name()));
        }
        return supported;
    }

    private ConfiguredTransport configured() {
        return Objects.requireNonNull(configured, "not resolved");
    }
}
