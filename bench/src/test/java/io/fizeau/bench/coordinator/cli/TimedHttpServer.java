package io.fizeau.bench.coordinator.cli;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;

/** An HTTP/1.1 server with a known service time. The path {@code /spin/US} takes one CPU, {@code /sleep/US} takes none, and {@code /fail/N} fails every Nth request.
 * {@code /shed/US} spins too, but fails if its queue is full. {@code /drop/N} closes a connection at its Nth request. */
public final class TimedHttpServer {
    private static final int MAX_QUEUE = 64;
    private static final AtomicLong COUNT = new AtomicLong();
    private static final ReentrantLock CPU = new ReentrantLock(true);

    private TimedHttpServer() {}

    /** Returns the command of a managed process. */
    public static String command() {
        return Path.of(System.getProperty("java.home"), "bin", "java")
                + " -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp "
                + TimedHttpServer.class
                        .getProtectionDomain()
                        .getCodeSource()
                        .getLocation()
                        .getPath() + ' ' + TimedHttpServer.class.getName() + " {host} {port}";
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
        try (socket) {
            BufferedReader in =
                    new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII));
            int count = 0;
            for (String first = in.readLine(); first != null; first = in.readLine()) {
                String[] path = first.split(" ", -1)[1].split("/", -1);
                List<String> headers =
                        in.lines().takeWhile(line -> !line.isEmpty()).toList();
                if (!requiredLines.isEmpty()) {
                    System.out.println(headers);
                }
                if (path[1].equals("drop") && ++count == Long.parseLong(path[2])) {
                    return;
                }
                int status = headers.containsAll(requiredLines) ? process(path[1], Long.parseLong(path[2])) : 401;
                socket.getOutputStream()
                        .write(("HTTP/1.1 " + status + " Done\r\nContent-Length: 2\r\n\r\nok")
                                .getBytes(StandardCharsets.US_ASCII));
            }
        } catch (IOException | UncheckedIOException expected) {
            // The client has ended.
        }
    }

    private static int process(String action, long number) {
        if (action.equals("shed") && CPU.getQueueLength() >= MAX_QUEUE) {
            return 503;
        }
        if (action.equals("sleep")) {
            LockSupport.parkNanos(1000 * number);
        } else if (action.equals("spin") || action.equals("shed")) {
            CPU.lock();
            try {
                long endNs = System.nanoTime() + 1000 * number;
                while (System.nanoTime() - endNs < 0) {
                    Thread.onSpinWait();
                }
            } finally {
                CPU.unlock();
            }
        }
        return action.equals("fail") && COUNT.incrementAndGet() % number == 0 ? 503 : 200;
    }
}
