package io.fizeau.bench.common.settings;

import io.fizeau.core.registry.SpecPart;
import io.fizeau.transports.link.EnvironmentOptions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Replaces the values of JVM options in a text before it is stored or printed: those of {@link SecretOptions}, and all
 * that come from the environment. The distinct values of a key get distinct placeholders, so variants that differ only
 * in such a value remain different. A hash would let a reader test guesses. Masking a text again does not change it.
 * Thread-safe.
 */
public final class OptionMask {
    /** A shorter secret is likely to occur in other text by chance. */
    private static final int MIN_COPY_LENGTH = 6;

    /** How JMH's log lists the options of a fork, which it does not quote. */
    private static final String JMH_OPTION_LIST = "# VM options: ";

    /** The rest of a shell word. A quote that is not closed belongs to the surrounding text. */
    private static final Pattern WORD =
            Pattern.compile("(?:'[^'\\n]*'|\"(?:\\\\.|[^\"\\\\\\n])*+\"|\\\\.|[^\\s'\"]|['\"](?=\\w))*+");

    private static final Pattern LIST_ELEMENT = Pattern.compile(".*?(?= -[-DXa-z]|$)", Pattern.MULTILINE);
    private static final Pattern VALUE_END = Pattern.compile("['\"]?[,;:.)]?(?:\\s|$)");

    /** The value of an option of a spec, such as a command, if it has an encoded equals sign. */
    private static final Pattern SPEC_VALUE = Pattern.compile("(?<==)(?=[^\\s&=]*?%3d)[^\\s&='\"]++");

    private final boolean masksAll;
    private final Set<String> environmentOptions;
    private final Map<String, List<String>> valuesByKey = new HashMap<>(); // guarded by this, as is secrets
    private final Set<String> secrets =
            new TreeSet<>(Comparator.comparingInt(String::length).reversed().thenComparing(Comparator.naturalOrder()));

    /**
     * Creates a mask. It also finds options that it is not given, such as those of an annotation or another host.
     *
     * @param userOptions the JVM options that the user gave, in an order that all processes of the run agree on.
     * @param masksAll whether to mask every free-form value that is not the harness's own.
     */
    public OptionMask(
            final Collection<String> userOptions, final EnvironmentOptions environment, final boolean masksAll) {
        this.masksAll = masksAll;
        this.environmentOptions = new HashSet<>(environment.options());
        environmentOptions.removeAll(new HashSet<>(userOptions));
        userOptions.forEach(this::maskOption);
        environment.options().forEach(this::maskOption);
    }

    /** Returns false if no method would change any part of a document. Fast for a large one. */
    public synchronized boolean mayChange(final String document) {
        return !secrets.isEmpty()
                || document.contains("%3d")
                || SecretOptions.KEY
                        .matcher(document)
                        .results()
                        .anyMatch(key -> !SecretOptions.isHarnessKey(key.group()));
    }

    /** Masks one whole option. */
    public synchronized String maskOption(final String option) {
        final String key = SecretOptions.key(option);
        final String value = option.substring(key.length());
        if (key.isEmpty()
                || value.isEmpty()
                || SecretOptions.isHarnessKey(key)
                || SecretOptions.ANY_PLACEHOLDER.matcher(value).matches()
                || !(masksAll || environmentOptions.contains(option) || SecretOptions.isSecret(option))) {
            return option;
        }
        Stream.concat(Stream.of(value), SecretOptions.secretsOf(option).stream())
                .filter(secret -> secret.length() >= MIN_COPY_LENGTH)
                .forEach(secrets::add);
        final List<String> values = valuesByKey.computeIfAbsent(key, any -> new ArrayList<>());
        if (!values.contains(value)) {
            values.add(value);
        }
        final int index = values.indexOf(value);
        return key + (index == 0 ? SecretOptions.PLACEHOLDER : "<value" + (index + 1) + '>');
    }

    /** Masks the options in any text. They may be quoted as in a shell, or be part of a spec. */
    public String maskText(final String text) {
        return mask(text, text.startsWith(JMH_OPTION_LIST));
    }

    /** Masks options that are joined by spaces, without quotes. */
    public String maskList(final String options) {
        return mask(options, true);
    }

    /** Masks what a program has printed or thrown: its options, and exact copies of the values and secrets masked so far. */
    public synchronized String maskOutput(final String output) {
        String text = maskText(output);
        for (final String secret : secrets) {
            text = text.replace(secret, SecretOptions.PLACEHOLDER);
        }
        return text;
    }

    private synchronized String mask(final String text, final boolean isList) {
        String masked = SecretOptions.maskEcho(text);
        if (masked.contains("%3d")) {
            masked = SPEC_VALUE
                    .matcher(masked)
                    .replaceAll(value -> Matcher.quoteReplacement(maskEncoded(value.group())));
        }
        final StringBuilder result = new StringBuilder();
        final Matcher key = SecretOptions.KEY.matcher(masked);
        int position = 0;
        while (key.find(position)) {
            final boolean startsWord = key.start() == 0 || !Character.isLetterOrDigit(masked.charAt(key.start() - 1));
            final Value value = valueAt(masked, key, isList);
            final String option = key.group() + value.text();
            final String maskedOption = startsWord || SecretOptions.isSecret(option) ? maskOption(option) : option;
            if (maskedOption.equals(option)) {
                result.append(masked, position, key.end());
                position = key.end();
            } else {
                result.append(masked, position, key.start()).append(maskedOption);
                position = value.end();
            }
        }
        return result.append(masked, position, masked.length()).toString();
    }

    private String maskEncoded(final String encoded) {
        final String plain = SpecPart.decode(encoded);
        final String masked = plain.equals(encoded) ? plain : maskText(plain);
        return masked.equals(plain) ? encoded : SpecPart.encode(masked);
    }

    /** Only a known value has an end that is certain. Otherwise, the value is as long as its syntax allows. */
    private Value valueAt(final String text, final Matcher key, final boolean isList) {
        final int start = key.end();
        final Matcher placeholder = SecretOptions.ANY_PLACEHOLDER.matcher(text).region(start, text.length());
        if (placeholder.lookingAt()) {
            return new Value(placeholder.group(), placeholder.end());
        }
        final String known = valuesByKey.getOrDefault(key.group(), List.of()).stream()
                .filter(value -> text.startsWith(value, start))
                .filter(value -> VALUE_END
                        .matcher(text)
                        .region(start + value.length(), text.length())
                        .lookingAt())
                .max(Comparator.comparingInt(String::length))
                .orElse("");
        final Value parsed = isList ? listElement(text, start) : word(text, key);
        final boolean isLonger = parsed.text().length() > known.length()
                && parsed.text().substring(known.length()).chars().anyMatch(Character::isLetterOrDigit);
        return known.isEmpty() || isLonger ? parsed : new Value(known, start + known.length());
    }

    private static Value listElement(final String text, final int start) {
        final Matcher element = LIST_ELEMENT.matcher(text).region(start, text.length());
        return element.lookingAt() ? new Value(element.group(), element.end()) : new Value("", start);
    }

    /** If a quote precedes the key, the value excludes the last closing quote, so that the word stays balanced. */
    private static Value word(final String text, final Matcher key) {
        final char before = key.start() == 0 ? ' ' : text.charAt(key.start() - 1);
        final boolean isQuoted = (before == '\'' || before == '"') && text.indexOf(before, key.end()) >= 0;
        final int start = isQuoted ? key.start() - 1 : key.end();
        final Matcher word = WORD.matcher(text).region(start, text.length());
        final int end = word.lookingAt() ? Math.max(word.end(), key.end()) : key.end();
        final String unquoted = JvmOptions.unquote(text.substring(start, end));
        return isQuoted && unquoted.startsWith(key.group())
                ? new Value(unquoted.substring(key.group().length()), text.charAt(end - 1) == before ? end - 1 : end)
                : new Value(unquoted, end);
    }

    /** A value without quotes, and the index after it in its text. */
    private record Value(String text, int end) {}
}
