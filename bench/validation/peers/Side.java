package peers;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.util.Arrays;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The client or the server of a direct loop. This package is compiled without Fizeau on the class path. A sender copies each
 * message into its library, and a receiver checks the length and the sequence number.
 *
 * <p>As in Fizeau, a stream has at most 65,536 messages or 4 MiB in flight. A longer backlog would let TCP merge more messages
 * into a packet. The server's credits pass through the mapped file {@code credits}, and so cost the library nothing.
 *
 * <p>A server prints its port. Each line on standard input is then answered with the time, the received messages, the CPU time
 * of the Java threads, and the median, mean and p99 of the round trips since the previous answer. Times are in ns. The process ends
 * with its input.
 */
final class Side {
    static final int BYTES = Integer.getInteger("bytes");
    static final boolean IS_ROUND_TRIP = Boolean.getBoolean("roundTrip");
    static final int BATCH_BYTES = Integer.getInteger("batchBytes");
    static final InetSocketAddress ADDRESS =
            new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.getInteger("port"));
    static final boolean IS_SERVER = ADDRESS.getPort() == 0;

    private static final int WINDOW = Math.max(64, Math.min(64 << 10, (4 << 20) / BYTES));
    private static final int MESSAGES_PER_CREDIT = Integer.highestOneBit(WINDOW / 4);
    private static final VarHandle LONGS = MethodHandles.byteBufferViewVarHandle(long[].class, ByteOrder.nativeOrder());
    private static final ByteBuffer CREDITS = mapCredits();
    private static final AtomicLong RECEIVED = new AtomicLong();
    private static final long[] ROUND_TRIPS_NS = new long[1 << 20];
    private static long sentCount;
    private static long sendLimit;
    private static long sentNs;

    private Side() {}

    private static ByteBuffer mapCredits() {
        try (RandomAccessFile file = new RandomAccessFile(System.getProperty("credits"), "rw")) {
            return file.getChannel().map(FileChannel.MapMode.READ_WRITE, 0, Long.BYTES);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Runs a loop on a new thread, and answers the standard input. */
    static void run(ThreadFactory threads, Callable<?> loop) throws Exception {
        Thread.setDefaultUncaughtExceptionHandler((thread, error) -> fail(error));
        threads.newThread(() -> {
                    try {
                        loop.call();
                    } catch (Exception e) {
                        fail(e);
                    }
                })
                .start();
        ThreadMXBean bean = ManagementFactory.getThreadMXBean();
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in));
        for (long previous = 0; in.readLine() != null; ) {
            long nowNs = System.nanoTime();
            long count = RECEIVED.get();
            long cpuNs = 0;
            for (long id : bean.getAllThreadIds()) {
                cpuNs += id == Thread.currentThread().getId() ? 0 : Math.max(0, bean.getThreadCpuTime(id));
            }
            System.out.println("sample " + nowNs + ' ' + count + ' ' + cpuNs + ' ' + roundTripsNs(previous, count));
            previous = RECEIVED.get(); // this thread has preempted the round trips in between
        }
        Runtime.getRuntime().halt(0);
    }

    /** Returns the median, the mean and the p99. The percentiles are those of evenly spaced round trips, because a long sort would disturb the loop. */
    private static String roundTripsNs(long first, long end) {
        int count = (int) Math.min(end - first, ROUND_TRIPS_NS.length);
        if (IS_SERVER || !IS_ROUND_TRIP || count == 0) {
            return "NaN NaN NaN";
        }
        long totalNs = 0;
        for (int i = 0; i < count; i++) {
            totalNs += ROUND_TRIPS_NS[slot(end - count + i)];
        }
        long[] sample = new long[Math.min(count, 4001)];
        Arrays.setAll(sample, i -> ROUND_TRIPS_NS[slot(end - count + (long) count * i / sample.length)]);
        Arrays.sort(sample);
        return sample[sample.length / 2] + " " + totalNs / count + ' ' + sample[(int) Math.ceil(0.99 * sample.length) - 1];
    }

    private static int slot(long sequence) {
        return (int) sequence & (ROUND_TRIPS_NS.length - 1);
    }

    /** Pins the calling thread, and those that it starts later. */
    static void pin() throws Exception {
        Host.pin("cpu");
    }

    static void announce(int port) {
        System.out.println("port " + port);
    }

    static int messagesPerBatch(int frameBytes) {
        return Math.max(1, BATCH_BYTES / frameBytes);
    }

    /** Returns the sequence number of the client's next message. */
    static long next() {
        if (IS_ROUND_TRIP) {
            sentNs = System.nanoTime();
        }
        return sentCount++;
    }

    /** Returns whether this is a client that may send. */
    static boolean maySend() {
        if (IS_SERVER || IS_ROUND_TRIP) {
            return !IS_SERVER && sentCount == RECEIVED.getPlain();
        }
        if (sentCount >= sendLimit) {
            sendLimit = (long) LONGS.getAcquire(CREDITS, 0) + WINDOW;
        }
        return sentCount < sendLimit;
    }

    /** Checks and counts a message, and returns whether to echo it. */
    static boolean onMessage(long sequence, int length) {
        if (sequence != RECEIVED.getPlain() || length != BYTES) {
            fail(new IllegalStateException("message " + sequence + " of " + length + " B after " + RECEIVED));
        }
        if (!IS_SERVER) {
            ROUND_TRIPS_NS[slot(sequence)] = System.nanoTime() - sentNs;
        }
        RECEIVED.lazySet(sequence + 1);
        if (!IS_ROUND_TRIP && (sequence & (MESSAGES_PER_CREDIT - 1)) == 0) {
            LONGS.setRelease(CREDITS, 0, sequence + 1);
        }
        return IS_SERVER && IS_ROUND_TRIP;
    }

    static void fail(Throwable error) {
        error.printStackTrace();
        Runtime.getRuntime().halt(1);
    }
}
