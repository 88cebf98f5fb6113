package io.fizeau.bench.coordinator.runner;

import io.fizeau.bench.common.settings.BenchProperties;
import io.fizeau.bench.common.settings.LaunchSettings;
import io.fizeau.bench.coordinator.plan.TransportRows;
import io.fizeau.bench.coordinator.runfolder.BuildInfo;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.suite.BenchmarkEntries;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.PluginLoader;
import io.fizeau.core.registry.TransportSpec;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.simple.SimpleTransport;
import io.fizeau.core.transport.Layer;
import io.fizeau.core.transport.Transport;
import io.fizeau.results.suite.SuiteDescriptor;
import io.fizeau.transports.http.HttpClientOptions;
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
 * @param path the absolute path of its jar, directory or Maven project, or its class path.
 * @param benchmarks its JMH benchmarks, by full name.
 */
public record Plugin(String path, List<Path> classPath, Map<String, BenchmarkListEntry> benchmarks) {
    private static final String MAVEN_GOAL = "org.apache.maven.plugins:maven-dependency-plugin:3.8.1:build-classpath";
    private static final List<Class<?>> SERVICES = List.of(SimpleTransport.class, Transport.class, Layer.class);
    private static final long MAVEN_TIMEOUT_SECONDS = 300;
    private static final Transports BUILT_IN = Transports.load(Plugin.class.getClassLoader(), "");

    /**
     * Locates a plug-in.
     *
     * @param name a jar, a directory of jars or classes, a built Maven project, or a class path.
     * @throws TransportException if it is missing, damaged, older than its sources, or provides nothing.
     */
    public static Plugin find(final String name) {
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
                    ? SERVICES.stream().anyMatch(service -> Files.exists(entry.resolve(serviceFile(service))))
                    : providesService(root, entry);
            try {
                benchmarks.putAll(isFizeauBuild(entry) ? Map.of() : BenchmarkEntries.read(entry));
            } catch (final IOException e) {
                throw invalidPlugin(entry, "cannot be read: " + e.getMessage(), e);
            }
        }
        if (!hasProvider && benchmarks.isEmpty()) {
            throw invalidPlugin(
                    root,
                    "provides no transport, layer or suite: it needs " + serviceFile(SimpleTransport.class)
                            + ", the service file of a Transport or a Layer, or META-INF/BenchmarkList",
                    null);
        }
        return new Plugin(PluginLoader.toPropertyValue(List.of(parts)), classPath, benchmarks);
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

    /** Installs plug-ins for this process and its children, and returns all transports and layers. */
    public static Transports install(final List<Plugin> plugins) {
        if (plugins.isEmpty()) {
            return Transports.installed();
        }
        final Transports transports = load(plugins);
        System.setProperty(PluginLoader.PROPERTY, classPaths(plugins));
        return transports;
    }

    /** Returns the built-in transports and layers, and those of the plug-ins. */
    public static Transports load(final List<Plugin> plugins) {
        if (plugins.isEmpty()) {
            return BUILT_IN;
        }
        try {
            return Transports.load(Plugin.class.getClassLoader(), classPaths(plugins));
        } catch (final TransportException e) {
            final String names =
                    String.join(", ", plugins.stream().map(Plugin::path).toList());
            throw new TransportException(e.recoveryAction(), "the plug-in " + names + ": " + e.getMessage(), e);
        }
    }

    /** Returns class paths in the syntax of {@link PluginLoader#toPropertyValue}. */
    static String classPaths(final List<Plugin> plugins) {
        return PluginLoader.toPropertyValue(
                plugins.stream().map(Plugin::classPath).toList());
    }

    /** Returns the specs of the plug-ins in a registry: their transports, and each of their layers over TCP. */
    static List<String> specs(final Transports registry) {
        return Stream.concat(
                        registry.transports().values().stream()
                                .filter(PluginLoader::isPlugin)
                                .filter(transport ->
                                        !transport.options().contains(HttpClientOptions.URL)) // only --url selects it
                                .map(Transport::name),
                        registry.layers().values().stream()
                                .filter(PluginLoader::isPlugin)
                                .map(layer -> VariantSet.DEFAULT_TRANSPORT + '+' + layer.name()))
                .toList();
    }

    /** Returns what a run of plug-ins measures unless it names transports: TCP as the baseline, and their {@link #specs}. */
    public static List<String> defaultSpecs(final List<Plugin> plugins) {
        return Stream.concat(Stream.of(VariantSet.DEFAULT_TRANSPORT), specs(load(plugins)).stream())
                .toList();
    }

    /** Returns the names of the transports that this plug-in provides. */
    public List<String> transportNames() {
        return load(List.of(this)).transports().values().stream()
                .filter(PluginLoader::isPlugin)
                .map(Transport::name)
                .toList();
    }

    /** Returns the names of this plug-in's transports and layers. */
    public List<String> providedNames() {
        return Stream.concat(
                        transportNames().stream(),
                        load(List.of(this)).layers().values().stream()
                                .filter(PluginLoader::isPlugin)
                                .map(Layer::name))
                .toList();
    }

    /** Returns whether a row uses one of this plug-in's benchmarks, transports or layers. */
    public boolean isUsedBy(final PlannedRow row) {
        if (benchmarks.containsKey(row.benchmark())) {
            return true;
        }
        if (!row.params().containsKey(SuiteDescriptor.TRANSPORT)) {
            return false;
        }
        final Transports registry = load(List.of(this));
        final TransportSpec spec = TransportSpec.parse(TransportRows.transport(row));
        return Stream.<Object>concat(
                        Stream.ofNullable(
                                registry.transports().get(spec.transport().name())),
                        spec.layers().stream()
                                .flatMap(layer ->
                                        Stream.ofNullable(registry.layers().get(layer.name()))))
                .anyMatch(PluginLoader::isPlugin);
    }

    private static List<Path> classPath(final Path plugin) {
        if (!Files.exists(plugin)) {
            throw invalidPlugin(
                    plugin, "does not exist: name a jar, a directory of jars or a built Maven project", null);
        }
        if (Files.exists(plugin.resolve("pom.xml"))) {
            return projectClassPath(plugin);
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
            throw invalidPlugin(plugin, "cannot be read: " + e.getMessage(), e);
        }
    }

    /** Rejects the build output of a Maven project if a source file is newer than every output file. */
    private static void requireUpToDate(final Path project, final Path output) {
        final long buildTimeMs = newestFile(output).map(File::lastModified).orElse(0L);
        Stream.of("src/main/java", "src/main/resources")
                .flatMap(sources -> newestFile(project.resolve(sources)).stream())
                .filter(source -> source.lastModified() > buildTimeMs)
                .findFirst()
                .ifPresent(source -> {
                    throw invalidPlugin(
                            project,
                            "is out of date: " + source.getName()
                                    + " changed after the build; run './mvnw package' or 'mvn package' there",
                            null);
                });
    }

    private static Optional<File> newestFile(final Path root) {
        try (Stream<Path> files = Files.exists(root) ? Files.walk(root) : Stream.empty()) {
            return files.map(Path::toFile)
                    .filter(file -> file.isFile() && !file.isHidden())
                    .max(Comparator.comparingLong(File::lastModified));
        } catch (final IOException e) {
            throw invalidPlugin(root, "cannot be read: " + e.getMessage(), e);
        }
    }

    /** Returns whether a jar provides a transport or layer. Rejects a conflicting Agrona version. */
    private static boolean providesService(final Path plugin, final Path jar) {
        try (JarFile file = new JarFile(jar.toFile())) {
            if (file.getManifest() != null && file.getEntry("org/agrona/DirectBuffer.class") != null) {
                final Attributes attributes = file.getManifest().getMainAttributes();
                final String pluginVersion = attributes.getValue(Attributes.Name.IMPLEMENTATION_VERSION);
                final String sharedVersion = BuildInfo.currentVersionOf("agrona");
                if ("Agrona".equals(attributes.getValue(Attributes.Name.IMPLEMENTATION_TITLE))
                        && !sharedVersion.equals(pluginVersion)) {
                    throw invalidPlugin(
                            plugin,
                            "bundles Agrona " + pluginVersion + ", but all plug-ins share Agrona " + sharedVersion
                                    + ": build it with that version, or remove " + jar.getFileName() + " from it",
                            null);
                }
            }
            return SERVICES.stream().anyMatch(service -> file.getEntry(serviceFile(service)) != null);
        } catch (final IOException e) {
            throw invalidPlugin(jar, "is not a valid jar: " + e.getMessage(), e);
        }
    }

    /**
     * Returns the class path of a Maven project. Runs Maven to list the dependencies if the cached list is missing or
     * older than the POM.
     */
    private static List<Path> projectClassPath(final Path project) {
        final Path classes = project.resolve("target/classes");
        final Path classPathFile = project.resolve("target/fizeau.classpath");
        if (!Files.isDirectory(classes)) {
            throw invalidPlugin(project, "is not built: run './mvnw package' or 'mvn package' there", null);
        }
        requireUpToDate(project, classes);
        try {
            if (!Files.exists(classPathFile)
                    || Files.getLastModifiedTime(classPathFile)
                                    .compareTo(Files.getLastModifiedTime(project.resolve("pom.xml")))
                            < 0) {
                resolveDependencies(project, classPathFile);
            }
            final List<Path> classPath = new ArrayList<>(List.of(classes));
            Stream.of(Files.readString(classPathFile).strip().split(File.pathSeparator))
                    .filter(text -> !text.isEmpty())
                    .map(Path::of)
                    .forEach(classPath::add);
            return classPath;
        } catch (final IOException e) {
            throw invalidPlugin(project, "cannot be read: " + e.getMessage(), e);
        } catch (final InterruptedException e) {
            throw TransportException.interrupted(e);
        }
    }

    private static void resolveDependencies(final Path project, final Path classPathFile)
            throws IOException, InterruptedException {
        final String maven = Stream.of(project, LaunchSettings.fromSystem().home())
                .map(directory -> directory.resolve("mvnw"))
                .filter(Files::isExecutable)
                .map(Path::toString)
                .findFirst()
                .orElse("mvn");
        final Path log = project.resolve("target/fizeau-maven.log");
        final ProcessBuilder builder = new ProcessBuilder(
                maven, "-B", "-q", MAVEN_GOAL, "-DincludeScope=runtime", "-Dmdep.outputFile=" + classPathFile);
        // Otherwise Maven finds the user's older Java, on which the plug-in must run.
        if (BenchProperties.defaultJava().isEmpty()) {
            builder.environment().putIfAbsent("JAVA_HOME", System.getProperty("java.home"));
        }
        final Process process = builder.directory(project.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        process.getOutputStream().close();
        final boolean hasExited = process.waitFor(MAVEN_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        if (!hasExited) {
            process.destroyForcibly();
        }
        if (!hasExited || process.exitValue() != 0) {
            throw invalidPlugin(project, "has dependencies that Maven cannot resolve: see " + log, null);
        }
    }

    private static String serviceFile(final Class<?> type) {
        return "META-INF/services/" + type.getName();
    }

    private static TransportException invalidPlugin(
            final Path plugin, final String reason, final @Nullable Throwable cause) {
        return TransportException.badRequest("the plug-in " + plugin + ' ' + reason, cause);
    }
}
