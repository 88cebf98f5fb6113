package io.fizeau.bench.agent;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Group;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.runner.BenchmarkList;
import org.openjdk.jmh.runner.BenchmarkListEntry;
import org.openjdk.jmh.runner.format.OutputFormatFactory;
import org.openjdk.jmh.runner.options.VerboseMode;
import org.openjdk.jmh.util.Version;

/**
 * Lists the benchmarks on the class path in {@link ForkFile#RESULT}. The first line is JMH's version. Each further line has
 * a benchmark in JMH's own format, after {@link #HAS_FIXTURE} or a space.
 */
public final class BenchmarkListMain {
    /** Marks a benchmark with a setup or a teardown for each iteration, which would run for each slice. */
    public static final char HAS_FIXTURE = '+';

    private BenchmarkListMain() {}

    /** Takes the directory for the result. */
    public static void main(final String[] arguments) throws IOException {
        final List<String> lines = new ArrayList<>(List.of(Version.getPlainVersion()));
        final Set<BenchmarkListEntry> entries = BenchmarkList.defaultList()
                .getAll(OutputFormatFactory.createFormatInstance(System.out, VerboseMode.SILENT), List.of());
        for (final BenchmarkListEntry entry : entries) {
            lines.add((hasIterationFixture(entry) ? HAS_FIXTURE : ' ') + entry.toLine());
        }
        Files.write(ForkFile.RESULT.in(Path.of(arguments[0])), lines);
    }

    private static boolean hasIterationFixture(final BenchmarkListEntry entry) {
        final String name = entry.getUsername().substring(entry.getUsername().lastIndexOf('.') + 1);
        try {
            final Class<?> type = load(entry.getUserClassQName());
            final Set<Class<?>> states = new LinkedHashSet<>(List.of(type));
            for (final Method method : type.getMethods()) {
                final Group group = method.getAnnotation(Group.class);
                if (method.isAnnotationPresent(Benchmark.class)
                        && name.equals(group == null ? method.getName() : group.value())) {
                    states.addAll(List.of(method.getParameterTypes()));
                }
            }
            final Set<Class<?>> visited = new HashSet<>();
            return states.stream().anyMatch(state -> hasIterationFixture(state, visited));
        } catch (final ClassNotFoundException | LinkageError e) {
            return false; // the benchmark's fork reports this error
        }
    }

    /** A state inherits fixtures, and depends on the states that they take as parameters. */
    private static boolean hasIterationFixture(final Class<?> state, final Set<Class<?>> visited) {
        if (!visited.add(state)) {
            return false;
        }
        for (final Method method : state.getMethods()) {
            final Setup setup = method.getAnnotation(Setup.class);
            final TearDown tearDown = method.getAnnotation(TearDown.class);
            if ((setup != null && setup.value() == Level.Iteration)
                    || (tearDown != null && tearDown.value() == Level.Iteration)) {
                return true;
            }
            if ((setup != null || tearDown != null)
                    && Stream.of(method.getParameterTypes()).anyMatch(type -> hasIterationFixture(type, visited))) {
                return true;
            }
        }
        return false;
    }

    /** Loads a class without initializing it. JMH separates the name of a nested class with a dot. */
    private static Class<?> load(final String name) throws ClassNotFoundException {
        try {
            return Class.forName(name, false, BenchmarkListMain.class.getClassLoader());
        } catch (final ClassNotFoundException e) {
            final int dot = name.lastIndexOf('.');
            if (dot < 0) {
                throw e;
            }
            return load(name.substring(0, dot) + '$' + name.substring(dot + 1));
        }
    }
}
