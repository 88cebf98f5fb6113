package io.fizeau.bench.coordinator.runner;

import io.fizeau.bench.coordinator.experiment.ClassPath;
import io.fizeau.bench.coordinator.source.Revision;
import io.fizeau.bench.coordinator.source.RunContext;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Builds a plug-in as it was in a git revision. Stateless. */
final class PluginRevision {
    private PluginRevision() {}

    /**
     * Returns the counterpart of a plug-in in the built revision. Blocks for the build, unless it is cached.
     *
     * @param plugin a Maven project, or a jar or a directory that the build of its repository creates.
     * @throws TransportException if the revision does not exist, or its build fails.
     */
    static String build(final String name, final String plugin, final RunContext context) {
        Plugin.find(plugin); // what can fail quickly is checked before a build
        final boolean isProject = Files.exists(Path.of(plugin, "pom.xml"));
        final ClassPath code =
                ClassPath.parse(isProject ? Path.of(plugin, "target", "classes").toString() : plugin);
        final Revision revision = Revision.ofJar(name, code, "", context.revisionCache());
        final Supplier<List<Path>> build =
                () -> revision.buildClassPath(context.settings().terminal());
        // A build would disturb another measurement.
        final List<Path> entries = revision.isBuilt() ? build.get() : context.withLock(build);
        if (!isProject) {
            return text(entries);
        }
        final String project = entries.get(0).resolve("../..").normalize().toString();
        final List<Path> resolved = Plugin.find(project).classPath();
        final List<Path> own = revision.withOwnModules(resolved);
        return own.equals(resolved) ? project : text(own);
    }

    private static String text(final List<Path> classPath) {
        return classPath.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }
}
