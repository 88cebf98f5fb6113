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
    /** These objects alone take less than half of the pause. */
    private static final int OBJECTS_PER_MS = 2_000;

    private static final int REFERENCES_PER_ARRAY = 1 << 16;

    /** 256 MiB, which fit into the old generation of a fork's heap. */
    private static final int MAX_ARRAYS = 1 << 10;

    private static final int CALIBRATION_STEPS = 3;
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
    public static void premain(final String options) {
        if (System.getProperty("sun.java.command", "").contains("ServerMain")) {
            final String[] values = options.split(":", 3);
            fillHeap(Integer.parseInt(values[0]));
            final long periodNs = TimeUnit.MILLISECONDS.toNanos(Long.parseLong(values[1]));
            final Thread thread = new Thread(() -> collectPeriodically(periodNs, Path.of(values[2])), "full-gc");
            thread.setDaemon(true);
            thread.start();
        }
    }

    /** References to random objects take the collector much time for little memory. */
    private static void fillHeap(final int pauseMs) {
        final Object[] objects = new Object[pauseMs * OBJECTS_PER_MS];
        Arrays.setAll(objects, i -> new Object());
        LIVE.add(objects);
        final SplittableRandom random = new SplittableRandom(1);
        final long baseNs = collect();
        double arrays = pauseMs / 8.0;
        for (int step = 0; step < CALIBRATION_STEPS; step++) {
            if (step > 0) {
                arrays *= Math.min(4, (pauseMs * 1e6 - baseNs) / Math.max(1, collect() - baseNs));
            }
            final int count = (int) Math.max(1, Math.min(MAX_ARRAYS, arrays));
            while (LIVE.size() < count) {
                final Object[] references = new Object[REFERENCES_PER_ARRAY];
                Arrays.setAll(references, i -> objects[random.nextInt(objects.length)]);
                LIVE.add(references);
            }
            LIVE.subList(count, LIVE.size()).clear();
        }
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
