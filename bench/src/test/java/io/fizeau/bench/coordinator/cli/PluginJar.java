package io.fizeau.bench.coordinator.cli;

import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.simple.SimpleTransport;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.Layer;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.ThreadingSupport;
import io.fizeau.core.transport.Transport;
import io.fizeau.core.transport.WireProtocol;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;

/** Packs a test class as a plug-in jar. */
public final class PluginJar {
    private static final String SERVICE = "META-INF/services/" + Transport.class.getName();

    private PluginJar() {}

    public static Path of(Path directory, Class<? extends Transport> transport) throws IOException {
        return write(directory.resolve(transport.getSimpleName() + ".jar"), transport, SERVICE);
    }

    static Path withoutServices(Path directory) throws IOException {
        return write(directory.resolve("bare.jar"), Plugged.class, "nothing");
    }

    private static Path write(Path jar, Class<?> transport, String service) throws IOException {
        return write(
                jar,
                transport,
                service,
                Stream.<Class<?>>iterate(transport, type -> type != Object.class, Class::getSuperclass)
                        .toList());
    }

    private static Path write(Path jar, Class<?> provider, String service, List<Class<?>> types) throws IOException {
        try (OutputStream file = Files.newOutputStream(jar);
                JarOutputStream out = new JarOutputStream(file)) {
            for (Class<?> type : types) {
                String classFile = type.getName().replace('.', '/') + ".class";
                try (InputStream in = PluginJar.class.getClassLoader().getResourceAsStream(classFile)) {
                    out.putNextEntry(new JarEntry(classFile));
                    in.transferTo(out);
                }
            }
            out.putNextEntry(new JarEntry(service));
            out.write(provider.getName().getBytes(StandardCharsets.UTF_8));
        }
        return jar;
    }

    /** Writes a fake Agrona jar with the given version. */
    static void agrona(Path jar, String version) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(Attributes.Name.IMPLEMENTATION_TITLE, "Agrona");
        manifest.getMainAttributes().put(Attributes.Name.IMPLEMENTATION_VERSION, version);
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar), manifest)) {
            out.putNextEntry(new JarEntry("org/agrona/DirectBuffer.class"));
        }
    }

    /** A transport that is never opened. */
    public static class Plugged implements Transport {
        @Override
        public String name() {
            return "plugged";
        }

        @Override
        public String description() {
            return "a transport that is never opened";
        }

        @Override
        public WireProtocol wireProtocol() {
            return WireProtocol.TCP;
        }

        @Override
        public Guarantees guarantees(Settings settings) {
            return Guarantees.of(1024, Guarantee.CROSSES_PROCESSES, Guarantee.KEEPS_BOUNDARIES);
        }

        @Override
        public ThreadingSupport threadingSupport(Settings settings) {
            return ThreadingSupport.BOTH;
        }

        @Override
        public Address loopbackAddress(Settings settings) {
            return HostPort.loopback();
        }

        @Override
        public Node open(Settings settings, NodeContext context) {
            throw new UnsupportedOperationException("never opened");
        }
    }

    /** Another version of the same transport, with shorter messages and one more guarantee. */
    public static final class Older extends Plugged {
        @Override
        public Guarantees guarantees(Settings settings) {
            return super.guarantees(settings).withMaxMessageBytes(512).with(Guarantee.ORDERED);
        }
    }

    /** A transport that can recover from loss. */
    public static final class ReliableUdp extends Plugged {
        @Override
        public WireProtocol wireProtocol() {
            return WireProtocol.UDP;
        }

        @Override
        public Guarantees guarantees(Settings settings) {
            return super.guarantees(settings)
                    .with(Guarantee.RELIABLE)
                    .with(Guarantee.ORDERED)
                    .with(Guarantee.CROSSES_HOSTS);
        }
    }

    /** A transport whose constructor throws. */
    public static final class Throwing extends Plugged {
        /** Throws. */
        public Throwing() {
            throw new IllegalStateException("no licence");
        }
    }

    /** Packs a layer with its nested classes. */
    public static Path ofLayer(Path directory, Class<? extends Layer> layer) throws IOException {
        return write(
                directory.resolve(layer.getSimpleName() + ".jar"),
                layer,
                "META-INF/services/" + Layer.class.getName(),
                List.of(layer.getNestMembers()));
    }

    /** Packs a transport of the small SPI with its nested classes. */
    static Path ofSimple(Path directory, Class<? extends SimpleTransport> transport) throws IOException {
        return write(
                directory.resolve(transport.getSimpleName() + ".jar"),
                transport,
                "META-INF/services/" + SimpleTransport.class.getName(),
                List.of(transport.getNestMembers()));
    }
}
