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
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The JDK, class path, plug-ins and JVM options that a process passes on to the servers and cluster nodes that it
 * starts, so that a JVM variant applies to all of them. Immutable.
 *
 * @param javaHome the value of {@code java.home}.
 * @param classPath the value of {@code java.class.path}.
 * @param plugins the value of {@value PluginLoader#PROPERTY}; empty if there are no plug-ins.
 * @param options the JVM options, in command-line order.
 */
public record JvmCommand(String javaHome, String classPath, String plugins, List<String> options) {
    /** The option that Agrona requires. */
    public static final String ADD_OPENS = "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED";

    /** The environment variables from which every JVM reads options. */
    public static final List<String> OPTION_VARIABLES =
            List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

    /** The runner appends this property to the user's options. JMH appends those of its profilers after it. */
    private static final String END_OF_USER_OPTIONS = "-Dfizeau.notes=";

    /** Options for one process only: JMH's, the launcher's, and those that claim a port or an output file. */
    private static final Pattern PER_PROCESS =
            Pattern.compile("-Dfizeau\\.(notes|warmUpLimitMs|lifeline|plugins|home|terminal|columns)=.*|-Djmh\\..*"
                    + "|-DcompilerBlackholesEnabled=.*|-XX:(CompileCommandFile|ArchiveClassesAtExit|LogFile)=.*"
                    + "|-XX:\\+(LogCompilation|PrintAssembly)|-agentlib:jdwp.*|-Xrunjdwp.*");

    /** Options that the runner adds for the processes of one host: the link, slices, traces and the class archive. */
    private static final Pattern PER_HOST =
            Pattern.compile("-Dfizeau\\.(link|slices|trace\\w+)=.*|-XX:SharedArchiveFile=.*|-Xlog:cds=off");

    private static final Pattern QUOTED_WORD = Pattern.compile("(?:\"[^\"]*\"|'[^']*'|\\S)++");

    /** Copies the options. */
    public JvmCommand {
        options = List.copyOf(options);
    }

    /** Returns the command of this JVM. It omits options from {@link #OPTION_VARIABLES}, which a child inherits. */
    public static JvmCommand current() {
        final List<String> environment = OPTION_VARIABLES.stream()
                .flatMap(name -> Optional.ofNullable(System.getenv(name)).stream())
                .toList();
        return new JvmCommand(
                System.getProperty("java.home"),
                System.getProperty("java.class.path"),
                PluginLoader.installed(),
                sharedOptions(ManagementFactory.getRuntimeMXBean().getInputArguments(), environment));
    }

    static List<String> sharedOptions(final List<String> inputArguments, final List<String> environment) {
        final List<String> arguments = new ArrayList<>(inputArguments);
        normalize(environment.stream()
                        .flatMap(value -> QUOTED_WORD.matcher(value).results())
                        .map(MatchResult::group)
                        .map(word -> word.replaceAll("\"([^\"]*)\"|'([^']*)'", "$1$2"))
                        .toList())
                .forEach(arguments::remove);
        final List<String> shared = new ArrayList<>();
        boolean isUserOption = true;
        for (final String argument : arguments) {
            isUserOption &= !argument.startsWith(END_OF_USER_OPTIONS);
            final boolean isShared = isUserOption
                    || argument.startsWith("-Dfizeau.")
                    || PER_HOST.matcher(argument).matches();
            if (isShared && !PER_PROCESS.matcher(argument).matches()) {
                shared.add(argument);
            }
        }
        return shared;
    }

    /** Returns options as a running JVM reports them: {@code --add-opens X} becomes {@code --add-opens=X}. */
    public static List<String> normalize(final List<String> options) {
        final List<String> joined = new ArrayList<>();
        for (final String word : options) {
            final int last = joined.size() - 1;
            if (!word.startsWith("-") && last >= 0 && joined.get(last).matches("--[a-z-]+")) {
                joined.set(last, joined.get(last) + '=' + word);
            } else {
                joined.add(word);
            }
        }
        return joined;
    }

    /** Returns this command without the options that the runner added for this host only. */
    public JvmCommand portable() {
        return new JvmCommand(
                javaHome,
                classPath,
                plugins,
                options.stream().filter(PER_HOST.asMatchPredicate().negate()).toList());
    }

    /** Returns the arguments between the executable and the main class. */
    public List<String> arguments() {
        final List<String> arguments = new ArrayList<>(List.of("-cp", classPath));
        if (!options.contains(ADD_OPENS)) {
            arguments.add(ADD_OPENS);
        }
        arguments.addAll(options);
        arguments.addAll(PluginLoader.jvmArguments(plugins));
        return arguments;
    }

    /** Returns the command line that runs a main class on this host. */
    public List<String> commandLine(final Class<?> main, final List<String> mainArguments) {
        final List<String> command =
                new ArrayList<>(List.of(Path.of(javaHome, "bin", "java").toString()));
        command.addAll(arguments());
        command.add(main.getName());
        command.addAll(mainArguments);
        return command;
    }

    /** Returns one line without tabs. */
    String encode() {
        return Stream.concat(Stream.of(javaHome, classPath, plugins), options.stream())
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
