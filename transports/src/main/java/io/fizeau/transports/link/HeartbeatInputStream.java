package io.fizeau.transports.link;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;

/**
 * The standard input of a remotely started process, with a watchdog. A broken connection can go unnoticed, so the
 * parent sends an empty line as a heartbeat every second, and the process exits after several seconds without a
 * heartbeat.
 */
public final class HeartbeatInputStream extends FilterInputStream {
    /** The system property that marks a process started from another host. */
    public static final String PROPERTY = "fizeau.heartbeat";

    /** The command for a graceful shutdown. */
    public static final String STOP_COMMAND = "stop";

    /** The exit status after the parent is lost. It equals the exit status after SIGHUP. */
    public static final int PARENT_LOST_STATUS = 129;

    private static final int INTERRUPTED_STATUS = 130;
    private static final int HEARTBEAT_TIMEOUT_S = 8;

    private volatile boolean hasReceived;

    private HeartbeatInputStream(final InputStream in) {
        super(in);
    }

    /**
     * Returns the standard input of this process, with the watchdog if the process was started remotely. Call once; the
     * caller must keep reading the stream.
     */
    public static InputStream standardInput() {
        return Boolean.getBoolean(PROPERTY) ? startWatchdog() : System.in;
    }

    private static InputStream startWatchdog() {
        final HeartbeatInputStream stream = new HeartbeatInputStream(System.in);
        startDaemon("fizeau-heartbeat", stream::runWatchdog);
        return stream;
    }

    /**
     * Exits this process when its parent exits, becomes unreachable or sends a command. For processes that do not
     * otherwise read standard input.
     */
    public static void exitWithParent() {
        final InputStream in = startWatchdog();
        startDaemon("fizeau-heartbeat", () -> {
            int octet = '\n';
            try {
                while (octet == '\n') {
                    octet = in.read();
                }
            } catch (final IOException e) {
                octet = -1;
            }
            System.exit(octet < 0 ? PARENT_LOST_STATUS : INTERRUPTED_STATUS);
        });
    }

    /**
     * Sends a heartbeat to a remote process every second until it exits or its input closes. Other lines must be sent
     * with {@link #sendLine}.
     */
    public static void startHeartbeats(final Process process) {
        startDaemon("fizeau-heartbeat", () -> {
            try {
                while (!process.waitFor(1, TimeUnit.SECONDS)) {
                    sendLine(process, "");
                }
            } catch (final IOException e) {
                // The standard input of the process was closed in order to stop the process.
            } catch (final InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    /** Sends a line to a process that receives heartbeats. Thread-safe. */
    public static void sendLine(final Process process, final String line) throws IOException {
        final OutputStream out = process.getOutputStream();
        synchronized (out) {
            out.write((line + '\n').getBytes(StandardCharsets.UTF_8));
            out.flush();
        }
    }

    /**
     * Runs the watchdog. It counts checks instead of elapsed time, so that a pause of this host does not cause a false
     * timeout.
     */
    private void runWatchdog() {
        int silentSeconds = 0;
        while (silentSeconds < HEARTBEAT_TIMEOUT_S) {
            try {
                TimeUnit.SECONDS.sleep(1);
            } catch (final InterruptedException e) {
                return;
            }
            silentSeconds = hasReceived ? 0 : silentSeconds + 1;
            hasReceived = false;
        }
        System.err.println("no heartbeat from the parent host for " + HEARTBEAT_TIMEOUT_S + " s");
        System.exit(PARENT_LOST_STATUS);
    }

    /** Starts a daemon thread. */
    static void startDaemon(final String name, final Runnable task) {
        final Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public int read() throws IOException {
        final int octet = super.read();
        hasReceived = true;
        return octet;
    }

    @Override
    public int read(final byte[] bytes, final int offset, final int length) throws IOException {
        final int count = super.read(bytes, offset, length);
        hasReceived = true;
        return count;
    }
}
