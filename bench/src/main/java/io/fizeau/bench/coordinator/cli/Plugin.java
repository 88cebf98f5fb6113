package io.fizeau.bench.coordinator.cli;

import io.fizeau.bench.common.settings.LaunchSettings;
import io.fizeau.bench.coordinator.plan.BenchmarkCatalog.BenchmarkEntries;
import io.fizeau.bench.coordinator.plan.Row;
import io.fizeau.bench.coordinator.runfolder.BuildFacts;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.PluginLoader;
import io.fizeau.core.registry.TransportSpec;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.transport.Layer;
import io.fizeau.core.transport.Transport;
import io.fizeau.results.suite.Suite;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.runner.BenchmarkListEntry;

/**
 * A plug-in with transports, layers or suites. Immutable.
 *
 * @param path the absolute path of its jar, folder or Maven project, or its class path.
 * @param benchmarks its JMH benchmarks, by full name.
 */
record Plugin(String path, List<Path> classPath, Map<String, BenchmarkListEntry> benchmarks) {
    private static final String MAVEN_GOAL = "org.apache.maven.plugins:maven-dependency-plugin:3.8.1:build-classpath";
    private static final long MAVEN_S = 300;

    /**
     * Locates a plug-in.
     *
     * @param name a jar, a folder of jars or classes, a built Maven project, or a class path.
     * @throws TransportException if it is missing, damaged, older than its sources, or provides nothing.
     */
    static Plugin find(final String name) {
        final List<Path> parts = (Files.exists(Path.of(name))
                        ? Stream.of(name)
                        : Stream.of(name.split(File.pathSeparator, -1)))
                .map(part -> Path.of(part).toAbsolutePath().normalize())
                .toList();
        final Path root = parts.get(0);
        final List<Path> classPath =
                parts.stream().flatMap(part -> classPath(part).stream()).toList();
        final Map<String, BenchmarkListEntry> benchmarks = new LinkedHashMap<>();
        boolean hasProvider = false;
        for (final Path entry : classPath) {
            hasProvider |= Files.isDirectory(entry)
                    ? Files.exists(entry.resolve(service(Transport.class)))
                            || Files.exists(entry.resolve(service(Layer.class)))
                    : examine(root, entry);
            try {
                benchmarks.putAll(isFizeauBuild(entry) ? Map.of() : BenchmarkEntries.of(entry));
            } catch (final IOException e) {
                throw refuse(entry, "cannot be read: " + e.getMessage(), e);
            }
        }
        if (!hasProvider && benchmarks.isEmpty()) {
            throw refuse(
                    root,
                    "provides no transport, layer or suite: it needs " + service(Transport.class) + ", .../"
                            + Layer.class.getSimpleName() + " or META-INF/BenchmarkList",
                    null);
        }
        return new Plugin(PluginLoader.text(List.of(parts)), classPath, benchmarks);
    }

    /** Returns whether a file is a {@code benchmarks.jar} of any version of Fizeau. */
    static boolean isFizeauBuild(final Path file) {
        try (JarFile jar = new JarFile(file.toFile())) {
            return jar.getEntry("META-INF/BenchmarkList") != null
                    && jar.getEntry(Transport.class.getName().replace('.', '/') + ".class") != null;
        } catch (final IOException e) {
            return false;
        }
    }

    /** Makes plug-ins those of this process and its children, and returns all transports and layers. */
    static Transports install(final List<Plugin> plugins) {
        if (plugins.isEmpty()) {
            return Transports.installed();
        }
        final Transports transports = load(plugins);
        System.setProperty(PluginLoader.PROPERTY, classPaths(plugins));
        return transports;
    }

    /** Returns the built-in transports and layers, and those of the plug-ins. */
    static Transports load(final List<Plugin> plugins) {
        try {
            return Transports.load(Plugin.class.getClassLoader(), classPaths(plugins));
        } catch (final TransportException e) {
            final String names =
                    String.join(", ", plugins.stream().map(Plugin::path).toList());
            throw new TransportException(e.nextStep(), "the plug-in " + names + ": " + e.getMessage(), e);
        }
    }

    /** Returns class paths in the syntax of {@link PluginLoader#text}. */
    static String classPaths(final List<Plugin> plugins) {
        return PluginLoader.text(plugins.stream().map(Plugin::classPath).toList());
    }

    /** Returns whether a row uses one of its benchmarks, transports or layers. */
    boolean isUsedBy(final Row row) {
        if (benchmarks.containsKey(row.benchmark())) {
            return true;
        }
        if (!row.params().containsKey(Suite.TRANSPORT)) {
            return false;
        }
        final Transports own = load(List.of(this));
        final TransportSpec spec = TransportSpec.parse(row.transport());
        return Stream.<Object>concat(
                        Stream.ofNullable(own.transports().get(spec.transport().name())),
                        spec.layers().stream()
                                .flatMap(layer -> Stream.ofNullable(own.layers().get(layer.name()))))
                .anyMatch(PluginLoader::isPlugin);
    }

    private static List<Path> classPath(final Path plugin) {
        if (!Files.exists(plugin)) {
            throw refuse(plugin, "does not exist: name a jar, a folder of jars or a built Maven project", null);
        }
        if (Files.exists(plugin.resolve("pom.xml"))) {
            return ofProject(plugin);
        }
        if (!Files.isDirectory(plugin) || Files.isDirectory(plugin.resolve("META-INF"))) {
            final Path parent = Objects.requireNonNullElse(plugin.getParent(), plugin);
            if (parent.endsWith("target") && Files.exists(parent.resolveSibling("pom.xml"))) {
                requireUpToDate(Objects.requireNonNull(parent.getParent()), plugin);
            }
            return List.of(plugin);
        }
        try (Stream<Path> files = Files.list(plugin)) {
            return files.filter(file -> file.toString().endsWith(".jar"))
                    .sorted()
                    .toList();
        } catch (final IOException e) {
            throw refuse(plugin, "cannot be read: " + e.getMessage(), e);
        }
    }

    /** Rejects the output of a Maven project if a source file is newer than all of it. */
    private static void requireUpToDate(final Path project, final Path output) {
        final long builtMs = newest(output).map(File::lastModified).orElse(0L);
        Stream.of("src/main/java", "src/main/resources")
                .flatMap(sources -> newest(project.resolve(sources)).stream())
                .filter(source -> source.lastModified() > builtMs)
                .findFirst()
                .ifPresent(source -> {
                    throw refuse(
                            project,
                            "is out of date: " + source.getName() + " changed after the build; run 'mvn package' there",
                            null);
                });
    }

    private static Optional<File> newest(final Path root) {
        try (Stream<Path> files = Files.exists(root) ? Files.walk(root) : Stream.empty()) {
            return files.map(Path::toFile)
                    .filter(file -> file.isFile() && !file.isHidden())
                    .max(Comparator.comparingLong(File::lastModified));
        } catch (final IOException e) {
            throw refuse(root, "cannot be read: " + e.getMessage(), e);
        }
    }

    /** Whether a jar brings a transport or layer. */
    private static boolean examine(final Path plugin, final Path jar) {
        try (JarFile file = new JarFile(jar.toFile())) {
            if (file.getManifest() != null && file.getEntry("org/agrona/DirectBuffer.class") != null) {
                final Attributes attributes = file.getManifest().getMainAttributes();
                final String theirs = attributes.getValue(Attributes.Name.IMPLEMENTATION_VERSION);
                final String ours = BuildFacts.currentVersionOf("agrona");
                if ("Agrona".equals(attributes.getValue(Attributes.Name.IMPLEMENTATION_TITLE))
                        && !ours.equals(theirs)) {
                    throw refuse(
                            plugin,
                            "brings Agrona " + theirs + ", and all plug-ins share Agrona " + ours
                                    + ": build it with that version, or leave " + jar.getFileName() + " out",
                            null);
                }
            }
            return file.getEntry(service(Transport.class)) != null || file.getEntry(service(Layer.class)) != null;
        } catch (final IOException e) {
            throw refuse(jar, "is not a whole jar: " + e.getMessage(), e);
        }
    }

    /** The classes of a project and its libraries, which its build may have listed; else Maven is asked, once for each change of the pom. */
    private static List<Path> ofProject(final Path project) {
        final Path classes = project.resolve("target/classes");
        final Path libraries = project.resolve("target/fizeau.classpath");
        if (!Files.isDirectory(classes)) {
            throw refuse(project, "is not built: run 'mvn package' there", null);
        }
        requireUpToDate(project, classes);
        try {
            if (!Files.exists(libraries)
                    || Files.getLastModifiedTime(libraries)
                                    .compareTo(Files.getLastModifiedTime(project.resolve("pom.xml")))
                            < 0) {
                askMaven(project, libraries);
            }
            final List<Path> classPath = new ArrayList<>(List.of(classes));
            Stream.of(Files.readString(libraries).strip().split(File.pathSeparator))
                    .filter(text -> !text.isEmpty())
                    .map(Path::of)
                    .forEach(classPath::add);
            return classPath;
        } catch (final IOException e) {
            throw refuse(project, "cannot be read: " + e.getMessage(), e);
        } catch (final InterruptedException e) {
            throw TransportException.interrupted(e);
        }
    }

    private static void askMaven(final Path project, final Path libraries) throws IOException, InterruptedException {
        final String maven = Stream.of(project, LaunchSettings.fromSystem().home())
                .map(folder -> folder.resolve("mvnw"))
                .filter(Files::isExecutable)
                .map(Path::toString)
                .findFirst()
                .orElse("mvn");
        final Path log = project.resolve("target/fizeau-maven.log");
        final ProcessBuilder builder = new ProcessBuilder(
                maven, "-B", "-q", MAVEN_GOAL, "-DincludeScope=runtime", "-Dmdep.outputFile=" + libraries);
        builder.environment().putIfAbsent("JAVA_HOME", System.getProperty("java.home"));
        final Process process = builder.directory(project.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        process.getOutputStream().close();
        final boolean hasEnded = process.waitFor(MAVEN_S, TimeUnit.SECONDS);
        if (!hasEnded) {
            process.destroyForcibly();
        }
        if (!hasEnded || process.exitValue() != 0) {
            throw refuse(project, "has libraries that Maven cannot tell: see " + log, null);
        }
    }

    private static String service(final Class<?> type) {
        return "META-INF/services/" + type.getName();
    }

    private static TransportException refuse(final Path plugin, final String why, final @Nullable Throwable cause) {
        return TransportException.badRequest("the plug-in " + plugin + ' ' + why, cause);
    }
}
