package io.fizeau.plugins.aeron;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.address.PortRange;
import io.fizeau.core.cluster.ClusterContext;
import io.fizeau.core.host.AllowedPorts;
import io.fizeau.transports.aeron.DriverDirectories;
import io.fizeau.transports.aeron.DriverDirectory;
import java.net.InetAddress;
import org.agrona.CloseHelper;

/**
 * The embedded media driver of a node or client. Aeron Cluster sends endpoints from one process to another, but behind the
 * emulated link each process reaches a peer at a different address. All endpoints therefore use names, which each driver
 * resolves for its own process.
 */
final class ClusterDriver implements AutoCloseable {
    private static final String HOST_PREFIX = "fizeau-process-";
    /** Keeps the buffers of a cluster small. A term limits a message to an eighth of its length. */
    private static final int TERM_BYTES = 1 << 20;

    private static final int TIMER_CHECKS_PER_TIMEOUT = 10;

    private final DriverDirectory directory = DriverDirectories.create();
    private final MediaDriver driver;

    ClusterDriver(final ClusterContext context) {
        final long electionTimeoutNs = context.config().electionTimeoutNs();
        final PortRange ports = AllowedPorts.range();
        try {
            // DriverDirectory.launch takes the classes of the harness's Aeron, which is another release.
            this.driver = MediaDriver.launch(new MediaDriver.Context()
                    .aeronDirectoryName(directory.path().toString())
                    .dirDeleteOnStart(true)
                    .threadingMode(ThreadingMode.SHARED)
                    .sharedIdleStrategy(context.idleMode().newStrategy())
                    // With the defaults of 5 s and 1 s, a lingering replay would block the next catch-up for seconds.
                    .publicationLingerTimeoutNs(electionTimeoutNs / 2)
                    .timerIntervalNs(electionTimeoutNs / TIMER_CHECKS_PER_TIMEOUT)
                    .termBufferSparseFile(true)
                    .publicationTermBufferLength(TERM_BYTES)
                    .ipcTermBufferLength(TERM_BYTES)
                    .receiverPortManager(ports.isAny() ? null : new RangePortManager(ports, context))
                    .nameResolver((name, parameter, isReResolution) -> resolve(context, name)));
        } catch (final RuntimeException e) {
            directory.close();
            throw e;
        }
    }

    /** Returns the name of a node's host, or of the client's. */
    static String hostName(final int processId) {
        return HOST_PREFIX + processId;
    }

    /** Returns a channel with a port of this process that the driver selects. */
    static String ephemeralChannel(final ClusterContext context) {
        return "aeron:udp?endpoint=" + hostName(context.selfId()) + ":0";
    }

    String directoryName() {
        return directory.path().toString();
    }

    @Override
    public void close() {
        CloseHelper.closeAll(driver, directory);
    }

    private static InetAddress resolve(final ClusterContext context, final String name) {
        final HostPort address = name.startsWith(HOST_PREFIX)
                ? context.addresses().get(Integer.parseInt(name.substring(HOST_PREFIX.length())))
                : new HostPort(name, 0);
        return address.resolve().getAddress();
    }
}
