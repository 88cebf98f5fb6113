package io.fizeau.results.document;

import java.util.List;
import java.util.stream.Collectors;

/** Builds command lines for a POSIX shell. Stateless. */
public final class ShellCommand {
    private ShellCommand() {}

    /** Returns a command of Fizeau for the user to copy. It names the launcher as the user invoked it. */
    public static String fizeau(final String... arguments) {
        return launcher() + ' ' + quoted(List.of(arguments));
    }

    /** Returns the name by which the user invoked the launcher, quoted if necessary. */
    public static String launcher() {
        return quoted(System.getProperty("fizeau.command", "./fizeau"));
    }

    /** Returns the words separated by spaces, each quoted if necessary. */
    public static String quoted(final List<String> words) {
        return words.stream().map(ShellCommand::quoted).collect(Collectors.joining(" "));
    }

    /** Returns a word, in single quotes if the shell would interpret it. */
    public static String quoted(final String word) {
        return word.matches("[A-Za-z0-9_./:=,@%+-]+") ? word : '\'' + word.replace("'", "'\\''") + '\'';
    }
}
