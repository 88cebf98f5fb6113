package io.fizeau.bench.server;

import io.fizeau.bench.common.pin.PinnedThreads;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Ends this process where it would not end by itself: when it was told to end and its transport hangs, and when its heap is full, because
 * then the JVM does not even answer signals. What it needs for that is there from the start. Thread-safe.
 */
public final class Watchdog {
    /** The exit status of a process that had to be ended in this way. */
    public static final int STATUS = 1;

    /** What the JVM needs at least to answer a signal, and more. */
    private static final int LEAST_HEAP_BYTES = 16 << 10;

    private static final byte[] OUT_OF_MEMORY = ("The server has no memory left and ends: give it more"
                    + " (JAVA_TOOL_OPTIONS=-Xmx2g), or let fewer clients connect.\n")
            .getBytes(StandardCharsets.UTF_8);

    private static final FileOutputStream ERR = new FileOutputStream(FileDescriptor.err);

    private static final byte[] NOTHING = {};

    @SuppressWarnings("unused") // written to, so that the JIT does not leave out the allocation
    private static volatile byte[] probe = NOTHING;

    private final CountDownLatch begun = new CountDownLatch(1);
    private final long patienceMs;

    /**
     * Starts its thread, which waits for {@link #begin()}. From now on the process ends if a thread dies because the heap is full.
     *
     * @param patienceMs how long the process may take to end, in milliseconds.
     */
    public Watchdog(final long patienceMs) {
        this.patienceMs = patienceMs;
        PinnedThreads.daemon("watchdog", this::watch).start();
        Thread.setDefaultUncaughtExceptionHandler((dying, e) -> {
            if (isHeapExhausted(e)) {
                halt();
            }
            System.err.println("thread " + dying.getName() + " has ended: " + e);
        });
    }

    /**
     * Whether an error says that the heap is full. Not so where only a thread, memory outside the heap or a very long array was refused:
     * everybody else can go on then.
     *
     * @param error any, or null.
     * @return true if nothing in this process can be relied on any more.
     */
    static boolean isHeapExhausted(final @Nullable Throwable error) {
        final String said = error instanceof OutOfMemoryError ? error.getMessage() : null;
        return said != null
                && (said.startsWith("Java heap space")
                        || said.startsWith("GC overhead")
                        || said.startsWith("Metaspace"));
    }

    /** Looks whether there is any heap left; if not, the process ends with a message. */
    public static void requireHeap() {
        try {
            probe = new byte[LEAST_HEAP_BYTES];
            probe = NOTHING;
        } catch (final OutOfMemoryError e) {
            halt();
        }
    }

    /** The process is to end from now on. */
    public void begin() {
        begun.countDown();
    }

    private void watch() {
        try {
            begun.await();
            TimeUnit.MILLISECONDS.sleep(patienceMs);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        Runtime.getRuntime().halt(STATUS);
    }

    /** Allocates nothing. */
    private static void halt() {
        try {
            ERR.write(OUT_OF_MEMORY);
        } catch (final IOException e) {
            // Nobody reads it.
        } finally {
            Runtime.getRuntime().halt(STATUS);
        }
    }
}
