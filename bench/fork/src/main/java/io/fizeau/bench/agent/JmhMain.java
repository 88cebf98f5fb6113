package io.fizeau.bench.agent;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.results.format.ResultFormatFactory;
import org.openjdk.jmh.results.format.ResultFormatType;
import org.openjdk.jmh.runner.BenchmarkException;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.format.OutputFormatFactory;
import org.openjdk.jmh.runner.options.ChainedOptionsBuilder;
import org.openjdk.jmh.runner.options.CommandLineOptionException;
import org.openjdk.jmh.runner.options.CommandLineOptions;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.VerboseMode;
import org.openjdk.jmh.util.Utils;

/**
 * Runs one fork of one benchmark, with the JMH on the class path. Unlike JMH's own main class, it takes parameters and JVM
 * options that contain commas or spaces, and reports the cause of a failure in {@link ForkFile#FAILURE}.
 *
 * <p>JMH starts a lone fork as it always does. A sliced fork is this JVM itself, which has the fork's options.
 */
public final class JmhMain {
    /** The prefix of the settings with JMH's command line, which are numbered from 0. */
    public static final String ARGUMENT = "argument.";

    /** The prefix of the settings with the fork's JVM options, which are numbered from 0. */
    public static final String JVM_OPTION = "jvm.";

    /** The prefix of a benchmark parameter's name. */
    public static final String PARAM = "param.";

    /** The setting of a sliced fork with the number of slices that make one iteration of its result. */
    public static final String SLICES_PER_ITERATION = "slicesPerIteration";

    private JmhMain() {}

    /** Takes the fork's directory. */
    public static void main(final String[] arguments) throws IOException {
        final Path directory = Path.of(arguments[0]);
        // The coordinator's reaper may know only this process, and JMH would leave its fork running.
        Runtime.getRuntime()
                .addShutdownHook(new Thread(
                        () -> ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly)));
        final Properties settings = ForkFile.SETTINGS.read(directory);
        final int slicesPerIteration = Integer.parseInt(settings.getProperty(SLICES_PER_ITERATION, "0"));
        try {
            final RunResult result = run(settings, slicesPerIteration == 0);
            ResultFormatFactory.getInstance(
                            ResultFormatType.JSON, ForkFile.RESULT.in(directory).toString())
                    .writeOut(List.of(
                            slicesPerIteration > 0
                                    ? SliceExecutor.merge(result.getParams(), slicesPerIteration)
                                    : result));
        } catch (final RunnerException | CommandLineOptionException | RuntimeException | LinkageError e) {
            Files.writeString(ForkFile.FAILURE.in(directory), describe(rootCause(e)));
            System.err.println(Utils.throwableToString(e));
            System.exit(1);
        }
        System.exit(0); // the benchmark may have left threads running
    }

    /** Runs a benchmark in this JVM for {@link BriefRunMain}, and returns the cause of its failure; empty if there is none. */
    public static String runEmbedded(final Properties settings) {
        try {
            run(settings, false);
            return "";
        } catch (final RunnerException | CommandLineOptionException | RuntimeException | LinkageError e) {
            return describe(rootCause(e));
        }
    }

    private static RunResult run(final Properties settings, final boolean startsFork)
            throws RunnerException, CommandLineOptionException {
        final ChainedOptionsBuilder options = new OptionsBuilder()
                .parent(new CommandLineOptions(ForkFile.list(settings, ARGUMENT).toArray(new String[0])))
                .jvmArgsPrepend()
                .jvmArgs(ForkFile.list(settings, JVM_OPTION).toArray(new String[0]))
                .jvmArgsAppend()
                .forks(startsFork ? 1 : 0)
                .warmupForks(0)
                .shouldFailOnError(true);
        for (final String key : settings.stringPropertyNames()) {
            if (key.startsWith(PARAM)) {
                options.param(key.substring(PARAM.length()), settings.getProperty(key));
            }
        }
        // Formatting the score of each slice would keep the compilers busy, and change the profiles of the JDK's code.
        final VerboseMode verbosity = startsFork ? VerboseMode.NORMAL : VerboseMode.SILENT;
        return new Runner(options.build(), OutputFormatFactory.createFormatInstance(System.out, verbosity))
                .run()
                .iterator()
                .next();
    }

    /** JMH wraps a benchmark's exception several times, partly as a suppressed exception. */
    private static Throwable rootCause(final Throwable thrown) {
        final Set<Throwable> visited = Collections.newSetFromMap(new IdentityHashMap<>());
        Throwable current = thrown;
        while (visited.add(current)) {
            if (current.getCause() != null) {
                current = current.getCause();
            } else if (current instanceof BenchmarkException && current.getSuppressed().length > 0) {
                current = current.getSuppressed()[0];
            }
        }
        return current;
    }

    /** The message of a linkage error names the missing member. */
    private static String describe(final Throwable cause) {
        final String message = Objects.requireNonNullElse(cause.getMessage(), "")
                .lines()
                .findFirst()
                .orElse("");
        final StackTraceElement[] trace = cause.getStackTrace();
        return cause.getClass().getSimpleName()
                + (message.isEmpty() ? "" : ": " + message)
                + (trace.length == 0 || trace[0].getFileName() == null
                        ? ""
                        : " (" + trace[0].getFileName() + ':' + trace[0].getLineNumber() + ')');
    }
}
