package io.fizeau.bench.coordinator.cli;

import io.fizeau.bench.common.settings.LaunchSettings;
import io.fizeau.bench.coordinator.runfolder.BuildFacts;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.TransportSpec.SpecPart;
import io.fizeau.core.registry.Transports;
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
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Creates a Maven project with a transport or layer that works, to be changed into another one. */
@Command(
        name = "new",
        description = "Creates a Maven project with a small transport or layer that builds, passes the TCK"
                + " and can be measured.",
        mixinStandardHelpOptions = true)
final class NewCommand implements Callable<Integer> {
    /** What a project is for. Its template's names are replaced by the user's. */
    enum Kind {
        /** A transport. */
        TRANSPORT("plain-udp", Transport.class),
        /** A layer. */
        LAYER("plain-sum", Layer.class);

        private final String template;
        private final Class<?> service;

        Kind(final String template, final Class<?> service) {
            this.template = template;
            this.service = service;
        }
    }

    private static final String TEMPLATES = "io/fizeau/bench/project";
    private static final String CORE = "io/fizeau/core";
    private static final Pattern VERSION = Pattern.compile("@([a-z]+)@");

    private final LaunchSettings settings;

    @Parameters(index = "0", paramLabel = "transport|layer", description = "what to create")
    private Kind kind = Kind.TRANSPORT;

    @Parameters(index = "1", paramLabel = "NAME", description = "its name in spec strings, such as my-wire")
    private String name = "";

    @Parameters(index = "2", arity = "0..1", paramLabel = "FOLDER", description = "where; default: ./NAME")
    private @Nullable Path folder;

    NewCommand(final LaunchSettings settings) {
        this.settings = settings;
    }

    @Override
    public Integer call() {
        final String checked = new SpecPart(name, Map.of()).name();
        final Transports transports = Transports.installed();
        if (transports.transports().containsKey(checked) || transports.layers().containsKey(checked)) {
            throw TransportException.badRequest("the name " + checked + " is taken: ./fizeau list shows all names");
        }
        final Path project =
                (folder == null ? Path.of(checked) : folder).toAbsolutePath().normalize();
        if (Files.exists(project, LinkOption.NOFOLLOW_LINKS)) {
            throw TransportException.badRequest(project + " exists already: choose another name or folder");
        }
        final String launcher = settings.home().resolve("fizeau").toString();
        try {
            Files.createDirectories(project.getParent());
            Files.createDirectory(project);
            final String version = writeRepository(project.resolve("repository/io/fizeau/fizeau-core"));
            writeProject(project, launcher, version);
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot write " + project + ": " + e.getMessage(), e);
        }
        final PrintStream out = settings.terminal().out();
        out.println("Created " + project + ". Next:");
        out.println();
        out.println("  cd " + project);
        out.println("  ./mvnw package");
        out.println("  " + launcher + " run --plugin . --transports "
                + (kind == Kind.LAYER ? "tcp-nio,tcp-nio+" + checked : checked + ",tcp-nio"));
        return ExitStatus.OK;
    }

    private void writeProject(final Path project, final String launcher, final String version) throws IOException {
        final String type = Stream.of(name.split("-"))
                .filter(word -> !word.isEmpty())
                .map(word -> word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1))
                .collect(Collectors.joining());
        final String templateType = kind == Kind.LAYER ? "PlainSum" : "PlainUdp";
        try (Origin templates = Origin.of(NewCommand.class)) {
            final Path root = templates.root().resolve(TEMPLATES);
            for (final String part : List.of("common", kind.name().toLowerCase(Locale.ROOT))) {
                for (final Path file : files(root.resolve(part), any -> true)) {
                    final String relative = root.resolve(part)
                            .relativize(file)
                            .toString()
                            .replace(templateType, type)
                            .replace("gitignore", ".gitignore");
                    final String text = versions(Files.readString(file), version)
                            .replace(kind.template, name)
                            .replace(templateType, type)
                            .replace("@NAME@", name)
                            .replace("FIZEAU", launcher);
                    write(project.resolve(relative), text);
                }
            }
        }
        write(
                project.resolve("src/main/resources/META-INF/services/" + kind.service.getName()),
                "example." + type + '\n');
        if (!project.resolve("mvnw").toFile().setExecutable(true)) {
            throw new IOException("mvnw cannot be made executable");
        }
    }

    /**
     * Puts the interface and the kit where Maven finds them.
     *
     * @return their version, which changes with their content, since Maven keeps copies by version.
     */
    private static String writeRepository(final Path artifact) throws IOException {
        Files.createDirectories(artifact);
        final Path main = artifact.resolve("main.jar");
        final Path kit = artifact.resolve("kit.jar");
        final Path sources = artifact.resolve("sources.jar");
        final String tck = CORE + "/tck/";
        pack(Transport.class, CORE, main, file -> !file.contains(tck));
        pack(
                TransportConformance.class,
                CORE,
                kit,
                file -> file.contains(tck) && !file.matches(".*IT(\\$.*)?\\.class"));
        pack(NewCommand.class, TEMPLATES + "/sources", sources, file -> true);
        final String version = BuildFacts.currentVersion()
                .replace(
                        "SNAPSHOT", (BuildFacts.sha256(main) + BuildFacts.sha256(kit)).replaceAll("(.{6}).{58}", "$1"));
        final Path folder = Files.createDirectories(artifact.resolve(version));
        final String file = "fizeau-core-" + version;
        Files.move(main, folder.resolve(file + ".jar"));
        Files.move(kit, folder.resolve(file + "-tck.jar"));
        Files.move(sources, folder.resolve(file + "-sources.jar"));
        try (Origin templates = Origin.of(NewCommand.class)) {
            final Path pom = templates.root().resolve(TEMPLATES).resolve("fizeau-core.pom");
            write(folder.resolve(file + ".pom"), versions(Files.readString(pom), version));
        }
        return version;
    }

    private static String versions(final String template, final String fizeau) {
        return VERSION.matcher(template.replace("@VERSION@", fizeau))
                .replaceAll(match -> Matcher.quoteReplacement(BuildFacts.currentVersionOf(match.group(1))));
    }

    /** Packs files of this program, the same bytes each time. */
    private static void pack(
            final Class<?> neighbour, final String folder, final Path jar, final Predicate<String> isMeant)
            throws IOException {
        try (Origin origin = Origin.of(neighbour);
                JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
            final Path base =
                    folder.equals(CORE) ? origin.root() : origin.root().resolve(folder);
            for (final Path file : files(origin.root().resolve(folder), isMeant)) {
                final JarEntry entry = new JarEntry(base.relativize(file).toString());
                entry.setTime(0);
                out.putNextEntry(entry);
                Files.copy(file, out);
            }
        }
    }

    private static List<Path> files(final Path folder, final Predicate<String> isMeant) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> Files.isRegularFile(file) && isMeant.test(file.toString()))
                    .sorted()
                    .toList();
        }
    }

    private static void write(final Path file, final String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text, StandardCharsets.UTF_8);
    }

    /** The jar or folder that a class came from, opened for reading. */
    private record Origin(Path root, @Nullable FileSystem jar) implements AutoCloseable {
        static Origin of(final Class<?> type) throws IOException {
            final Path path = LaunchSettings.placeOf(type);
            if (Files.isDirectory(path)) {
                return new Origin(path, null);
            }
            final FileSystem jar = FileSystems.newFileSystem(path);
            return new Origin(jar.getPath("/"), jar);
        }

        @Override
        public void close() throws IOException {
            if (jar != null) {
                jar.close();
            }
        }
    }
}
