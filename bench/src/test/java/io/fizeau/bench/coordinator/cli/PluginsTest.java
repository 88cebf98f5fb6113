package io.fizeau.bench.coordinator.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.bench.coordinator.runner.Plugin;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.Layer;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests plug-ins built from copies of this test's classes, to verify that a plug-in may bring libraries that Fizeau
 * also has.
 */
class PluginsTest {
    private static final NodeContext CONTEXT = NodeContext.named("test", error -> {});

    @TempDir
    Path home;

    @Test
    void shouldLoadPluginClassesChildFirst() throws IOException {
        Transports transports = load(jars(MarkLayer.class, Library.class));

        Layer layer = Objects.requireNonNull(transports.layers().get("mark"));
        assertThat(layer.getClass()).isNotEqualTo(MarkLayer.class);
        // Built-in transports are registered once, although the plug-in's loader sees them too.
        assertThat(transports.transports()).containsKey("tcp-nio");
        assertThat(layer.description())
                .isEqualTo("with a library of " + layer.getClass().getClassLoader());
    }

    @Test
    void shouldUsePluginLoaderAsContextClassLoader() throws IOException {
        ClassLoader before = Thread.currentThread().getContextClassLoader();

        load(jars(MarkLayer.class, Library.class))
                .resolve("inproc+mark")
                .open(CONTEXT)
                .close();

        assertThat(Thread.currentThread().getContextClassLoader()).isEqualTo(before);
    }

    @Test
    void shouldNameMissingClass() throws IOException {
        Path jars = jars(MarkLayer.class, Library.class);
        // Refer to a class that neither the plug-in nor Fizeau has, as with a missing dependency.
        Path layer = jars.resolve(file(MarkLayer.class));
        byte[] bytes = Files.readAllBytes(layer);
        String text = new String(bytes, ISO_8859_1);
        Files.write(
                layer,
                text.replace("PluginsTest$Library", "PluginsTest$Missing").getBytes(ISO_8859_1));

        assertThatThrownBy(() -> load(jars).resolve("inproc+mark").open(CONTEXT))
                .isInstanceOf(TransportException.class)
                .hasMessageContaining("needs the class " + PluginsTest.class.getName() + "$Missing")
                .hasMessageContaining("set --plugin to a directory");
    }

    @Test
    void shouldAskForRebuildIfPluginUsesRemovedSpiType() throws IOException {
        assertRebuildRequested(
                "transport/NodeContext", "transport/GoneContext", "no io.fizeau.core.transport.GoneContext");
    }

    @Test
    void shouldAskForRebuildIfPluginLacksSpiMethod() throws IOException {
        assertRebuildRequested("description", "explanation", "does not implement description");
    }

    /** Imitates an earlier SPI by replacing a name in the class file with one of the same length. */
    private void assertRebuildRequested(String name, String oldName, String detail) throws IOException {
        Path jars = jars(MarkLayer.class, Library.class);
        Path layer = jars.resolve(file(MarkLayer.class));
        Files.writeString(layer, Files.readString(layer, ISO_8859_1).replace(name, oldName), ISO_8859_1);

        assertThatThrownBy(() -> load(jars))
                .isInstanceOf(TransportException.class)
                .message()
                .contains(detail)
                .endsWith("rebuild it against this version of Fizeau")
                .hasLineCount(1);
    }

    private static Transports load(Path classes) {
        return Plugin.load(List.of(Plugin.find(classes.toString())));
    }

    /** Creates a class directory; the first class is the service provider. */
    private Path jars(Class<?>... classes) throws IOException {
        for (Class<?> type : classes) {
            Path copy = home.resolve(file(type));
            Files.createDirectories(copy.getParent());
            try (InputStream in = Objects.requireNonNull(type.getClassLoader().getResourceAsStream(file(type)))) {
                Files.copy(in, copy);
            }
        }
        Path services = Files.createDirectories(home.resolve("META-INF/services"));
        Files.writeString(services.resolve(Layer.class.getName()), classes[0].getName());
        return home;
    }

    private static String file(Class<?> type) {
        return type.getName().replace('.', '/') + ".class";
    }

    /** A dependency of the plug-in. */
    public static final class Library {
        private Library() {}

        static ClassLoader loader() {
            return Library.class.getClassLoader();
        }
    }

    /** A layer that only checks class loaders. */
    public static final class MarkLayer implements Layer {
        @Override
        public String name() {
            return "mark";
        }

        @Override
        public String description() {
            return "with a library of " + Library.loader();
        }

        @Override
        public Guarantees guarantees(Settings settings, Guarantees below) {
            return below;
        }

        @Override
        public Node wrap(Settings settings, Guarantees guarantees, Node below, NodeContext context) {
            CompletableFuture<ClassLoader> seen = new CompletableFuture<>();
            context.threads()
                    .newThread(() -> seen.complete(Thread.currentThread().getContextClassLoader()))
                    .start();
            if (Thread.currentThread().getContextClassLoader() != Library.loader() || seen.join() != Library.loader()) {
                throw new IllegalStateException("the libraries of this layer will not find their parts");
            }
            return below;
        }
    }
}
