package io.fizeau.bench.coordinator.source;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/** The Maven projects of a source tree, as far as their POMs describe them without interpolation. Immutable. */
final class MavenProjects {
    private final List<Project> projects = new ArrayList<>();

    /** @param requirements the artifact IDs of its parent, its dependencies and its imported POMs. */
    private record Project(
            Path directory,
            String groupId,
            String artifactId,
            boolean isAggregate,
            List<Path> modules,
            List<String> requirements) {}

    /** Reads the POMs below a directory, except for malformed ones and the samples among the sources. */
    MavenProjects(final Path tree) throws IOException {
        try (Stream<Path> files = Files.walk(tree)) {
            for (final Path pom :
                    files.filter(file -> file.endsWith("pom.xml")).sorted().toList()) {
                if (!('/' + tree.relativize(pom).toString()).matches(".*/(target|src/(it|main|test))/.*")) {
                    read(pom).ifPresent(projects::add);
                }
            }
        }
    }

    private static Optional<Project> read(final Path pom) throws IOException {
        try {
            final DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultInstance();
            factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
            final DocumentBuilder parser = factory.newDocumentBuilder();
            parser.setErrorHandler(new DefaultHandler());
            final Node root = parser.parse(pom.toFile());
            return Optional.of(
                    new Project(
                            pom.resolveSibling(""),
                            String.join("", texts(root, "/project/groupId | /project[not(groupId)]/parent/groupId")),
                            String.join("", texts(root, "/project/artifactId")),
                            texts(root, "/project/packaging").contains("pom"),
                            texts(root, "//modules/module").stream()
                                    .map(module -> pom.resolveSibling(module).normalize())
                                    .toList(),
                            texts(
                                    root,
                                    "/project/parent/artifactId | /project/dependencies/dependency/artifactId"
                                            + " | //profile/dependencies/dependency/artifactId | //dependency[scope='import']/artifactId")));
        } catch (final SAXException e) {
            return Optional.empty();
        } catch (final ParserConfigurationException | XPathExpressionException e) {
            throw new IllegalStateException(e);
        }
    }

    private static List<String> texts(final Node root, final String path) throws XPathExpressionException {
        final NodeList nodes =
                (NodeList) XPathFactory.newDefaultInstance().newXPath().evaluate(path, root, XPathConstants.NODESET);
        return IntStream.range(0, nodes.getLength())
                .mapToObj(i -> nodes.item(i).getTextContent().strip())
                .toList();
    }

    boolean hasArtifact(final String artifactId) {
        return projects.stream().anyMatch(project -> project.artifactId().equals(artifactId));
    }

    /** Returns Maven's default local repository. */
    static Path localRepository() {
        return Path.of(System.getProperty("user.home"), ".m2", "repository");
    }

    /** Maps each built jar to the one with the same coordinates in a local repository, if that has one. */
    Map<Path, Path> installedJars(final Path repository) {
        final Map<Path, Path> jars = new TreeMap<>();
        for (final Project project : projects) {
            final File artifact = repository
                    .resolve(project.groupId().replace('.', '/'))
                    .resolve(project.artifactId())
                    .toFile();
            for (final File version : Objects.requireNonNullElse(artifact.listFiles(), new File[0])) {
                final String name = project.artifactId() + '-' + version.getName() + ".jar";
                final Path built = project.directory().resolve("target").resolve(name);
                if (Files.isRegularFile(built) && new File(version, name).isFile()) {
                    jars.put(built, version.toPath().resolve(name));
                }
            }
        }
        return jars;
    }

    /** Returns the directory of the innermost project that contains a file. */
    Optional<Path> projectOf(final Path file) {
        return projects.stream()
                .map(Project::directory)
                .filter(file::startsWith)
                .max(Comparator.comparingInt(Path::getNameCount));
    }

    /**
     * Returns the projects that build a file with the tree's own libraries; none if the outermost project has them all as modules.
     * Maven would take any other library from the local repository.
     */
    List<Path> standaloneModules(final Path outermost, final Path file) {
        final Set<Project> needed = withRequirements(projectOf(file).orElse(outermost));
        // An aggregator would add its modules a second time. Its children find it by their relative path.
        needed.removeIf(project -> project.isAggregate() && !project.modules().isEmpty());
        return closure(outermost, (project, other) -> project.modules().contains(other.directory()))
                        .containsAll(needed)
                ? List.of()
                : needed.stream().map(Project::directory).toList();
    }

    /** Returns the directories of the tree's libraries on which the project of a file depends. */
    List<Path> libraries(final Path file) {
        return projectOf(file).stream()
                .flatMap(start -> withRequirements(start).stream().skip(1))
                .filter(project -> !project.isAggregate())
                .map(Project::directory)
                .toList();
    }

    private Set<Project> withRequirements(final Path start) {
        return closure(start, (project, other) -> project.requirements().contains(other.artifactId()));
    }

    private Set<Project> closure(final Path start, final BiPredicate<Project, Project> includes) {
        final List<Project> found = new ArrayList<>(projects);
        found.removeIf(project -> !project.directory().equals(start));
        for (int i = 0; i < found.size(); i++) {
            for (final Project other : projects) {
                if (!found.contains(other) && includes.test(found.get(i), other)) {
                    found.add(other);
                }
            }
        }
        return new LinkedHashSet<>(found);
    }

    /** Writes a POM that builds the projects in one reactor, in which they need not be installed to use each other. */
    static void writeAggregator(final Path pom, final List<Path> modules) throws IOException {
        Files.writeString(
                pom,
                String.format(
                        Locale.ROOT,
                        """
                <project>
                  <modelVersion>4.0.0</modelVersion>
                  <groupId>io.fizeau</groupId><artifactId>revision</artifactId><version>1</version><packaging>pom</packaging>
                  <modules>%s</modules>
                </project>
                """,
                        modules.stream()
                                .map(module -> "<module><![CDATA["
                                        + pom.resolveSibling("").relativize(module) + "]]></module>")
                                .collect(Collectors.joining())));
    }
}
