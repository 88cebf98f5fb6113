package io.fizeau.transports.link;

import io.fizeau.core.registry.PluginLoader;
import java.lang.management.ManagementFactory;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The JDK, class path, plug-ins and JVM options that a process passes on to the servers and cluster nodes that it
 * starts, so that a JVM variant applies to all of them. Immutable.
 *
 * @param java the {@link NamedJava}; empty if the user has named none.
 * @param classPath the value of {@code java.class.path}.
 * @param plugins the value of {@value PluginLoader#PROPERTY}; empty if there are no plug-ins.
 * @param options the JVM options, in command-line order.
 */
public record JvmCommand(String java, String classPath, String plugins, List<String> options) {
    /** The option that Agrona requires. */
    public static final String ADD_OPENS = "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED";

    /**
     * Options that apply to one process only: those set by JMH or the launcher, and those that claim a port or an
     * output file.
     */
    private static final Pattern PER_PROCESS_OPTIONS =
            Pattern.compile("-Dfizeau\\.(heartbeat|plugins|home|terminal|columns)=.*|-Djmh\\..*"
                    + "|-DcompilerBlackholesEnabled=.*|-XX:(CompileCommandFile|ArchiveClassesAtExit|LogFile)=.*"
                    + "|-XX:\\+(LogCompilation|PrintAssembly)|-agentlib:jdwp.*|-Xrunjdwp.*"
                    + "|-(agentpath:|XX:StartFlightRecording).*file(name)?=(?!.*%p).*");

    /**
     * Options that the runner adds for the processes of one host, besides each {@link HarnessProperty}: the
     * CDS archive, and the logs of GC pauses and of replaced libraries.
     */
    private static final Pattern PER_HOST_OPTIONS = Pattern.compile("-XX:SharedArchiveFile=.*|-Xlog:cds\\*=off"
            + "|-Xlog:gc,gc\\+phases,safepoint:file=.*%p\\.gc\":.*|-Xlog:class\\+load=.*:file=.*%p\\.classes:.*");

    /** Copies the options. */
    public JvmCommand {
        options = List.copyOf(options);
    }

    /** Returns the command of this JVM. It omits the {@link EnvironmentOptions} and those of a wrapper, which a child gets anyway. */
    public static JvmCommand current() {
        return new JvmCommand(
                System.getProperty(NamedJava.PROPERTY, ""),
                System.getProperty("java.class.path"),
                PluginLoader.currentPropertyValue(),
                sharedOptions(ManagementFactory.getRuntimeMXBean().getInputArguments(), EnvironmentOptions.read()));
    }

    static List<String> sharedOptions(final List<String> inputArguments, final EnvironmentOptions environment) {
        final List<String> arguments = environment.removeFrom(inputArguments);
        for (int i = arguments.size() - 1; i >= 0; i--) {
            if (NamedJava.isOwnOption(arguments.get(i))) {
                arguments.subList(0, i + 1).clear();
                break;
            }
        }
        final List<String> sharedOptions = new ArrayList<>();
        boolean isUserOption = true;
        for (final String argument : arguments) {
            final Optional<HarnessProperty> property = HarnessProperty.of(argument);
            // JMH appends the options of its profilers after those of the runner.
            isUserOption &= !property.equals(Optional.of(HarnessProperty.NOTES));
            final boolean isShared = isUserOption
                    || argument.startsWith("-Dfizeau.")
                    || PER_HOST_OPTIONS.matcher(argument).matches();
            if (property.map(HarnessProperty::isInherited)
                    .orElse(isShared && !PER_PROCESS_OPTIONS.matcher(argument).matches())) {
                sharedOptions.add(argument);
            }
        }
        return sharedOptions;
    }

    /** Returns options as a running JVM reports them: {@code --add-opens X} becomes {@code --add-opens=X}. */
    public static List<String> normalize(final List<String> options) {
        final List<String> normalizedOptions = new ArrayList<>();
        for (final String word : options) {
            final int lastIndex = normalizedOptions.size() - 1;
            if (!word.startsWith("-")
                    && lastIndex >= 0
                    && normalizedOptions.get(lastIndex).matches("--[a-z-]+")) {
                normalizedOptions.set(lastIndex, normalizedOptions.get(lastIndex) + '=' + word);
            } else {
                normalizedOptions.add(word);
            }
        }
        return normalizedOptions;
    }

    /** Returns this command without the options that the runner added for this host only. */
    public JvmCommand portable() {
        return new JvmCommand(
                java,
                classPath,
                plugins,
                options.stream()
                        .filter(PER_HOST_OPTIONS.asMatchPredicate().negate())
                        .filter(option -> HarnessProperty.of(option).isEmpty())
                        .toList());
    }

    /** Returns the arguments between the executable and the main class. */
    public List<String> arguments() {
        final List<String> arguments = new ArrayList<>(List.of("-cp", classPath));
        if (!java.isEmpty()) {
            arguments.add(NamedJava.option(java));
        }
        if (!options.contains(ADD_OPENS)) {
            arguments.add(ADD_OPENS);
        }
        arguments.addAll(options);
        arguments.addAll(PluginLoader.jvmArguments(plugins));
        return arguments;
    }

    /** Returns a builder of the process that runs a main class on this host. */
    public ProcessBuilder processBuilder(final Class<?> mainClass, final List<String> mainArguments) {
        final List<String> command = new ArrayList<>();
        command.add(
                java.isEmpty()
                        ? Path.of(System.getProperty("java.home"), "bin", "java")
                                .toString()
                        : java);
        command.addAll(arguments());
        command.add(mainClass.getName());
        command.addAll(mainArguments);
        final ProcessBuilder builder = new ProcessBuilder(command);
        NamedJava.undoWrapper(builder);
        return builder;
    }

    /** Encodes this command as one line without tabs. */
    String encode() {
        return Stream.concat(Stream.of(java, classPath, plugins), options.stream())
                .map(field -> URLEncoder.encode(field, StandardCharsets.UTF_8))
                .collect(Collectors.joining(" "));
    }

    /** Parses the result of {@link #encode}. Throws an unchecked exception if the text is malformed. */
    static JvmCommand decode(final String text) {
        final List<String> fields = Stream.of(text.split(" ", -1))
                .map(field -> URLDecoder.decode(field, StandardCharsets.UTF_8))
                .toList();
        return new JvmCommand(fields.get(0), fields.get(1), fields.get(2), fields.subList(3, fields.size()));
    }
}
