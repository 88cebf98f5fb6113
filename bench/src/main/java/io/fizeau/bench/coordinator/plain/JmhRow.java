package io.fizeau.bench.coordinator.plain;

import io.fizeau.bench.common.settings.BenchmarkJvm;
import io.fizeau.bench.coordinator.experiment.JmhArguments;
import io.fizeau.bench.coordinator.experiment.Params;
import io.fizeau.bench.coordinator.plan.ForkTiming;
import io.fizeau.bench.coordinator.plan.LinkRequirements;
import io.fizeau.bench.coordinator.plan.SuitePlan;
import io.fizeau.bench.coordinator.plan.TimingRules;
import io.fizeau.bench.coordinator.plan.TransportRows;
import io.fizeau.bench.coordinator.runfolder.ForkJvm;
import io.fizeau.bench.coordinator.runfolder.JmhJson;
import io.fizeau.bench.coordinator.runner.ForkLaunch;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.fork.fixture.NetworkPath;
import io.fizeau.bench.jmh.EventLoopExecutor;
import io.fizeau.bench.jmh.ForkHooksProfiler;
import io.fizeau.bench.jmh.LatencyProfiler;
import io.fizeau.bench.jmh.ServerProfiler;
import io.fizeau.bench.suite.BenchmarkCatalog;
import io.fizeau.bench.suite.BenchmarkEntries;
import io.fizeau.bench.suite.Suites;
import io.fizeau.core.registry.PluginLoader;
import io.fizeau.transports.link.JvmCommand;
import io.fizeau.transports.link.NamedJava;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.BenchmarkListEntry;
import org.openjdk.jmh.runner.Defaults;
import org.openjdk.jmh.runner.options.ChainedOptionsBuilder;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;

/** A row in one of JMH's modes, with the options that run all its forks. Immutable. */
record JmhRow(PlannedRow row, Options options, boolean usesLink, ForkTiming timing) {
    JmhRow {
        JmhArguments.checkRow(
                options,
                row.benchmark(),
                BenchmarkCatalog.installed().params(row.benchmark()),
                row.params(),
                timing.maxIterationTime());
    }

    /**
     * Returns the rows of a plan. What the user has not set comes from the annotations, with the times that a link, a queue or priming needs.
     *
     * @throws io.fizeau.core.error.TransportException if their JVM does not start, or a profiler is not available.
     */
    static List<JmhRow> of(final SuitePlan plan, final JmhCommandLine commandLine) {
        final List<JmhRow> rows = new ArrayList<>();
        final Collection<Mode> modes = commandLine.options().getBenchModes();
        final ForkLaunch launch = new ForkLaunch(
                commandLine.options().getJvm().orElse(""),
                BenchmarkJvm.inherit(JvmCommand.current().options(), commandLine.jvmArgs()),
                "",
                "",
                BenchmarkEntries.installed());
        ForkJvm.checkProfilers(commandLine.options());
        final LinkRequirements links = new LinkRequirements(plan.rows(), false);
        for (final PlannedRow row : plan.rows()) {
            final List<String> jvmArgs = launch.jvmArgs(row.benchmark());
            // With a debugger, the trial start would wait for it.
            ForkJvm.checkStart(
                    launch.java(row.benchmark()),
                    jvmArgs.stream().filter(option -> !option.contains("jdwp")).toList());
            final BenchmarkListEntry entry =
                    Objects.requireNonNull(BenchmarkEntries.installed().get(row.benchmark()));
            final Options user = commandLine.shared();
            final ForkTiming timing = TimingRules.underPlainJmh(
                    plan.timing(row),
                    user,
                    entry,
                    row.params(),
                    !links.impairment(row).changingRates().isEmpty());
            for (final Mode mode : modes.isEmpty() ? List.of(entry.getMode()) : modes) {
                final ChainedOptionsBuilder options = timing.applyTo(new OptionsBuilder())
                        .parent(user)
                        .forks(user.getForkCount().orElse(entry.getForks().orElse(Defaults.MEASUREMENT_FORKS)))
                        .include('^' + Pattern.quote(row.benchmark()) + '$')
                        .mode(mode)
                        .jvmArgsPrepend(prependedJvmArgs(plan, row, launch.java()))
                        .jvmArgs(jvmArgs.toArray(String[]::new))
                        .jvmArgsAppend();
                if (mode != entry.getMode()) {
                    options.timeUnit(commandLine
                            .options()
                            .getTimeUnit()
                            .orElse(mode == Mode.Throughput ? TimeUnit.SECONDS : TimeUnit.NANOSECONDS));
                }
                Suites.forPlanning(row.benchmark())
                        .operationsPerInvocation(NetworkPath.NONE.ofRow(row.params()), row.params())
                        .ifPresent(options::operationsPerInvocation);
                row.params().forEach(options::param);
                addProfilers(options, commandLine.options());
                rows.add(new JmhRow(row, options.build(), links.usesLink(row), timing));
            }
        }
        return rows;
    }

    private static String[] prependedJvmArgs(final SuitePlan plan, final PlannedRow row, final String java) {
        final List<String> arguments = new ArrayList<>(NamedJava.forkOptions(java));
        arguments.addAll(PluginLoader.jvmArguments());
        if (row.params().containsKey(Params.TRANSPORT)
                && plan.transport(row).guarantees().ioModel().isThreadConfined()) {
            arguments.addAll(EventLoopExecutor.jvmArguments(TransportRows.transport(row)));
        }
        return arguments.toArray(String[]::new);
    }

    private static void addProfilers(final ChainedOptionsBuilder options, final Options user) {
        for (final String name : List.of(ServerProfiler.class.getName(), LatencyProfiler.class.getName())) {
            if (user.getProfilers().stream()
                    .noneMatch(profiler -> profiler.getKlass().equals(name))) {
                options.addProfiler(name);
            }
        }
        if (user.getForkCount().orElse(1) > 0) {
            options.addProfiler(ForkHooksProfiler.class);
        }
    }

    /** Returns a result without the parameters that do not apply to the row, so that it matches that of {@code fizeau run}. */
    RunResult withPlannedParams(final RunResult result) {
        final List<String> names = result.getParams().getParamsKeys().stream()
                .filter(row.params()::containsKey)
                .toList();
        return new RunResult(JmhJson.withOnly(result.getParams(), names), result.getBenchmarkResults());
    }

    /** Returns the time of all iterations, and of the priming. */
    Duration minTime() {
        return timing.fixedWarmUp()
                .plus(timing.priming())
                .plus(timing.measuredTime())
                .multipliedBy((long) Math.max(1, options.getForkCount().get())
                        + options.getWarmupForkCount().orElse(0));
    }
}
