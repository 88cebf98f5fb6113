package io.fizeau.bench.coordinator.runner;

import io.fizeau.bench.common.settings.BenchmarkJvm;
import io.fizeau.bench.common.settings.LibrarySwap;
import io.fizeau.bench.coordinator.experiment.JdkLocator;
import io.fizeau.bench.coordinator.source.CodeHash;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.PluginLoader;
import io.fizeau.core.registry.Transports;
import io.fizeau.results.suite.SuiteDescriptor;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.openjdk.jmh.runner.BenchmarkListEntry;

/**
 * The launch configuration of a variant's forks. The forks' servers inherit the same configuration. Immutable.
 *
 * @param java the {@code java} executable; empty to use the one that the benchmark declares, or else the default one.
 * @param jvmArgs the user's JVM options.
 * @param plugins the class paths of the plug-ins, in the syntax of {@link PluginLoader#toPropertyValue}.
 * @param benchmarks the benchmarks of the variant's build by fully qualified name. They supply the default JVM options.
 * @param workloadArgs the JVM options that locate the {@link WorkloadFiles}.
 * @param swap the libraries that the class paths of the build and the plug-ins start with.
 */
public record ForkLaunch(
        String java,
        List<String> jvmArgs,
        String classPath,
        String plugins,
        Map<String, BenchmarkListEntry> benchmarks,
        List<String> workloadArgs,
        LibrarySwap swap) {
    private static final String CLASS_PATH_PROPERTY = "java.class.path";

    /** Copies the collections. */
    public ForkLaunch {
        jvmArgs = List.copyOf(jvmArgs);
        benchmarks = Map.copyOf(benchmarks);
        workloadArgs = List.copyOf(workloadArgs);
    }

    /** Creates a configuration without workload files and replaced libraries. */
    public ForkLaunch(
            final String java,
            final List<String> jvmArgs,
            final String classPath,
            final String plugins,
            final Map<String, BenchmarkListEntry> benchmarks) {
        this(java, jvmArgs, classPath, plugins, benchmarks, List.of(), LibrarySwap.NONE);
    }

    /** Returns a copy whose forks read the given files. */
    public ForkLaunch with(final WorkloadFiles files) {
        return new ForkLaunch(java, jvmArgs, classPath, plugins, benchmarks, files.jvmArguments(), swap);
    }

    /**
     * Returns a copy with other versions of libraries. Each precedes the class path of every plug-in that has its own version,
     * and otherwise that of the build.
     */
    public ForkLaunch withLibraries(final List<Path> libraries) throws IOException {
        final List<Path> buildPath = PluginLoader.classPaths(classPath).get(0);
        final List<Path> originals = new ArrayList<>();
        PluginLoader.classPaths(plugins).forEach(originals::addAll);
        originals.addAll(buildPath);
        final LibrarySwap newSwap = new LibrarySwap(libraries, originals);
        final List<Path> newLibraries = new ArrayList<>(libraries);
        newLibraries.removeAll(newSwap.containedIn(originals));
        final List<Path> newBuildPath = new ArrayList<>(libraries);
        final List<List<Path>> pluginPaths = new ArrayList<>();
        for (final List<Path> pluginPath : PluginLoader.classPaths(plugins)) {
            final List<Path> newPluginPath = newSwap.containedIn(pluginPath);
            if (!newPluginPath.isEmpty()) {
                // A dependency that only the other version has must see that version's classes.
                newPluginPath.addAll(newLibraries);
            }
            newBuildPath.removeAll(newPluginPath);
            newPluginPath.addAll(pluginPath);
            pluginPaths.add(newPluginPath);
        }
        newBuildPath.addAll(buildPath);
        return new ForkLaunch(
                java,
                jvmArgs,
                PluginLoader.toPropertyValue(List.of(newBuildPath)),
                PluginLoader.toPropertyValue(pluginPaths),
                benchmarks,
                workloadArgs,
                newSwap);
    }

    /** Returns the executable of a benchmark's forks. */
    public String java(final String benchmark) {
        return java.isEmpty() ? entry(benchmark).getJvm().orElse(JdkLocator.defaultExecutable()) : java;
    }

    /**
     * Returns the JVM options of a benchmark's forks. The user's options override the options in the benchmark's
     * annotations.
     */
    public List<String> jvmArgs(final String benchmark) {
        final BenchmarkListEntry entry = entry(benchmark);
        final List<String> declaredArgs = Stream.of(
                        entry.getJvmArgsPrepend().orElse(List.of()),
                        entry.getJvmArgs().orElse(BenchmarkJvm.flags()),
                        entry.getJvmArgsAppend().orElse(List.of()))
                .flatMap(Collection::stream)
                .toList();
        return BenchmarkJvm.override(declaredArgs, jvmArgs);
    }

    /** Returns the content hash of the build and the plug-ins. Reads the directories of all jars. */
    public String codeHash() {
        final List<List<Path>> classPaths = new ArrayList<>(PluginLoader.classPaths(classPath));
        classPaths.addAll(PluginLoader.classPaths(plugins));
        return CodeHash.of(classPaths);
    }

    /** Returns the transport of a row, if the fork has plug-ins. */
    Optional<ConfiguredTransport> pluginTransport(final PlannedRow row) {
        return Optional.ofNullable(row.params().get(SuiteDescriptor.TRANSPORT))
                .filter(spec -> !plugins.isEmpty())
                .map(spec -> Transports.load(ForkLaunch.class.getClassLoader(), plugins)
                        .resolve(spec));
    }

    private BenchmarkListEntry entry(final String benchmark) {
        return Objects.requireNonNull(benchmarks.get(benchmark), benchmark);
    }

    /** Runs an action that launches one fork. JMH has no option for the class path; it reads the system property. */
    void withClassPath(final Runnable launchAction) {
        final String previousClassPath = System.setProperty(CLASS_PATH_PROPERTY, classPath);
        try {
            launchAction.run();
        } finally {
            System.setProperty(CLASS_PATH_PROPERTY, previousClassPath);
        }
    }
}
