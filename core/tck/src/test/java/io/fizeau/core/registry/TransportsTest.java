package io.fizeau.core.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.layer.TransformLayer;
import io.fizeau.core.layer.TransformSource;
import io.fizeau.core.settings.CommonOptions;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.tck.faulty.Fault;
import io.fizeau.core.tck.faulty.MemoryTransport;
import io.fizeau.core.transport.Availability;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.Layer;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.Transport;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TransportsTest {
    private static final NodeContext CONTEXT = NodeContext.named("test", error -> {});

    private final Transports transports =
            Transports.of(List.of(new MemoryTransport(Fault.NONE)), List.of(new PaddingLayer(true), new BrokenLayer()));

    @Test
    void shouldResolveATransportWithItsOptionsAndLayers() {
        final ConfiguredTransport configured = transports.resolve("memory?blocking=true&threading=internal+padding");

        assertThat(configured.transport().name()).isEqualTo("memory");
        assertThat(configured.settings().isExplicit(CommonOptions.THREADING)).isTrue();
        assertThat(configured.spec().text()).isEqualTo("memory?blocking=true&threading=internal+padding");
        assertThat(configured).hasToString("memory?blocking=true&threading=internal+padding");
        assertThat(configured.threadingSupport().client())
                .containsExactlyInAnyOrder(ThreadingMode.CALLER, ThreadingMode.INTERNAL);
        assertThat(configured.guarantees().maxMessageBytes())
                .isEqualTo(transports.resolve("memory").guarantees().maxMessageBytes() - PaddingLayer.BYTES);
    }

    @Test
    void shouldListTheKnownTransportsWhenOneIsNotKnown() {
        assertThatThrownBy(() -> transports.resolve("tcp-nio"))
                .isInstanceOf(TransportException.class)
                .hasMessage("unknown transport 'tcp-nio': the known ones are memory; your own needs --plugin");
        assertThatThrownBy(() -> Transports.of(List.of(), List.of()).resolve("tcp-nio"))
                .hasMessage("unknown transport 'tcp-nio': the known ones are none; your own needs --plugin");
    }

    @Test
    void shouldListTheKnownLayersWhenOneIsNotKnown() {
        assertThatThrownBy(() -> transports.resolve("memory+crc"))
                .hasMessage("unknown layer 'crc': the known ones are broken, padding; your own needs --plugin");
    }

    @Test
    void shouldListTheKnownOptionsWhenOneIsNotKnown() {
        assertThatThrownBy(() -> transports.resolve("memory?wiats=true"))
                .hasMessage(
                        "unknown option 'wiats' for memory; valid options: blocking, port, group, threading, sends, "
                                + "batchBytes, pathBytes, pathQueue, idle");
        assertThatThrownBy(() -> transports.resolve("memory+padding?x=1"))
                .hasMessage("unknown option 'x' for padding, which has no options");
    }

    @Test
    void shouldRejectDuplicateNames() {
        assertThatThrownBy(() -> Transports.of(
                        List.of(new MemoryTransport(Fault.NONE), new MemoryTransport(Fault.DROP)), List.of()))
                .isInstanceOf(TransportException.class)
                .hasMessage("two transports are named 'memory': " + MemoryTransport.class.getName() + " and "
                        + MemoryTransport.class.getName());
    }

    @Test
    void shouldNotOpenUnavailableStack() {
        final Transports absent =
                Transports.of(List.of(new MemoryTransport(Fault.NONE)), List.of(new PaddingLayer(false)));

        assertThat(absent.resolve("memory+padding").availability())
                .isEqualTo(Availability.unavailable("no padding here"));
        assertThatThrownBy(() -> absent.resolve("memory+padding").open(CONTEXT))
                .hasMessage("memory+padding cannot run here: no padding here");
    }

    @Test
    void shouldLeaveNoNodeOpenWhenALayerFails() {
        final AtomicInteger closed = new AtomicInteger();
        final NodeContext context = new NodeContext(
                "test",
                task -> {
                    final Thread thread = new Thread(() -> {
                        task.run();
                        closed.incrementAndGet();
                    });
                    thread.setDaemon(true);
                    return thread;
                },
                error -> {});

        assertThatThrownBy(() ->
                        transports.resolve("memory?threading=internal+broken").open(context))
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("broken on purpose");
        assertThat(closed).hasValue(1);
    }

    @Test
    void shouldFindProvidersThroughTheServiceLoader(@TempDir final Path dir) throws IOException {
        try (URLClassLoader loader = plugin(dir, Layer.class, BrokenLayer.class.getName())) {
            assertThat(Transports.load(loader).layers()).containsKey("broken");
        }
    }

    @Test
    void shouldReportMissingProvider(@TempDir final Path dir) throws IOException {
        try (URLClassLoader loader = plugin(dir, Transport.class, "org.example.Missing")) {
            assertThatThrownBy(() -> Transports.load(loader))
                    .isInstanceOf(TransportException.class)
                    .hasMessageStartingWith("a plug-in's transport cannot be loaded: ")
                    .hasMessageContaining("org.example.Missing");
        }
    }

    @Test
    void shouldReportProviderThatThrows(@TempDir final Path dir) throws IOException {
        try (URLClassLoader loader = plugin(dir, Layer.class, ThrowingLayer.class.getName())) {
            assertThatThrownBy(() -> Transports.load(loader))
                    .isInstanceOf(TransportException.class)
                    .hasMessageStartingWith("a plug-in's layer cannot be loaded: ")
                    .hasMessageContaining(ThrowingLayer.class.getName())
                    .hasMessageContaining("thrown on purpose");
        }
    }

    @Test
    void shouldReportProviderWithInvalidName() {
        assertThatThrownBy(() -> Transports.of(List.of(), List.of(new BrokenLayer() {
                    @Override
                    public String name() {
                        return "Not A Name";
                    }
                })))
                .isInstanceOf(TransportException.class)
                .hasMessageContaining("has no valid name: 'Not A Name' is not a valid");
    }

    private static URLClassLoader plugin(final Path dir, final Class<?> service, final String provider)
            throws IOException {
        final Path services = Files.createDirectories(dir.resolve("META-INF/services"));
        Files.writeString(services.resolve(service.getName()), provider + '\n');
        return new URLClassLoader(new URL[] {dir.toUri().toURL()}, TransportsTest.class.getClassLoader());
    }

    /** A layer that declares a fixed overhead per message. */
    private static final class PaddingLayer implements TransformLayer {
        private static final int BYTES = 100;

        private final boolean isAvailable;

        PaddingLayer(final boolean isAvailable) {
            this.isAvailable = isAvailable;
        }

        @Override
        public String name() {
            return "padding";
        }

        @Override
        public String description() {
            return "room";
        }

        @Override
        public Availability availability(final Settings settings) {
            return isAvailable ? Availability.available() : Availability.unavailable("no padding here");
        }

        @Override
        public TransformSource source(final Settings settings, final Guarantees below) {
            throw new AssertionError("no connection is made here");
        }

        @Override
        public int maxOverheadBytes(final Settings settings, final int messageBytes) {
            return BYTES;
        }
    }

    /** A layer whose wrap method throws. */
    public static class BrokenLayer implements TransformLayer {
        /** Required by the service loader. */
        public BrokenLayer() {}

        @Override
        public String name() {
            return "broken";
        }

        @Override
        public String description() {
            return "fails";
        }

        @Override
        public TransformSource source(final Settings settings, final Guarantees below) {
            throw new AssertionError("no connection is made here");
        }

        @Override
        public int maxOverheadBytes(final Settings settings, final int messageBytes) {
            return 0;
        }

        @Override
        public Node wrap(
                final Settings settings, final Guarantees promised, final Node below, final NodeContext context) {
            throw new IllegalStateException("broken on purpose");
        }
    }

    /** A layer whose constructor throws. */
    public static final class ThrowingLayer extends BrokenLayer {
        /** Required by the service loader. */
        public ThrowingLayer() {
            throw new IllegalStateException("thrown on purpose");
        }
    }
}
