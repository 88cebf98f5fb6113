package io.fizeau.validation.fault;

import io.fizeau.core.registry.PluginLoader;
import io.fizeau.core.transport.Layer;
import io.fizeau.results.file.ScratchDirectory;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/** A temporary installation of {@link FaultLayer} as a plug-in of this process and its forks. Not thread-safe. */
public final class FaultPlugin implements AutoCloseable {
    private final String previousPlugins = PluginLoader.currentPropertyValue();
    private final Path directory;

    /**
     * Copies the layer into a temporary directory, and makes that the only plug-in until {@link #close()}.
     *
     * @throws IOException if the directory cannot be written.
     */
    public FaultPlugin() throws IOException {
        directory = ScratchDirectory.create("fizeau-fault");
        try {
            for (final Class<?> type : FaultLayer.class.getNestMembers()) {
                copy(type);
            }
            Files.writeString(newFile("META-INF/services/" + Layer.class.getName()), FaultLayer.class.getName());
        } catch (final IOException e) {
            ScratchDirectory.delete(directory);
            throw e;
        }
        System.setProperty(PluginLoader.PROPERTY, PluginLoader.toPropertyValue(List.of(List.of(directory))));
    }

    /** Returns the class path of the plug-in. */
    public Path directory() {
        return directory;
    }

    @Override
    public void close() {
        if (previousPlugins.isEmpty()) {
            System.clearProperty(PluginLoader.PROPERTY);
        } else {
            System.setProperty(PluginLoader.PROPERTY, previousPlugins);
        }
        try {
            ScratchDirectory.delete(directory);
        } catch (final IOException ignored) {
            // Ignored: leaking a few temporary files is better than losing the results.
        }
    }

    private void copy(final Class<?> type) throws IOException {
        final String name = type.getName().replace('.', '/') + ".class";
        try (InputStream in = Objects.requireNonNull(type.getResourceAsStream('/' + name), name)) {
            Files.copy(in, newFile(name));
        }
    }

    private Path newFile(final String name) throws IOException {
        final Path file = directory.resolve(name);
        Files.createDirectories(Objects.requireNonNull(file.getParent()));
        return file;
    }
}
