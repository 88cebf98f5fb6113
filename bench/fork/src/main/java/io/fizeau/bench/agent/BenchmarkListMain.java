package io.fizeau.bench.agent;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Group;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.runner.BenchmarkList;
import org.openjdk.jmh.runner.BenchmarkListEntry;
import org.openjdk.jmh.runner.CompilerHints;
import org.openjdk.jmh.runner.format.OutputFormatFactory;
import org.openjdk.jmh.runner.options.VerboseMode;

/** Describes the JMH and the benchmarks on the class path in {@link ForkFile#RESULT}, and copies JMH's {@link ForkFile#HINTS}. */
public final class BenchmarkListMain {
    /** The list of the JVM options that JMH adds to a fork. */
    public static final String JVM_OPTIONS = "jvm.";

    /** The list of the benchmarks in JMH's own format, without their parameters, whose encoding depends on JMH's version. */
    public static final String ENTRIES = "entry.";

    /** After a benchmark's name, the list of its parameters. Followed by one of them and a dot, the list of its values. */
    public static final String PARAMS = " param.";

    /** After a benchmark's name, the list of its auxiliary counters. */
    public static final String COUNTERS = " counter.";

    /** After a benchmark's name, why it cannot be sliced. */
    public static final String UNSLICEABLE = " unsliceable";

    /** The JVM option that names a file of compile commands. */
    public static final String HINTS_OPTION = "-XX:CompileCommandFile=";

    private BenchmarkListMain() {}

    /** Takes the directory for the result. */
    public static void main(final String[] arguments) throws IOException {
        final Path directory = Path.of(arguments[0]);
        final Properties result = new Properties();
        final List<String> lines = new ArrayList<>();
        for (final BenchmarkListEntry entry : BenchmarkList.defaultList()
                .getAll(OutputFormatFactory.createFormatInstance(System.out, VerboseMode.SILENT), List.of())) {
            final String prefix = entry.getUsername() + PARAMS;
            final Map<String, String[]> params = entry.getParams().orElse(new HashMap<>());
            ForkFile.putList(result, prefix, List.copyOf(params.keySet()));
            params.forEach((name, values) -> ForkFile.putList(result, prefix + name + '.', List.of(values)));
            params.clear();
            lines.add(entry.toLine());
            inspect(entry, result);
        }
        ForkFile.putList(result, ENTRIES, lines);
        ForkFile.putList(result, JVM_OPTIONS, jvmOptions(ForkFile.HINTS.in(directory)));
        ForkFile.RESULT.write(directory, result);
    }

    /** JMH deletes its own file of hints when this JVM exits. */
    private static List<String> jvmOptions(final Path hints) throws IOException {
        final List<String> options = new ArrayList<>();
        CompilerHints.addCompilerHints(options);
        for (int i = 0; i < options.size(); i++) {
            if (options.get(i).startsWith(HINTS_OPTION)) {
                Files.copy(Path.of(options.get(i).substring(HINTS_OPTION.length())), hints);
                options.set(i, HINTS_OPTION + hints);
            }
        }
        return options;
    }

    private static void inspect(final BenchmarkListEntry entry, final Properties result) {
        final String unsliceable = entry.getUsername() + UNSLICEABLE;
        try {
            final List<String> counters = new ArrayList<>();
            for (final Class<?> state : states(entry)) {
                if (state.isAnnotationPresent(AuxCounters.class)) {
                    Stream.of(state.getFields()).forEach(field -> counters.add(field.getName()));
                    Stream.of(state.getMethods())
                            .filter(method ->
                                    method.getReturnType() != void.class && method.getDeclaringClass() != Object.class)
                            .forEach(method -> {
                                counters.add(method.getName());
                                result.setProperty(unsliceable, "JMH does not reset a counter that is a method");
                            });
                }
                if (Stream.of(state.getMethods())
                        .anyMatch(method -> fixtureLevels(method).contains(Level.Iteration))) {
                    result.setProperty(
                            unsliceable, "its setup or teardown at Level.Iteration would run for each slice");
                }
            }
            ForkFile.putList(result, entry.getUsername() + COUNTERS, counters);
        } catch (final ClassNotFoundException | LinkageError | RuntimeException e) {
            result.setProperty(
                    unsliceable,
                    "its class could not be inspected (" + e.getClass().getSimpleName() + ')');
        }
    }

    private static Set<Class<?>> states(final BenchmarkListEntry entry) throws ClassNotFoundException {
        final String name = entry.getUsername().substring(entry.getUsername().lastIndexOf('.') + 1);
        final Class<?> type = load(entry.getUserClassQName());
        final Set<Class<?>> states = new LinkedHashSet<>();
        addState(type, states);
        for (final Method method : type.getMethods()) {
            final Group group = method.getAnnotation(Group.class);
            if (method.isAnnotationPresent(Benchmark.class)
                    && name.equals(group == null ? method.getName() : group.value())) {
                Stream.of(method.getParameterTypes()).forEach(state -> addState(state, states));
            }
        }
        return states;
    }

    /** A state inherits fixtures, and depends on the states that they take as parameters. */
    private static void addState(final Class<?> state, final Set<Class<?>> states) {
        if (states.add(state)) {
            Stream.of(state.getMethods())
                    .filter(method -> !fixtureLevels(method).isEmpty())
                    .flatMap(method -> Stream.of(method.getParameterTypes()))
                    .forEach(type -> addState(type, states));
        }
    }

    private static List<Level> fixtureLevels(final Method method) {
        return Stream.concat(
                        Stream.ofNullable(method.getAnnotation(Setup.class)).map(Setup::value),
                        Stream.ofNullable(method.getAnnotation(TearDown.class)).map(TearDown::value))
                .toList();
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
