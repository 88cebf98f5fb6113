package io.fizeau.transports.shm;

import io.fizeau.core.address.Address;
import io.fizeau.core.address.LocalPath;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.settings.StandardOptions;
import io.fizeau.core.transport.Availability;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.IoModel;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.WireProtocol;
import io.fizeau.transports.loop.BaseTransport;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Shared memory between two processes of the same user. Each connection has one mapping with an Agrona one-to-one ring
 * buffer per direction. The message path has no system calls and no intermediary.
 *
 * <p>Addresses are paths. A listener creates a private directory there, preferably under {@code /dev/shm}. Client and
 * server must use the same {@code maxMessage}. They must also share a PID namespace, because peer death is detected
 * through /proc; a stopped peer is not considered dead.
 */
public final class ShmTransport extends BaseTransport {
    /** The maximum message length. */
    static final Option<Integer> MAX_MESSAGE =
            StandardOptions.maxMessage(64 << 10, ShmLayout.MIN_MESSAGE_LIMIT_BYTES, ShmLayout.MAX_MESSAGE_LIMIT_BYTES);

    /**
     * The liveness timeout. It covers up to 16 polls of 100 ms each between two clock reads, plus the liveness check
     * interval.
     */
    private static final long LIVENESS_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(2);

    /** Creates the transport. Called by the service loader. */
    public ShmTransport() {
        super(
                "shm",
                "shared memory IPC with two ring buffers per connection",
                List.of(MAX_MESSAGE, StandardOptions.CONNECT_TIMEOUT));
    }

    @Override
    public WireProtocol wireProtocol() {
        return WireProtocol.OTHER;
    }

    @Override
    public Guarantees guarantees(final Settings settings) {
        return reliableGuarantees(
                        settings.get(MAX_MESSAGE), LIVENESS_TIMEOUT_NS, Guarantee.DUPLEX, Guarantee.CROSSES_PROCESSES)
                .with(IoModel.POLLED_CONCURRENT);
    }

    @Override
    public Availability availability(final Settings settings) {
        return ShmFileSystem.availability();
    }

    @Override
    public long mappedBytesPerClient(final Settings settings) {
        return ShmLayout.connectionBytes(settings.get(MAX_MESSAGE));
    }

    @Override
    public Address loopbackAddress(final Settings settings) {
        return new LocalPath(ShmFileSystem.newPath().toString());
    }

    @Override
    public Node open(final Settings settings, final NodeContext context) {
        final ProcessIdentity self;
        try {
            self = ProcessIdentity.self();
            ShmFileSystem.removeStaleDirectories(self);
        } catch (final IOException e) {
            throw new TransportException(RecoveryAction.FAIL_BENCHMARK, "shm cannot run here: " + e.getMessage(), e);
        }
        final ShmNode node = new ShmNode(
                settings.get(MAX_MESSAGE),
                settings.get(StandardOptions.CONNECT_TIMEOUT).toNanos(),
                self,
                threadingModeOf(settings),
                context);
        return applyThreadingMode(node, settings, context);
    }
}
