package io.fizeau.bench.coordinator.jar;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What differs between the variants of a jar, and which benchmarks that may affect. In doubt, it affects them. Not thread-safe. */
final class CodeDifference {
    private static final Pattern COMPILER_HINT = Pattern.compile("\\w+,([^*.]+)\\..*");

    /** Every run of a benchmark loads this class, so a log without it is incomplete. */
    private static final String LOADED_BY_EVERY_RUN = "org.openjdk.jmh.runner.BenchmarkHandler";

    private static final String LOADED_TO_START_A_PROCESS = "java.lang.ProcessImpl";

    private final ClassPathContent first;
    private final FileDifference files;
    private final Set<String> changedClasses = new HashSet<>();
    private final List<String> generalReasons = new ArrayList<>();
    private final Map<String, Optional<String>> namedFileByClass = new HashMap<>();

    /** Takes the content of each variant's class path, in the same order. */
    CodeDifference(final List<JarVariant> variants, final List<ClassPathContent> contents) {
        this.first = contents.get(0);
        this.files = new FileDifference(variants);
        if (variants.stream().map(JarVariant::jvmSettings).distinct().count() > 1) {
            generalReasons.add("the JDK or the JVM options differ");
        }
        for (final ClassPathContent other : contents.subList(1, contents.size())) {
            differingKeys(first.resources, other.resources)
                    .forEach(name -> generalReasons.add("the resource " + name + " differs"));
            differingKeys(first.classes, other.classes).forEach(changedClasses::add);
            if (!first.mavenMetadata.equals(other.mavenMetadata)) {
                changedClasses.addAll(first.mavenMetadataReaders);
            }
            Stream.concat(first.compilerHints.stream(), other.compilerHints.stream())
                    .filter(hint -> !first.compilerHints.contains(hint) || !other.compilerHints.contains(hint))
                    .forEach(this::addChangedHint);
        }
    }

    private static Stream<String> differingKeys(final Map<String, ?> some, final Map<String, ?> others) {
        return Stream.concat(some.keySet().stream(), others.keySet().stream())
                .filter(name -> !Objects.equals(some.get(name), others.get(name)))
                .sorted();
    }

    private void addChangedHint(final String hint) {
        final Matcher command = COMPILER_HINT.matcher(hint);
        if (command.matches()) {
            changedClasses.add(command.group(1).replace('/', '.'));
        } else {
            generalReasons.add("the compile command " + hint + " differs");
        }
    }

    /** Returns why a benchmark is affected, whatever it loads. It takes the fork of each variant. */
    Optional<String> declaredReason(final List<JarFork> forks) {
        if (!generalReasons.isEmpty()) {
            return Optional.of(generalReasons.get(0));
        }
        if (forks.stream()
                        .map(fork -> fork.benchmark().entry().toLine())
                        .distinct()
                        .count()
                > 1) {
            return Optional.of("the annotations differ");
        }
        final JarFork fork = forks.get(forks.size() - 1);
        final List<String> options = new ArrayList<>(fork.benchmark().jvmArgs(fork.variant()));
        Stream.of(
                        "JAVA_TOOL_OPTIONS",
                        "JDK_JAVA_OPTIONS",
                        "_JAVA_OPTIONS",
                        "LD_LIBRARY_PATH",
                        "LD_PRELOAD",
                        "DYLD_LIBRARY_PATH")
                .flatMap(name -> Stream.ofNullable(System.getenv(name)))
                .forEach(options::add);
        return files.namedByOptions(options)
                .map(file -> "a JVM option may refer to " + file + ", which differs")
                .or(() -> files.namedBy(fork.benchmark().params().values())
                        .map(file -> "a parameter may refer to " + file + ", which differs"))
                .or(() -> Optional.of("a Java agent could load or read other files of its tree")
                        .filter(any -> forks.stream()
                                        .anyMatch(side -> side.variant().tree().isPresent())
                                && options.stream().anyMatch(option -> option.contains("-javaagent:"))));
    }

    /**
     * Returns why a benchmark is affected, given one side's run: it may have met a changed class by loading it, by reading it as a
     * file or in another process, or a changed file.
     */
    Optional<String> observedReason(final JarBenchmark benchmark, final BriefRun run) {
        final Set<String> loaded = run.loadedClasses();
        if (!run.failure().isEmpty() || !loaded.contains(LOADED_BY_EVERY_RUN)) {
            return Optional.of(
                    "the brief run failed (" + (run.failure().isEmpty() ? "no class log" : run.failure()) + ')');
        }
        final boolean namesClassFile = first.hasResourceThatNamesClassFile
                || !Collections.disjoint(loaded, first.classFileNamers)
                || benchmark.params().values().stream().anyMatch(ClassPathContent::namesClassFile);
        return firstOf(loaded, changedClasses)
                .map(name -> "the class " + name + " differs")
                .or(() -> loaded.stream()
                        .sorted()
                        .flatMap(name -> namedFile(name).stream())
                        .findFirst())
                .or(() -> firstOf(loaded, Set.of(LOADED_TO_START_A_PROCESS))
                        .map(any -> "a child process could run other code"))
                .or(() -> firstOf(loaded, first.classPathReaders).map(name -> name + " could read the class path"))
                .or(() -> firstOf(
                                loaded, namesClassFile && !changedClasses.isEmpty() ? first.resourceReaders : Set.of())
                        .map(name -> name + " could read class files"));
    }

    private static Optional<String> firstOf(final Set<String> loaded, final Set<String> classes) {
        return classes.stream().filter(loaded::contains).min(Comparator.naturalOrder());
    }

    private Optional<String> namedFile(final String className) {
        return namedFileByClass.computeIfAbsent(
                className,
                any -> files.namedBy(withEnvironment(first.strings.getOrDefault(className, List.of())))
                        .map(file -> className + " may read " + file + ", which differs"));
    }

    /** Adds the value of each environment variable whose name is among the strings. */
    private static List<String> withEnvironment(final List<String> strings) {
        return Stream.concat(
                        strings.stream(),
                        System.getenv().entrySet().stream()
                                .filter(variable -> strings.contains(variable.getKey()))
                                .map(Map.Entry::getValue))
                .toList();
    }
}
