package io.fizeau.bench.server;

import io.fizeau.bench.common.pin.PinnedThreads;
import io.fizeau.core.error.TransportException;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Halts the process if a transport hangs during shutdown or if the heap is exhausted, in which case the JVM no longer
 * handles signals. All resources needed to halt are preallocated. Thread-safe.
 */
public final class Watchdog {
    /** The exit status of a halted process. */
    public static final int EXIT_STATUS = 1;

    /** The size of the test allocation; comfortably more than the JVM needs to handle a signal. */
    private static final int MIN_FREE_HEAP_BYTES = 16 << 10;

    private static final byte[] OUT_OF_MEMORY_MESSAGE = ("The server is out of memory and exits. Increase its heap"
                    + " (JAVA_TOOL_OPTIONS=-Xmx2g), or connect fewer clients.\n")
            .getBytes(StandardCharsets.UTF_8);

    private static final FileOutputStream ERR = new FileOutputStream(FileDescriptor.err);

    private static final byte[] EMPTY = {};

    @SuppressWarnings("unused") // written so that the JIT cannot eliminate the allocation
    private static volatile byte[] testAllocation = EMPTY;

    private final CountDownLatch armed = new CountDownLatch(1);
    private final long shutdownTimeoutMs;

    /**
     * Starts the watchdog thread, which waits for {@link #arm()}. Also installs an uncaught exception handler that
     * halts the process on heap exhaustion.
     *
     * @param shutdownTimeoutMs the maximum duration of the shutdown.
     */
    public Watchdog(final long shutdownTimeoutMs) {
        this.shutdownTimeoutMs = shutdownTimeoutMs;
        PinnedThreads.newDaemon("watchdog", this::watch).start();
        Thread.setDefaultUncaughtExceptionHandler((thread, e) -> {
            if (isHeapExhausted(e)) {
                halt();
            }
            System.err.println("thread " + thread.getName() + " terminated: " + TransportException.messageOf(e));
        });
    }

    /**
     * Returns whether the error indicates heap exhaustion. Failure to allocate a thread, off-heap memory or an
     * oversized array does not, because other threads can continue.
     */
    static boolean isHeapExhausted(final @Nullable Throwable error) {
        final String message = error instanceof OutOfMemoryError ? error.getMessage() : null;
        return message != null
                && (message.startsWith("Java heap space")
                        || message.startsWith("GC overhead")
                        || message.startsWith("Metaspace"));
    }

    /** Halts the process with a message if a small test allocation fails. */
    public static void requireHeap() {
        try {
            testAllocation = new byte[MIN_FREE_HEAP_BYTES];
            testAllocation = EMPTY;
        } catch (final OutOfMemoryError e) {
            halt();
        }
    }

    /** Starts the shutdown timeout. */
    public void arm() {
        armed.countDown();
    }

    private void watch() {
        try {
            armed.await();
            TimeUnit.MILLISECONDS.sleep(shutdownTimeoutMs);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        Runtime.getRuntime().halt(EXIT_STATUS);
    }

    /** Halts without allocating. */
    private static void halt() {
        try {
            ERR.write(OUT_OF_MEMORY_MESSAGE);
        } catch (final IOException e) {
            // The process halts anyway.
        } finally {
            Runtime.getRuntime().halt(EXIT_STATUS);
        }
    }
}
