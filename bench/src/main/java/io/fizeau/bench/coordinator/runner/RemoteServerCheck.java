package io.fizeau.bench.coordinator.runner;

import io.fizeau.bench.common.settings.BenchmarkJvm;
import io.fizeau.bench.coordinator.experiment.PlannedVariant;
import io.fizeau.bench.coordinator.plan.SuitePlan;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.suite.Suites;
import io.fizeau.bench.suite.Topology;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.PluginLoader;
import io.fizeau.results.suite.SuiteDescriptor;
import io.fizeau.transports.link.NamedJava;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Starts the servers of a multi-host run once and connects to them, as a fork would. An option may name a file, a program or an
 * interface that the server's host lacks, which then gives one error instead of many failed forks. Stateless.
 */
public final class RemoteServerCheck {
    private RemoteServerCheck() {}

    /**
     * Checks those servers of a variant that have options or a managed process, and blocks meanwhile. Runs on the client's host.
     *
     * @param networkOptions the JVM options with which a fork finds the coordinator and the port range.
     * @throws TransportException if one does not start, or refuses the client.
     */
    static void check(final Deployment deployment, final SuitePlan plan, final List<String> networkOptions) {
        final PlannedVariant variant = deployment.variant();
        final List<PlannedRow> rows = plan.rows(variant).stream()
                .filter(row -> row.params().containsKey(SuiteDescriptor.TRANSPORT))
                .filter(row -> Suites.forPlanning(row.benchmark()).topology() != Topology.CLUSTER)
                .toList();
        final Set<String> specs = new LinkedHashSet<>();
        for (final PlannedRow row : rows) {
            final ConfiguredTransport transport = plan.transport(row);
            if (isConfigured(transport)
                    || (specs.isEmpty() && !variant.jvmArgs().isEmpty())) {
                specs.add(transport.spec().text());
            }
        }
        // Another build may lack this class.
        if (!specs.isEmpty() && variant.build().isEmpty()) {
            final ForkLaunch launch = deployment.launch();
            final String benchmark = rows.get(0).benchmark();
            final List<String> command = new ArrayList<>(List.of(launch.java(benchmark)));
            command.addAll(NamedJava.forkOptions(launch.java()));
            command.addAll(launch.jvmArgs(benchmark));
            command.addAll(PluginLoader.jvmArguments(launch.plugins()));
            command.addAll(networkOptions);
            command.addAll(List.of("-cp", launch.classPath(), ServerCheckMain.class.getName()));
            command.addAll(specs);
            run(command);
        }
    }

    private static boolean isConfigured(final ConfiguredTransport transport) {
        return transport.managedProcess().isPresent()
                || Stream.concat(Stream.of(transport.spec().transport()), transport.spec().layers().stream())
                        .anyMatch(part -> !part.options().isEmpty());
    }

    private static void run(final List<String> command) {
        try {
            // The JVM's own logs and a managed process's output go to the other stream, or precede the error.
            final Process process = new ProcessBuilder(command)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            process.getOutputStream().close();
            final String errors = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
            if (process.waitFor() != 0) {
                throw TransportException.badRequest(errors.lines()
                        .filter(BenchmarkJvm::isDiagnosticLine)
                        .reduce((first, next) -> next)
                        .orElse("the check of the servers ended with exit status " + process.exitValue()));
            }
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot start a JVM: " + e.getMessage(), e);
        } catch (final InterruptedException e) {
            throw TransportException.interrupted(e);
        }
    }
}
