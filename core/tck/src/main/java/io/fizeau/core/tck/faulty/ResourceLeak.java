package io.fizeau.core.tck.faulty;

import io.fizeau.core.transport.NodeContext;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** The resource that a faulty node leaks, for several seconds or until the JVM exits. */
final class ResourceLeak {
    private static final long LEAK_NS = TimeUnit.SECONDS.toNanos(15);
    private static final List<FileChannel> LEAKED = new CopyOnWriteArrayList<>(); // prevents the GC from closing them

    private final Fault fault;
    private final @Nullable FileChannel channel;

    private ResourceLeak(final Fault fault, final @Nullable FileChannel channel) {
        this.fault = fault;
        this.channel = channel;
    }

    static ResourceLeak of(final Fault fault, final NodeContext context) {
        switch (fault) {
            case LEAK_THREAD -> {
                final long startNs = System.nanoTime();
                context.threads()
                        .newThread(() -> {
                            while (System.nanoTime() - startNs < LEAK_NS) {
                                LockSupport.parkNanos(LEAK_NS);
                            }
                        })
                        .start();
                return new ResourceLeak(fault, null);
            }
            case LEAK_FILE, LEAK_DESCRIPTOR -> {
                try {
                    final Path file = Files.createTempFile("fizeau-leak", ".tmp");
                    file.toFile().deleteOnExit();
                    final FileChannel channel = FileChannel.open(file, StandardOpenOption.READ);
                    if (fault == Fault.LEAK_DESCRIPTOR) {
                        Files.delete(file);
                    }
                    return new ResourceLeak(fault, channel);
                } catch (final IOException e) {
                    throw new UncheckedIOException("no temporary file", e);
                }
            }
            default -> {
                return new ResourceLeak(fault, null);
            }
        }
    }

    void onNodeClose() {
        if (channel == null) {
            return;
        }
        if (fault == Fault.LEAK_DESCRIPTOR) {
            LEAKED.add(channel);
            return;
        }
        try {
            channel.close();
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot close a temporary file", e);
        }
    }
}
