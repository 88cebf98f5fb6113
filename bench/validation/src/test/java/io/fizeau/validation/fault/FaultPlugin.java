package io.fizeau.validation.fault;

import io.fizeau.core.transport.Layer;
import io.fizeau.results.file.ScratchDirectory;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/** A temporary plug-in with this package's layers, for {@code --plugin}. */
public final class FaultPlugin implements AutoCloseable {
    private final Path directory;

    /** Copies the layers into a temporary directory. */
    public FaultPlugin() throws IOException {
        directory = ScratchDirectory.create("fizeau-fault");
        final List<Class<?>> layers = List.of(FaultLayer.class, BurnLayer.class, BypassLayer.class);
        for (final Class<?> layer : layers) {
            for (final Class<?> type : layer.getNestMembers()) {
                copy(type);
            }
        }
        copy(PauseFile.class);
        Files.write(
                newFile("META-INF/services/" + Layer.class.getName()),
                layers.stream().map(Class::getName).toList());
    }

    /** Returns the class path of the plug-in. */
    public Path directory() {
        return directory;
    }

    @Override
    public void close() throws IOException {
        ScratchDirectory.delete(directory);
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
