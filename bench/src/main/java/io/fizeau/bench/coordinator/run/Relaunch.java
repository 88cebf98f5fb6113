package io.fizeau.bench.coordinator.run;

import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.LINK;

import io.fizeau.bench.common.settings.BenchProperties;
import io.fizeau.bench.coordinator.experiment.Experiment;
import io.fizeau.bench.coordinator.plan.Plan;
import io.fizeau.bench.engine.ProcessReaper;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.PluginLoader;
import io.fizeau.core.transport.GroupSupport;
import io.fizeau.transports.link.EnvironmentOptions;
import io.fizeau.transports.link.LinkKind;
import io.fizeau.transports.link.namespace.NetworkNamespace;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs this command again in a child JVM on the same terminal, and returns its exit status. The child ends with this process. */
public final class Relaunch {
    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(45);

    /** The main class by name, to avoid a dependency cycle with {@code cli}. */
    private static final String MAIN_CLASS = "io.fizeau.bench.coordinator.cli.FizeauCommand";

    private Relaunch() {}

    /** Returns whether a plan's link emulator or its multicast needs a network namespace that this process is not in. */
    static boolean needsNamespace(final Plan plan) {
        return (plan.rows().link().filter(LinkKind::needsNamespace).isPresent() && !NetworkNamespace.isInside())
                || plan.rows().transports().stream().anyMatch(Relaunch::needsNamespace);
    }

    /** Returns whether a transport's multicast needs a network namespace that this process is not in. */
    public static boolean needsNamespace(final ConfiguredTransport transport) {
        return transport.groupSupport() == GroupSupport.PRIVATE_NETWORK && !NetworkNamespace.isInside();
    }

    /** Runs the command in a new network namespace, with the emulator of its plan. */
    static int inNamespace(final Experiment requested, final Plan plan, final List<String> commandLine) {
        final List<String> arguments = new ArrayList<>(commandLine);
        if (requested.isDefault(LINK) && plan.rows().link().isPresent()) {
            arguments.addAll(1, List.of(LINK.option(), plan.experiment().get(LINK)));
        }
        return inNamespace(arguments);
    }

    /** Runs a command line in a new network namespace. */
    public static int inNamespace(final List<String> arguments) {
        return inNamespace(List.of(MAIN_CLASS), arguments);
    }

    /**
     * Runs another main class in a new network namespace.
     *
     * @param main further JVM options, and then the name of the class.
     */
    public static int inNamespace(final List<String> main, final List<String> arguments) {
        final Process child =
                NetworkNamespace.start(builder(BenchProperties.read().classPath(), main, arguments));
        return await(child, () -> NetworkNamespace.terminate(child, EXIT_TIMEOUT));
    }

    /** Runs the command with additional class path entries, because JMH finds benchmarks only on the class path. */
    static int withClassPath(final List<Path> entries, final List<String> arguments) {
        final String classPath = BenchProperties.read().classPath()
                + File.pathSeparator
                + PluginLoader.toPropertyValue(List.of(entries));
        try (ProcessReaper reaper = new ProcessReaper()) {
            final Process child =
                    builder(classPath, List.of(MAIN_CLASS), arguments).start();
            reaper.guard(List.of(child.toHandle()));
            return await(child, () -> {
                child.destroy();
                child.onExit()
                        .completeOnTimeout(child, EXIT_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                        .join()
                        .destroyForcibly();
            });
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot start a JVM: " + e.getMessage(), e);
        }
    }

    private static ProcessBuilder builder(
            final String classPath, final List<String> main, final List<String> arguments) {
        final List<String> command = new ArrayList<>();
        command.add(BenchProperties.read().javaHome().resolve("bin/java").toString());
        // The child inherits the variables. On its command line, other users could read their values.
        command.addAll(EnvironmentOptions.read()
                .removeFrom(ManagementFactory.getRuntimeMXBean().getInputArguments()));
        command.addAll(List.of("-cp", classPath));
        command.addAll(main);
        command.addAll(arguments);
        return new ProcessBuilder(command).inheritIO();
    }

    private static int await(final Process child, final Runnable stop) {
        final Thread hook = new Thread(stop, "fizeau-relaunch-stop");
        Runtime.getRuntime().addShutdownHook(hook);
        try {
            final int status = child.waitFor();
            Runtime.getRuntime().removeShutdownHook(hook);
            return status;
        } catch (final InterruptedException e) {
            throw TransportException.interrupted(e);
        } catch (final IllegalStateException e) {
            return child.exitValue();
        }
    }
}
