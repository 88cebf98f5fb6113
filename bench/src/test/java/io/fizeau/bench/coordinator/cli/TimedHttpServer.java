package io.fizeau.bench.coordinator.cli;

import io.fizeau.core.address.HostPort;
import io.fizeau.core.process.ManagedProcess;
import io.fizeau.core.process.RunningProcess;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;

/**
 * An HTTP/1.1 server with a known service time. The path selects its behaviour:
 *
 * <ul>
 *   <li>{@code /work/US} takes that CPU time; {@code /spin/US} is busy under a global lock; {@code /sleep/US} takes no CPU.
 *   <li>{@code /shed/US} spins too, but fails if its queue is full. {@code /busy/US} works, and starts a busy thread for each CPU.
 *   <li>{@code /defer/US} works, and leaves half as much to a background thread. {@code /limit/US/RATE} works behind a token bucket.
 *   <li>{@code /hold/US/PER_MILLE/HELD_US} sleeps, and holds some responses while it has several connections.
 *   <li>{@code /drop/US/PER_MILLE} sleeps, and closes a reused connection instead of sending some responses.
 *   <li>{@code /stream/US} sends the head of its response at once, and the body after a sleep.
 *   <li>{@code /sweep/US/MS/PERIOD_MS} spins, and a timer takes its lock for that CPU time in each period.
 *   <li>{@code /pause/MS/PERIOD_MS} does not respond at the start of each period.
 *   <li>{@code /fail/N} fails every Nth request. From its Nth request on, {@code /exit/N} has exited and {@code /hang/N} does not respond.
 * </ul>
 */
public final class TimedHttpServer {
    private static final int MAX_QUEUE = 64;
    private static final AtomicLong COUNT = new AtomicLong();
    private static final AtomicInteger CONNECTIONS = new AtomicInteger();
    private static final Random RANDOM = new Random(1);
    private static final ReentrantLock CPU = new ReentrantLock(true);

    private static final long BURST_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final AtomicLong NEXT_TOKEN_NS = new AtomicLong(System.nanoTime());
    private static final Semaphore ROOM = new Semaphore(MAX_QUEUE);
    private static final Executor BACKGROUND = Executors.newSingleThreadExecutor();

    private TimedHttpServer() {}

    /** Returns the command of a managed process. */
    public static String command() {
        return Path.of(System.getProperty("java.home"), "bin", "java")
                + " -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp "
                + location(TimedHttpServer.class) + File.pathSeparator + location(RunningProcess.class) + ' '
                + TimedHttpServer.class.getName() + " {host} {port}";
    }

    private static String location(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation().getPath();
    }

    /** Starts a server on an ephemeral port. The caller closes it. */
    public static RunningProcess start() {
        return RunningProcess.start(
                new ManagedProcess(command(), "", Duration.ofMinutes(1)),
                HostPort.loopback(),
                Thread::new,
                line -> {},
                List.of(),
                error -> {});
    }

    /** Serves at a host and a port. A third argument is a line without which a request gets 401; headers are then logged. */
    public static void main(String[] args) throws IOException {
        try (ServerSocket server = new ServerSocket(Integer.parseInt(args[1]), 1024, InetAddress.getByName(args[0]))) {
            while (true) {
                Socket socket = server.accept();
                new Thread(() -> serve(socket, List.of(args).subList(2, args.length))).start();
            }
        }
    }

    private static void serve(Socket socket, List<String> requiredLines) {
        CONNECTIONS.incrementAndGet();
        try (socket) {
            BufferedReader in =
                    new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII));
            int count = 0;
            for (String first = in.readLine(); first != null; first = in.readLine()) {
                String[] path = first.split(" ", -1)[1].split("[/?]", -1);
                List<String> headers =
                        in.lines().takeWhile(line -> !line.isEmpty()).toList();
                if (!requiredLines.isEmpty()) {
                    System.out.println(headers);
                }
                if (path[1].equals("drop") && ++count > 1 && isDrawn(path[3])) {
                    return;
                }
                if (path[1].equals("stream")) {
                    socket.setTcpNoDelay(true);
                    socket.getOutputStream()
                            .write("HTTP/1.1 200 Done\r\nContent-Length: 1\r\n\r\n"
                                    .getBytes(StandardCharsets.US_ASCII));
                    sleep(Long.parseLong(path[2]));
                    socket.getOutputStream().write('.');
                    continue;
                }
                int status = headers.containsAll(requiredLines) ? process(path) : 401;
                socket.getOutputStream()
                        .write(("HTTP/1.1 " + status + " Done\r\nContent-Length: 2\r\n\r\nok")
                                .getBytes(StandardCharsets.US_ASCII));
            }
        } catch (IOException | UncheckedIOException expected) {
            // The client has ended.
        } finally {
            CONNECTIONS.decrementAndGet();
        }
    }

    private static boolean isDrawn(String perMille) {
        return RANDOM.nextInt(1000) < Integer.parseInt(perMille);
    }

    private static int process(String[] path) {
        long number = Long.parseLong(path[2]);
        switch (path[1]) {
            case "spin", "shed" -> {
                if (path[1].equals("shed") && CPU.getQueueLength() >= MAX_QUEUE) {
                    return 503;
                }
                spinUnderLock(number);
            }
            case "work" -> work(number);
            case "busy" -> {
                for (long i = COUNT.getAndSet(Integer.MAX_VALUE);
                        i < Runtime.getRuntime().availableProcessors();
                        i++) {
                    new Thread(() -> work(Integer.MAX_VALUE)).start();
                }
                work(number);
            }
            case "sweep" -> {
                if (COUNT.getAndIncrement() == 0) {
                    startTimer(Long.parseLong(path[3]), Long.parseLong(path[4]));
                }
                spinUnderLock(number);
            }
            case "defer" -> {
                work(number);
                ROOM.acquireUninterruptibly();
                BACKGROUND.execute(() -> {
                    work(number / 2);
                    ROOM.release();
                });
            }
            case "limit" -> {
                long nowNs = System.nanoTime();
                long intervalNs = 1_000_000_000 / Long.parseLong(path[3]);
                LockSupport.parkNanos(
                        NEXT_TOKEN_NS.updateAndGet(ns -> Math.max(ns, nowNs - BURST_NS) + intervalNs) - nowNs);
                work(number);
            }
            case "hold" -> sleep(CONNECTIONS.get() > 3 && isDrawn(path[3]) ? Long.parseLong(path[4]) : number);
            case "pause" -> sleep(1000 * (number - System.currentTimeMillis() % Long.parseLong(path[3])));
            case "exit", "hang" -> {
                boolean isDown = COUNT.incrementAndGet() >= number;
                if (isDown && path[1].equals("exit")) {
                    Runtime.getRuntime().halt(3);
                }
                sleep(isDown ? Integer.MAX_VALUE : 1000);
            }
            case "fail" -> {
                return COUNT.incrementAndGet() % number == 0 ? 503 : 200;
            }
            default -> sleep(number);
        }
        return 200;
    }

    private static void startTimer(long workMs, long periodMs) {
        Runnable sweep = () -> {
            CPU.lock();
            try {
                work(1000 * workMs);
            } finally {
                CPU.unlock();
            }
        };
        var unused = Executors.newSingleThreadScheduledExecutor()
                .scheduleAtFixedRate(sweep, 0, periodMs, TimeUnit.MILLISECONDS);
    }

    private static void sleep(long us) {
        LockSupport.parkNanos(1000 * us);
    }

    private static void work(long us) {
        spin(us, ManagementFactory.getThreadMXBean()::getCurrentThreadCpuTime);
    }

    private static void spinUnderLock(long us) {
        CPU.lock();
        try {
            spin(us, System::nanoTime);
        } finally {
            CPU.unlock();
        }
    }

    private static void spin(long us, LongSupplier clock) {
        long endNs = clock.getAsLong() + 1000 * us;
        while (clock.getAsLong() - endNs < 0) {
            Thread.onSpinWait();
        }
    }
}
