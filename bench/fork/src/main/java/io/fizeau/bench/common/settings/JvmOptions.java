package io.fizeau.bench.common.settings;

import io.fizeau.core.error.TransportException;
import io.fizeau.transports.link.JvmCommand;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses and quotes the user's JVM options. Stateless. */
public final class JvmOptions {
    /** The options of which the JVM uses only the last occurrence. The group is the setting. */
    private static final Pattern SINGLE_VALUED = Pattern.compile("(?s)(-Xm[sxn]|-Xss|-D[^=]+).*|-XX:[+-]?(\\w+).*");

    private static final Map<String, String> FLAGS_BY_ALIAS =
            Map.of("-Xmx", "MaxHeapSize", "-Xms", "InitialHeapSize", "-Xmn", "NewSize");

    private static final List<String> REPEATABLE_FLAGS = List.of(
            "CompileCommand",
            "CompileOnly",
            "OnError",
            "OnOutOfMemoryError",
            "StartFlightRecording",
            "DisableIntrinsic",
            "ControlIntrinsic");

    private JvmOptions() {}

    /**
     * Splits texts into options, with the quotes and backslashes of a POSIX shell but without expansions.
     *
     * @return one element for each option; {@code --add-opens X} becomes {@code --add-opens=X}.
     * @throws TransportException if a quote is not closed, a word is no option, or two options contradict each other.
     */
    public static List<String> parse(final List<String> texts) {
        final List<String> words = new ArrayList<>();
        texts.forEach(text -> words.addAll(split(text)));
        final List<String> options = JvmCommand.normalize(words);
        final Map<String, String> optionsBySetting = new HashMap<>();
        for (final String option : options) {
            if (!option.startsWith("-")) {
                throw TransportException.badRequest(
                        "'" + SecretOptions.printable('-' + option).substring(1)
                                + "' is no JVM option: quote a value that contains a space");
            }
            final String earlier = optionsBySetting.put(setting(option), option);
            if (earlier != null && !earlier.equals(option)) {
                throw TransportException.badRequest("the JVM options " + SecretOptions.printable(earlier) + " and "
                        + SecretOptions.printable(option) + " conflict: remove one");
            }
        }
        return options;
    }

    /** Returns a text that {@link #parse} turns into the given option. */
    public static String quote(final String option) {
        return option.matches("[^\\s'\"\\\\]+") ? option : '\'' + option.replace("'", "'\\''") + '\'';
    }

    /** Returns what an option sets, such as {@code MaxHeapSize}. Of two options with the same setting, the later one wins. */
    public static String setting(final String option) {
        final Matcher matcher = SINGLE_VALUED.matcher(option);
        if (!matcher.matches()) {
            return option;
        }
        final String setting = matcher.group(1) == null ? matcher.group(2) : matcher.group(1);
        return REPEATABLE_FLAGS.contains(setting) ? option : FLAGS_BY_ALIAS.getOrDefault(setting, setting);
    }

    /** Returns the words of a text, or throws a {@link TransportException} if a quote is not closed. */
    public static List<String> split(final String text) {
        final List<String> words = new ArrayList<>();
        final char openQuote = split(text, words);
        if (openQuote != 0) {
            throw TransportException.badRequest("the quote " + openQuote + " is not closed in: "
                    + String.join(
                            " ", words.stream().map(SecretOptions::printable).toList()));
        }
        return words;
    }

    /** Returns a word without its quotes and backslashes. A quote need not be closed. */
    static String unquote(final String word) {
        final List<String> parts = new ArrayList<>();
        split(word, parts);
        return String.join(" ", parts);
    }

    /** Adds the words of a text to a list, and returns the quote that is open at the end, or 0. */
    private static char split(final String text, final List<String> words) {
        final StringBuilder word = new StringBuilder();
        char quote = 0;
        int position = 0;
        while (position < text.length()) {
            final char c = text.charAt(position++);
            if (c == '\\' && position < text.length() && canEscape(quote, text.charAt(position))) {
                word.append(text.charAt(position++));
            } else if (c == quote) {
                quote = 0;
            } else if (quote == 0 && (c == '\'' || c == '"')) {
                quote = c;
            } else if (quote == 0 && Character.isWhitespace(c)) {
                words.add(word.toString());
                word.setLength(0);
            } else {
                word.append(c);
            }
        }
        words.add(word.toString());
        words.removeIf(String::isEmpty);
        return quote;
    }

    private static boolean canEscape(final char quote, final char next) {
        return quote == 0 || (quote == '"' && "\"\\$`".indexOf(next) >= 0);
    }
}
