package io.fizeau.bench.agent;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;

/**
 * Runs several benchmarks in this JVM, so that its class log shows what each of them loads. Each has its own class loader and
 * system properties, and so initializes its classes as in a fork. A single benchmark uses the system class loader, which native
 * libraries and some frameworks need. It ends at the first failure, which may have damaged the JVM.
 */
public final class BriefRunMain {
    /** In this JVM's settings, the list of the benchmarks' directories. Each has the settings of {@link JmhMain}. */
    public static final String DIRECTORIES = "directory.";

    /** The class that each benchmark loads first. It is named, because this class must not load it. */
    public static final String ENTRY_CLASS = "io.fizeau.bench.agent.JmhMain";

    private BriefRunMain() {}

    /** Takes this JVM's directory. */
    public static void main(final String[] arguments) throws IOException, ReflectiveOperationException {
        final List<String> directories = ForkFile.list(ForkFile.SETTINGS.read(Path.of(arguments[0])), DIRECTORIES);
        final List<URL> classPath = new ArrayList<>();
        for (final String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            classPath.add(Path.of(entry).toUri().toURL());
        }
        final Properties systemProperties = System.getProperties();
        for (final String directory : directories) {
            System.setProperties((Properties) systemProperties.clone());
            try (URLClassLoader loader =
                    new URLClassLoader(classPath.toArray(new URL[0]), ClassLoader.getPlatformClassLoader())) {
                if (!run(Path.of(directory), directories.size() == 1 ? ClassLoader.getSystemClassLoader() : loader)) {
                    break;
                }
                ForkFile.RESULT.write(Path.of(directory), new Properties());
            }
        }
        System.exit(0); // a benchmark may have left threads running
    }

    private static boolean run(final Path directory, final ClassLoader loader)
            throws IOException, ReflectiveOperationException {
        Thread.currentThread().setContextClassLoader(loader);
        final String failure = (String) Class.forName(ENTRY_CLASS, true, loader)
                .getMethod("runEmbedded", Properties.class)
                .invoke(null, ForkFile.SETTINGS.read(directory));
        if (!failure.isEmpty()) {
            Files.writeString(ForkFile.FAILURE.in(directory), failure);
        }
        return failure.isEmpty();
    }
}
