package io.fizeau.bench.coordinator.runner;

import io.fizeau.bench.common.host.JvmManifest;
import io.fizeau.bench.common.settings.BenchmarkJvm;
import io.fizeau.bench.coordinator.plan.JmhArguments;
import io.fizeau.bench.coordinator.plan.PlannedRow;
import io.fizeau.bench.coordinator.runfolder.JmhJson;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.host.HostFiles;
import io.fizeau.transports.link.namespace.SystemCommand;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.profile.ProfilerException;
import org.openjdk.jmh.profile.ProfilerFactory;
import org.openjdk.jmh.runner.options.ProfilerConfig;

/**
 * Checks the JVM of the forks and reads its final flags. A separate JVM with the same arguments is queried, so that no
 * fork is disturbed.
 */
public final class ForkJvm {
    /** A line of -XX:+PrintFlagsFinal: type, name, value, kind, origin. */
    private static final Pattern FLAG_PATTERN =
            Pattern.compile("\\s*\\S+\\s+(\\w+)\\s*=\\s*(.*?)\\s+\\{[^}]*}\\s*\\{([^}]*)}\\s*");

    private static final Set<String> ALWAYS_RECORDED_FLAGS = Set.of(
            "MaxHeapSize", "InitialHeapSize", "MaxDirectMemorySize", "AlwaysPreTouch", "UseTransparentHugePages");

    /** The commands that have started a JVM for this process, so that each is tried only once. */
    private static final Set<List<String>> STARTED_COMMANDS = ConcurrentHashMap.newKeySet();

    private ForkJvm() {}

    /** Throws a {@link TransportException} if one of the user's JMH profilers is not available. */
    public static void checkProfilers(final JmhArguments jmh) {
        for (final ProfilerConfig profiler : jmh.options().getProfilers()) {
            try {
                ProfilerFactory.getProfilerOrException(profiler);
            } catch (final ProfilerException e) {
                throw TransportException.badRequest(
                        "-prof " + profiler.getKlass() + " cannot be used here: " + e.getMessage(), e);
            }
        }
    }

    /** Starts each distinct JVM of the rows once, and throws a {@link TransportException} with its error if it fails. */
    public static void checkStart(final Collection<PlannedRow> rows, final ForkLaunch launch) {
        rows.stream()
                .map(row -> Stream.concat(
                                Stream.of(launch.java(row.benchmark())), launch.jvmArgs(row.benchmark()).stream())
                        .toList())
                .filter(command -> !STARTED_COMMANDS.contains(command))
                .forEach(command -> {
                    requireStart(command);
                    STARTED_COMMANDS.add(command);
                });
    }

    private static void requireStart(final List<String> jvmCommand) {
        final List<String> command = new ArrayList<>(jvmCommand);
        command.add("-version");
        String reason;
        try {
            final Process process =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            process.getOutputStream().close();
            final List<String> lines = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(BenchmarkJvm::isDiagnosticLine)
                    .toList();
            if (process.waitFor() == 0) {
                return;
            }
            reason = String.join(": ", lines.subList(0, Math.min(2, lines.size())));
        } catch (final IOException e) {
            reason = String.valueOf(e.getMessage());
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            reason = "interrupted";
        }
        throw TransportException.badRequest("the JVM " + jvmCommand.get(0) + " does not start: " + reason
                + BenchmarkJvm.describeEnvironmentOptions());
    }

    static Map<String, String> describe(final BenchmarkParams params) {
        final Map<String, String> metadata = new LinkedHashMap<>();
        metadata.put("executable", params.getJvm());
        metadata.put("arguments", String.join(" ", JmhJson.normalize(params).getJvmArgs()));
        metadata.put("javaVersion", params.getJdkVersion());
        metadata.put("vmName", params.getVmName());
        metadata.put("vmVersion", params.getVmVersion());
        final List<String> command = new ArrayList<>(List.of(params.getJvm()));
        command.addAll(JmhJson.normalize(params).getJvmArgs());
        command.addAll(List.of("-XX:+PrintFlagsFinal", "-version"));
        try {
            addFlags(metadata, SystemCommand.run(command, "").output().lines().toList());
        } catch (final TransportException e) {
            metadata.put("flags", HostFiles.UNAVAILABLE + e.getMessage());
        }
        return Collections.unmodifiableMap(metadata);
    }

    /** Adds the garbage collector, the heap settings and all non-default flags. */
    static void addFlags(final Map<String, String> metadata, final List<String> lines) {
        lines.stream().map(FLAG_PATTERN::matcher).filter(Matcher::matches).forEach(flag -> {
            final String name = flag.group(1);
            final String value = flag.group(2);
            if (!name.equals("PrintFlagsFinal")
                    && (ALWAYS_RECORDED_FLAGS.contains(name) || !flag.group(3).startsWith("default"))) {
                metadata.put("flag." + name, value);
            }
        });
        JvmManifest.addCollector(metadata);
    }
}
