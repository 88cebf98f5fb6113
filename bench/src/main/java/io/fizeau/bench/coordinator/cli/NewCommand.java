package io.fizeau.bench.coordinator.cli;

import io.fizeau.bench.common.settings.LaunchSettings;
import io.fizeau.bench.coordinator.runfolder.BuildInfo;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.SpecPart;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.simple.SimpleTransport;
import io.fizeau.core.tck.TransportConformance;
import io.fizeau.core.transport.Layer;
import io.fizeau.core.transport.Transport;
import io.fizeau.results.cli.ExitStatus;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Creates a Maven project with a working transport or layer as a starting point. */
@Command(
        name = "new",
        description = "Creates a Maven project with a small transport or layer that builds, passes the TCK"
                + " and can be measured.",
        mixinStandardHelpOptions = true)
final class NewCommand implements Callable<Integer> {
    /** The kind of project, which selects its template. */
    enum ProjectKind {
        /** A transport. */
        TRANSPORT("plain-tcp", SimpleTransport.class),
        /** A layer. */
        LAYER("plain-sum", Layer.class);

        private final String template;
        private final Class<?> service;

        ProjectKind(final String template, final Class<?> service) {
            this.template = template;
            this.service = service;
        }
    }

    private static final String TEMPLATES = "io/fizeau/bench/project";
    private static final String CORE = "io/fizeau/core";
    private static final Pattern VERSION = Pattern.compile("@([a-z]+)@");

    private static final Pattern TYPE_NAME = Pattern.compile("\\b[A-Z]\\w*");

    private final LaunchSettings settings;

    @Parameters(index = "0", paramLabel = "transport|layer", description = "the kind of project to create")
    private ProjectKind kind = ProjectKind.TRANSPORT;

    @Parameters(
            index = "1",
            paramLabel = "NAME",
            description = "the name of the transport or layer in spec strings, such as my-wire")
    private String name = "";

    @Parameters(index = "2", arity = "0..1", paramLabel = "DIR", description = "the project directory; default: ./NAME")
    private @Nullable Path directory;

    NewCommand(final LaunchSettings settings) {
        this.settings = settings;
    }

    @Override
    public Integer call() {
        final String validatedName = new SpecPart(name, Map.of()).name();
        final Transports transports = Transports.installed();
        if (transports.transports().containsKey(validatedName)
                || transports.layers().containsKey(validatedName)) {
            throw TransportException.badRequest(
                    "the name " + validatedName + " is taken: 'fizeau list' shows all names");
        }
        final Path project = (directory == null ? Path.of(validatedName) : directory)
                .toAbsolutePath()
                .normalize();
        if (Files.exists(project, LinkOption.NOFOLLOW_LINKS)) {
            throw TransportException.badRequest(project + " already exists: choose another name or directory");
        }
        final String launcher = settings.home().resolve("fizeau").toString();
        try {
            Files.createDirectories(project.getParent());
            Files.createDirectory(project);
            final String version = writeRepository(project.resolve("repository/io/fizeau"));
            writeProject(project, version);
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot write " + project + ": " + e.getMessage(), e);
        }
        final PrintStream out = settings.terminal().out();
        out.println("Created " + project + ". Next:");
        out.println();
        out.println("  cd " + project);
        out.println("  ./mvnw package");
        out.println("  " + launcher + " run --plugin .");
        return ExitStatus.OK;
    }

    private void writeProject(final Path project, final String version) throws IOException {
        final String templateClassName = kind == ProjectKind.LAYER ? "PlainSum" : "PlainTcp";
        try (ClassPathRoot templates = ClassPathRoot.of(NewCommand.class)) {
            final Path root = templates.root().resolve(TEMPLATES);
            final String className = className(root.resolve(kind.name().toLowerCase(Locale.ROOT)), templateClassName);
            for (final String templateName : List.of("common", kind.name().toLowerCase(Locale.ROOT))) {
                for (final Path file : files(root.resolve(templateName), any -> true)) {
                    final String relativePath = root.resolve(templateName)
                            .relativize(file)
                            .toString()
                            .replace(templateClassName, className)
                            .replace("gitignore", ".gitignore");
                    final String text = substituteVersions(Files.readString(file), version)
                            .replace(kind.template, name)
                            .replace(templateClassName, className)
                            .replace("@NAME@", name)
                            .replace("@SPEC@", kind == ProjectKind.LAYER ? "tcp-nio+" + name : name);
                    write(project.resolve(relativePath), text);
                }
            }
            write(
                    project.resolve("src/main/resources/META-INF/services/" + kind.service.getName()),
                    "example." + className + '\n');
        }
        for (final String script : List.of("mvnw", "ci/compare")) {
            if (!project.resolve(script).toFile().setExecutable(true)) {
                throw new IOException(script + " cannot be made executable");
            }
        }
    }

    /** Returns the name in camel case, with a suffix if the template declares or uses a type of that name. */
    private String className(final Path template, final String templateClassName) throws IOException {
        // Some file systems ignore case.
        final Set<String> usedNames = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        for (final Path file : files(template, any -> true)) {
            TYPE_NAME.matcher(Files.readString(file)).results().forEach(match -> usedNames.add(match.group()));
        }
        usedNames.remove(templateClassName);
        final StringBuilder className = new StringBuilder();
        Stream.of(name.split("-"))
                .filter(word -> !word.isEmpty())
                .forEach(word ->
                        className.append(Character.toUpperCase(word.charAt(0))).append(word.substring(1)));
        while (usedNames.contains(className.toString())) {
            className.append(kind == ProjectKind.LAYER ? "Layer" : "Transport");
        }
        return className.toString();
    }

    /**
     * Writes the SPI and TCK jars to a project-local Maven repository.
     *
     * @return their version, which includes a content hash because Maven caches by version.
     */
    private static String writeRepository(final Path group) throws IOException {
        Files.createDirectories(group);
        final Path mainJar = group.resolve("main.jar");
        final Path tckJar = group.resolve("tck.jar");
        final String tckPrefix = CORE + "/tck/";
        pack(Transport.class, CORE, mainJar, file -> !file.contains(tckPrefix));
        pack(TransportConformance.class, CORE, tckJar, file -> file.contains(tckPrefix));
        final String version = BuildInfo.currentVersion().replace("-SNAPSHOT", "")
                + '-'
                + (BuildInfo.sha256(mainJar) + BuildInfo.sha256(tckJar)).replaceAll("(.{6}).{58}", "$1");
        final Path coreDirectory = install(mainJar, "fizeau-core", version);
        final Path sourcesJar = coreDirectory.resolve("fizeau-core-" + version + "-sources.jar");
        pack(NewCommand.class, TEMPLATES + "/sources", sourcesJar, file -> true);
        install(tckJar, "fizeau-tck", version);
        return version;
    }

    /** Moves a jar from its group's directory to the directory of its version, which it returns, and adds the pom. */
    private static Path install(final Path jar, final String artifactId, final String version) throws IOException {
        final Path directory =
                Files.createDirectories(jar.resolveSibling(artifactId).resolve(version));
        final String baseName = artifactId + '-' + version;
        Files.move(jar, directory.resolve(baseName + ".jar"));
        try (ClassPathRoot templates = ClassPathRoot.of(NewCommand.class)) {
            final Path pom = templates.root().resolve(TEMPLATES).resolve(artifactId + ".pom");
            write(directory.resolve(baseName + ".pom"), substituteVersions(Files.readString(pom), version));
        }
        return directory;
    }

    private static String substituteVersions(final String template, final String fizeauVersion) {
        return VERSION.matcher(template.replace("@VERSION@", fizeauVersion))
                .replaceAll(match -> Matcher.quoteReplacement(BuildInfo.currentVersionOf(match.group(1))));
    }

    /** Packs resources of this program into a reproducible jar. */
    private static void pack(
            final Class<?> anchorClass, final String directory, final Path jar, final Predicate<String> filter)
            throws IOException {
        try (ClassPathRoot classPathRoot = ClassPathRoot.of(anchorClass);
                JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
            final Path base = directory.equals(CORE)
                    ? classPathRoot.root()
                    : classPathRoot.root().resolve(directory);
            for (final Path file : files(classPathRoot.root().resolve(directory), filter)) {
                final JarEntry entry = new JarEntry(base.relativize(file).toString());
                entry.setTime(0);
                out.putNextEntry(entry);
                Files.copy(file, out);
            }
        }
    }

    private static List<Path> files(final Path directory, final Predicate<String> filter) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(file -> Files.isRegularFile(file) && filter.test(file.toString()))
                    .sorted()
                    .toList();
        }
    }

    private static void write(final Path file, final String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text, StandardCharsets.UTF_8, StandardOpenOption.CREATE_NEW);
    }

    /** The jar or directory that a class was loaded from, opened for reading. */
    private record ClassPathRoot(Path root, @Nullable FileSystem jar) implements AutoCloseable {
        static ClassPathRoot of(final Class<?> type) throws IOException {
            final Path path = LaunchSettings.codeLocation(type);
            if (Files.isDirectory(path)) {
                return new ClassPathRoot(path, null);
            }
            final FileSystem jar = FileSystems.newFileSystem(path);
            return new ClassPathRoot(jar.getPath("/"), jar);
        }

        @Override
        public void close() throws IOException {
            if (jar != null) {
                jar.close();
            }
        }
    }
}
