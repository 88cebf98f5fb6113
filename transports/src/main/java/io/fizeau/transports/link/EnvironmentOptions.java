package io.fizeau.transports.link;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The JVM options that environment variables give to this process, and to every JVM that it starts. Immutable.
 *
 * @param options the options as a running JVM reports them, with those of the files that the variables name.
 */
public record EnvironmentOptions(List<String> options) {
    /** The environment variables from which every JVM reads options. */
    public static final List<String> VARIABLES = List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

    private static final String OPTIONS_FILE = "-XX:VMOptionsFile=";
    private static final Pattern WORD = Pattern.compile("(?:\"[^\"]*\"?|'[^']*'?|\\S)++");
    private static final Pattern QUOTED = Pattern.compile("\"([^\"]*)\"|'([^']*)'");

    // An argument file also has comments, and escapes within quotes. See "java Command-Line Argument Files" in java(1).
    private static final String QUOTED_IN_FILE = "\"((?:\\\\.|[^\"\\\\\\n])*+)\"?|'((?:\\\\.|[^'\\\\\\n])*+)'?";
    private static final Pattern FILE_QUOTED = Pattern.compile(QUOTED_IN_FILE, Pattern.DOTALL);
    private static final Pattern FILE_WORD =
            Pattern.compile("#[^\\n]*|(?:" + QUOTED_IN_FILE + "|[^\\s#])++", Pattern.DOTALL);
    private static final Pattern ESCAPE = Pattern.compile("\\\\(?:\\R\\s*|(.))");

    /** Copies the options. */
    public EnvironmentOptions {
        options = List.copyOf(options);
    }

    /** Reads the variables of this process. */
    public static EnvironmentOptions read() {
        return parse(VARIABLES.stream()
                .flatMap(name -> Stream.ofNullable(System.getenv(name)))
                .toList());
    }

    /** Parses the values of variables. A file that cannot be read has no options. */
    public static EnvironmentOptions parse(final List<String> values) {
        return new EnvironmentOptions(JvmCommand.normalize(values.stream()
                .flatMap(EnvironmentOptions::words)
                .flatMap(word -> word.startsWith("@") ? argumentFileWords(text(word.substring(1))) : Stream.of(word))
                .flatMap(word -> word.startsWith(OPTIONS_FILE)
                        ? words(text(word.substring(OPTIONS_FILE.length())))
                        : Stream.of(word))
                .toList()));
    }

    /** Returns a new list with the input arguments of a JVM that its command line gave it. */
    public List<String> removeFrom(final List<String> inputArguments) {
        final List<String> arguments = new ArrayList<>(inputArguments);
        options.forEach(arguments::remove);
        return arguments;
    }

    /** Returns the words of a variable's value, without their quotes. */
    public static Stream<String> words(final String text) {
        return WORD.matcher(text)
                .results()
                .map(word -> QUOTED.matcher(word.group()).replaceAll("$1$2"));
    }

    private static Stream<String> argumentFileWords(final String text) {
        return FILE_WORD
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .filter(word -> !word.startsWith("#"))
                .map(word -> FILE_QUOTED
                        .matcher(word)
                        .replaceAll(quoted -> Matcher.quoteReplacement(
                                unescape(Objects.requireNonNullElse(quoted.group(1), quoted.group(2))))));
    }

    private static String unescape(final String text) {
        return ESCAPE.matcher(text).replaceAll(escape -> {
            final String character = Objects.requireNonNullElse(escape.group(1), "");
            return Matcher.quoteReplacement(
                    character.matches("[nrtf]") ? escape.group().translateEscapes() : character);
        });
    }

    private static String text(final String file) {
        try {
            return new String(Files.readAllBytes(Path.of(file)), Charset.defaultCharset());
        } catch (final IOException | InvalidPathException e) {
            return "";
        }
    }
}
