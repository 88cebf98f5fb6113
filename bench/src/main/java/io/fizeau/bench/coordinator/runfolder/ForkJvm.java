package io.fizeau.bench.coordinator.runfolder;

import io.fizeau.bench.common.settings.BenchmarkJvm;
import io.fizeau.bench.common.settings.JvmManifest;
import io.fizeau.bench.common.settings.JvmOptions;
import io.fizeau.bench.common.settings.SecretOptions;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.host.HostFiles;
import io.fizeau.results.run.JvmDescription;
import io.fizeau.transports.link.EnvironmentOptions;
import io.fizeau.transports.link.namespace.SystemCommand;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.profile.ProfilerException;
import org.openjdk.jmh.profile.ProfilerFactory;
import org.openjdk.jmh.runner.options.Options;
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

    /** The commands that have started a JVM for this process, with their directories, so that each is tried only once. */
    private static final Set<List<Object>> STARTED_COMMANDS = ConcurrentHashMap.newKeySet();

    /** The JVM reads this variable after its command line, and the other option variables before it. */
    private static final String OVERRIDING_VARIABLE = "_JAVA_OPTIONS";

    private static final Pattern SIZE_OPTION = Pattern.compile("(?:-xm[sxn]|-xx:\\w+=)(\\d+)([kmgt])");
    private static final double MIN_SIZE_FRACTION = 0.9;

    private ForkJvm() {}

    /** Throws a {@link TransportException} if one of the user's JMH profilers is not available. */
    public static void checkProfilers(final Options options) {
        for (final ProfilerConfig profiler : options.getProfilers()) {
            try {
                ProfilerFactory.getProfilerOrException(profiler);
            } catch (final ProfilerException e) {
                throw TransportException.badRequest(
                        "-prof " + profiler.getKlass() + " cannot be used here: " + e.getMessage(), e);
            }
        }
    }

    /** Starts a JVM unless that was done before, and throws a {@link TransportException} if it fails, or ignores an option. */
    public static void checkStart(final String java, final List<String> options) {
        checkStart(java, options, Path.of("").toAbsolutePath());
    }

    /** The same in another working directory. */
    public static void checkStart(final String java, final List<String> options, final Path directory) {
        final List<String> command =
                Stream.concat(Stream.of(java), options.stream()).toList();
        if (!STARTED_COMMANDS.contains(List.of(command, directory))) {
            requireStart(command, directory);
            STARTED_COMMANDS.add(List.of(command, directory));
        }
    }

    /** Starts a JVM, and checks that it runs with the options of its command line. */
    private static void requireStart(final List<String> jvmCommand, final Path directory) {
        final List<String> options = jvmCommand.subList(1, jvmCommand.size());
        final Map<String, FinalFlag> flags = finalFlags(jvmCommand, directory, true);
        final String overridingOptions = System.getenv(OVERRIDING_VARIABLE);
        if (overridingOptions != null) {
            finalFlags(jvmCommand, directory, false).forEach((name, flag) -> {
                if (flag.isFromCommandLine()
                        && !flag.value().equals(flags.getOrDefault(name, flag).value())) {
                    throw overridden(name + '=' + SecretOptions.printableFlag(name, flag.value()));
                }
            });
            for (final String word :
                    EnvironmentOptions.parse(List.of(overridingOptions)).options()) {
                for (final String option : options) {
                    if (!option.equals(word) && JvmOptions.setting(option).equals(JvmOptions.setting(word))) {
                        throw overridden(option);
                    }
                }
            }
        }
        for (final String option : options) {
            final FinalFlag flag = flags.get(JvmOptions.setting(option));
            if (flag != null && isIgnored(option, flag.value())) {
                throw TransportException.badRequest("the JVM " + jvmCommand.get(0) + " ignores " + option
                        + " on this host or with these options: remove it");
            }
        }
    }

    /** The JVM aligns a size, so only a smaller value than requested counts. */
    private static boolean isIgnored(final String option, final String effectiveValue) {
        final Matcher size = SIZE_OPTION.matcher(option.toLowerCase(Locale.ROOT));
        if (size.matches() && effectiveValue.matches("\\d+")) {
            final double requested =
                    Double.parseDouble(size.group(1)) * Math.pow(1024, "kmgt".indexOf(size.group(2)) + 1);
            return Double.parseDouble(effectiveValue) < MIN_SIZE_FRACTION * requested;
        }
        return option.startsWith("-XX:+") && effectiveValue.equals("false");
    }

    private static TransportException overridden(final String setting) {
        return TransportException.badRequest(OVERRIDING_VARIABLE + "='"
                + SecretOptions.printableVariable(System.getenv(OVERRIDING_VARIABLE)) + "' overrides "
                + SecretOptions.printable(setting) + " of client and server: unset it, and use --jvm-args");
    }

    private static Map<String, FinalFlag> finalFlags(
            final List<String> jvmCommand, final Path directory, final boolean inheritsOverrides) {
        final ProcessBuilder builder = new ProcessBuilder(new ArrayList<>(jvmCommand))
                .directory(directory.toFile())
                .redirectErrorStream(true);
        builder.command().addAll(List.of("-XX:+PrintFlagsFinal", "-version"));
        if (!inheritsOverrides) {
            builder.environment().remove(OVERRIDING_VARIABLE);
        }
        String reason;
        try {
            final Process process = builder.start();
            process.getOutputStream().close();
            final List<String> lines = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
            if (process.waitFor() == 0) {
                return parseFlags(lines);
            }
            reason = lines.stream()
                    .filter(line -> BenchmarkJvm.isDiagnosticLine(line) && !line.equals("[Global flags]"))
                    .filter(FLAG_PATTERN.asMatchPredicate().negate())
                    .limit(2)
                    .collect(Collectors.joining(": "));
        } catch (final IOException e) {
            reason = String.valueOf(e.getMessage());
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            reason = "interrupted";
        }
        throw TransportException.badRequest("the JVM " + jvmCommand.get(0) + " does not start: " + reason
                + BenchmarkJvm.describeEnvironmentOptions());
    }

    private static Map<String, FinalFlag> parseFlags(final List<String> lines) {
        final Map<String, FinalFlag> flags = new LinkedHashMap<>();
        lines.stream()
                .map(FLAG_PATTERN::matcher)
                .filter(Matcher::matches)
                .forEach(flag -> flags.put(flag.group(1), new FinalFlag(flag.group(2), flag.group(3))));
        flags.remove("PrintFlagsFinal");
        return flags;
    }

    /** Returns a key that is equal for forks whose JVMs have the same executable and flags. */
    static List<String> identity(final BenchmarkParams params) {
        return Stream.concat(Stream.of(params.getJvm()), JmhJson.normalize(params).getJvmArgs().stream())
                .filter(argument -> !argument.startsWith("-Dfizeau."))
                .toList();
    }

    /** Returns whether JVM options can change an entry of {@link JvmManifest}, other than the collector. */
    static boolean dependsOnOptions(final String name) {
        return name.startsWith("flag.") || name.equals(JvmDescription.ARGUMENTS_KEY) || name.equals("heapMaxBytes");
    }

    /** Returns the note {@code clientJvm} for a result of {@link #describe}; empty if the JVM did not print its flags. */
    static Optional<String> note(final Map<String, String> metadata) {
        return Optional.ofNullable(metadata.get("flag.MaxHeapSize"))
                .filter(heapBytes -> heapBytes.matches("\\d{1,18}"))
                .map(heapBytes -> JvmManifest.note(
                        metadata.getOrDefault("javaVersion", ""),
                        metadata.getOrDefault("collector", ""),
                        Long.parseLong(heapBytes)));
    }

    static Map<String, String> describe(final BenchmarkParams params) {
        final Map<String, String> metadata = new LinkedHashMap<>();
        metadata.put("executable", params.getJvm());
        final Collection<String> arguments = JmhJson.normalize(params).getJvmArgs();
        addArguments(metadata, arguments);
        metadata.put("javaVersion", params.getJdkVersion());
        metadata.put("vmName", params.getVmName());
        metadata.put("vmVersion", params.getVmVersion());
        final List<String> command = new ArrayList<>(List.of(params.getJvm()));
        command.addAll(arguments);
        command.addAll(List.of("-XX:+PrintFlagsFinal", "-version"));
        try {
            addFlags(metadata, SystemCommand.run(command, "").output().lines().toList());
        } catch (final TransportException e) {
            metadata.put("flags", HostFiles.UNAVAILABLE + e.getMessage());
        }
        return Collections.unmodifiableMap(metadata);
    }

    /** Adds all arguments, and separately those that are not defaults of the harness. */
    static void addArguments(final Map<String, String> metadata, final Collection<String> arguments) {
        metadata.put(JvmDescription.ARGUMENTS_KEY, String.join(" ", arguments));
        final List<String> options = arguments.stream()
                .filter(argument -> !BenchmarkJvm.isDefault(argument))
                .toList();
        if (!options.isEmpty()) {
            metadata.put(JvmDescription.OPTIONS_KEY, String.join(" ", options));
        }
    }

    /** Adds the garbage collector, the heap settings, all non-default flags, and separately those from the environment. */
    static void addFlags(final Map<String, String> metadata, final List<String> lines) {
        final List<String> fromEnvironment = new ArrayList<>();
        parseFlags(lines).forEach((name, flag) -> {
            final String value = SecretOptions.printableFlag(name, flag.value());
            if (ALWAYS_RECORDED_FLAGS.contains(name) || !flag.origin().startsWith("default")) {
                metadata.put("flag." + name, value);
            }
            if (flag.origin().startsWith("environment")) {
                fromEnvironment.add(name + '=' + value);
            }
        });
        if (!fromEnvironment.isEmpty()) {
            metadata.put(JvmDescription.ENVIRONMENT_KEY, String.join(" ", fromEnvironment));
        }
        JvmManifest.addCollector(metadata);
    }

    private record FinalFlag(String value, String origin) {
        boolean isFromCommandLine() {
            return origin.startsWith("command line");
        }
    }
}
