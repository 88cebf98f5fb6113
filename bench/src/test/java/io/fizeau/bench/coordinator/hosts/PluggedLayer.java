package io.fizeau.bench.coordinator.hosts;

import io.fizeau.bench.fork.load.PassThroughLayer;
import io.fizeau.core.transport.Layer;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.agrona.DirectBuffer;

/** A layer that benchmarks.jar does not contain, so that a server has it only as a plug-in. */
public final class PluggedLayer extends PassThroughLayer {
    public PluggedLayer() {
        super("plugged");
    }

    @Override
    protected Consumer<DirectBuffer> newObserver() {
        return message -> {};
    }

    public static Path writeJar(Path directory) throws IOException {
        Path jar = directory.resolve("plugged.jar");
        String parent = PassThroughLayer.class.getName();
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
            for (String name : List.of(PluggedLayer.class.getName(), parent, parent + "$1")) {
                String classFile = name.replace('.', '/') + ".class";
                try (InputStream in = PluggedLayer.class.getClassLoader().getResourceAsStream(classFile)) {
                    out.putNextEntry(new JarEntry(classFile));
                    in.transferTo(out);
                }
            }
            out.putNextEntry(new JarEntry("META-INF/services/" + Layer.class.getName()));
            out.write(PluggedLayer.class.getName().getBytes(StandardCharsets.UTF_8));
        }
        return jar;
    }
}
