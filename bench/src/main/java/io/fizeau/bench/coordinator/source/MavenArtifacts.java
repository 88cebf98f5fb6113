package io.fizeau.bench.coordinator.source;

import io.fizeau.bench.common.settings.LaunchSettings;
import io.fizeau.core.error.TransportException;
import io.fizeau.results.file.ScratchDirectory;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Resolves artifacts by running Maven, so that the user's mirrors, proxies and credentials apply. Stateless. */
public final class MavenArtifacts {
    private static final String COORDINATES = "[\\w.-]+:[\\w.-]+:[\\w.+-]+(:[\\w.-]+)?";
    private static final String GOAL = "org.apache.maven.plugins:maven-dependency-plugin:3.8.1:build-classpath";

    private MavenArtifacts() {}

    /** Returns whether a text is a comma-separated list of {@code GROUP:ARTIFACT:VERSION[:CLASSIFIER]}. */
    public static boolean isCoordinates(final String text) {
        return text.matches(COORDINATES + "(," + COORDINATES + ")*");
    }

    /**
     * Returns the jars of the artifacts and of their dependencies. Blocks while Maven downloads them.
     *
     * @param coordinates satisfies {@link #isCoordinates}.
     * @param excludedGroups the groups that are omitted as dependencies.
     * @param settings names Fizeau's directory, whose Maven wrapper is used if {@code mvn} is not on the path.
     * @throws TransportException if Maven is missing or fails.
     */
    public static List<Path> resolve(
            final String coordinates, final List<String> excludedGroups, final LaunchSettings settings) {
        settings.terminal().out().println("Resolving " + coordinates + " with Maven");
        try (TemporaryWorkspace workspace = new TemporaryWorkspace(ScratchDirectory.create("fizeau-maven"))) {
            final Path directory = workspace.root();
            final Path log = directory.resolve("log");
            final Path pom = Files.writeString(directory.resolve("pom.xml"), pom(coordinates, excludedGroups));
            final Path output = directory.resolve("classpath");
            final List<String> arguments = List.of(
                    "-B", "-q", "-f", pom.toString(), GOAL, "-Dmdep.outputFile=" + output, "-DincludeScope=runtime");
            if (start(arguments, settings.home(), workspace, log).waitFor() != 0) {
                throw TransportException.badRequest(
                        coordinates + " cannot be resolved: " + reason(TemporaryWorkspace.lines(log)));
            }
            return Stream.of(Files.readString(output).strip().split(File.pathSeparator, -1))
                    .filter(entry -> entry.endsWith(".jar"))
                    .map(Path::of)
                    .toList();
        } catch (final IOException e) {
            throw new UncheckedIOException(String.valueOf(e.getMessage()), e);
        } catch (final InterruptedException e) {
            throw TransportException.interrupted(e);
        }
    }

    private static Process start(
            final List<String> arguments, final Path home, final TemporaryWorkspace workspace, final Path log)
            throws IOException {
        try {
            return workspace.start(
                    Stream.concat(Stream.of("mvn"), arguments.stream()).toList(), log);
        } catch (final IOException e) {
            final Path wrapper = home.resolve("mvnw");
            if (!Files.exists(wrapper)) {
                throw TransportException.badRequest("resolving a dependency needs Maven: put mvn on the PATH", e);
            }
            return workspace.start(
                    Stream.concat(Stream.of("sh", wrapper.toString()), arguments.stream())
                            .toList(),
                    log);
        }
    }

    private static String reason(final List<String> log) {
        return log.stream()
                .filter(line -> line.contains("[ERROR] "))
                .map(line -> line.replaceFirst(".*?\\[ERROR] (Failed to execute goal.*? on project \\S+ )?", ""))
                .map(line -> line.replaceAll("Could not resolve dependencies for project \\S+ | -> \\[Help 1]", ""))
                .limit(2)
                .collect(Collectors.joining(" "))
                .strip();
    }

    private static String pom(final String coordinates, final List<String> excludedGroups) {
        final StringBuilder pom = new StringBuilder("<project><modelVersion>4.0.0</modelVersion>"
                + "<groupId>io.fizeau</groupId><artifactId>baseline</artifactId><version>1</version><dependencies>");
        for (final String artifact : coordinates.split(",", -1)) {
            final String[] parts = artifact.split(":", -1);
            final List<String> elements = List.of("groupId", "artifactId", "version", "classifier");
            pom.append("<dependency>");
            for (int i = 0; i < parts.length; i++) {
                pom.append('<')
                        .append(elements.get(i))
                        .append('>')
                        .append(parts[i])
                        .append("</")
                        .append(elements.get(i))
                        .append('>');
            }
            pom.append("<exclusions>");
            excludedGroups.forEach(group ->
                    pom.append("<exclusion><groupId>" + group + "</groupId><artifactId>*</artifactId></exclusion>"));
            pom.append("</exclusions></dependency>");
        }
        return pom.append("</dependencies></project>").toString();
    }
}
