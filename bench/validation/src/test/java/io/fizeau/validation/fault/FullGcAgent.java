package io.fizeau.validation.fault;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;

/** A Java agent that gives the server's JVM periodic full GCs of about a chosen length, at a random phase. */
public final class FullGcAgent {
    private static final int OBJECTS_PER_ARRAY = 10_000;

    /** 300 MB, which fit into the old generation of a fork's heap. */
    private static final int MAX_ARRAYS = 1_500;

    private static final int CALIBRATION_ARRAYS = 100;
    private static final List<Object[]> LIVE = new ArrayList<>();

    private FullGcAgent() {}

    /** Writes the agent's jar beside a {@link PauseFile}, and returns the JVM option that starts it. */
    public static String jvmOption(final long pauseMs, final long periodMs, final Path log) throws IOException {
        final Path jar = log.resolveSibling("full-gc.jar");
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new JarEntry("META-INF/MANIFEST.MF"));
            out.write(("Premain-Class: " + FullGcAgent.class.getName() + '\n').getBytes(StandardCharsets.US_ASCII));
            for (final Class<?> type : List.of(FullGcAgent.class, PauseFile.class)) {
                final String name = type.getName().replace('.', '/') + ".class";
                out.putNextEntry(new JarEntry(name));
                try (InputStream in = Objects.requireNonNull(type.getResourceAsStream('/' + name), name)) {
                    in.transferTo(out);
                }
            }
        }
        return "-javaagent:" + jar + '=' + pauseMs + ':' + periodMs + ':' + log;
    }

    /** Starts the collections if this JVM is a server. */
    public static void premain(final String options) throws IOException, InterruptedException {
        if (System.getProperty("sun.java.command", "").contains("ServerMain")) {
            final String[] values = options.split(":", 3);
            prioritizeCollector();
            fillHeap(Integer.parseInt(values[0]));
            final long periodNs = TimeUnit.MILLISECONDS.toNanos(Long.parseLong(values[1]));
            final Thread thread = new Thread(() -> collectPeriodically(periodNs, Path.of(values[2])), "full-gc");
            thread.setDaemon(true);
            thread.start();
        }
    }

    /** Keeps the JIT compilers from prolonging the pauses of the warm-up, which count in the reference. It needs root. */
    private static void prioritizeCollector() throws IOException, InterruptedException {
        final String script = "renice -n -20 -p $(grep -lx 'VM Thread' /proc/$PPID/task/*/comm | cut -d/ -f5)";
        if (new ProcessBuilder("sh", "-c", script).start().waitFor() != 0) {
            System.err.println("cannot raise the priority of the VM thread, so the length of the pauses may vary");
        }
    }

    private static void fillHeap(final int pauseMs) {
        retain(CALIBRATION_ARRAYS);
        for (int step = 0; step < 2; step++) {
            final double msPerArray = collect() / 1e6 / LIVE.size();
            retain((int) Math.min(MAX_ARRAYS, Math.ceil(pauseMs / msPerArray)));
        }
    }

    private static void retain(final int arrays) {
        while (LIVE.size() < arrays) {
            final Object[] objects = new Object[OBJECTS_PER_ARRAY];
            Arrays.setAll(objects, i -> new Object());
            LIVE.add(objects);
        }
        LIVE.subList(arrays, LIVE.size()).clear();
        collect(); // the first collection also moves the objects
    }

    private static void collectPeriodically(final long periodNs, final Path log) {
        long dueNs = System.nanoTime() + new SplittableRandom().nextLong(periodNs);
        while (!Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(dueNs - System.nanoTime());
            if (System.nanoTime() - dueNs >= 0) {
                PauseFile.append(log, collect());
                dueNs += periodNs;
            }
        }
    }

    private static long collect() {
        final long startNs = System.nanoTime();
        System.gc();
        return System.nanoTime() - startNs;
    }
}
