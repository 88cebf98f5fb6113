package io.fizeau.bench.common.settings;

import java.util.regex.MatchResult;
import java.util.Optional;
import io.fizeau.transports.link.EnvironmentOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Decides which JVM options may hold a secret. Only an option with a free-form value can: a system property, an agent,
 * or a command that the JVM runs after an error. Its <em>key</em> is the part up to and including the separator, such
 * as {@code -Dname=}. Stateless.
 */
public final class SecretOptions {
    /** What is stored instead of a value. */
    public static final String PLACEHOLDER = "<value>";

    /** The placeholder, which is numbered from the second distinct value of a key. */
    static final Pattern ANY_PLACEHOLDER = Pattern.compile("<value\\d*>");

    static final Pattern KEY = Pattern.compile(
            "-(?:(?:D|javaagent:|agentlib:|agentpath:)[^\\s='\"]++=|Xrun\\w+:|XX:On(?:OutOfMemory)?Error=)");

    private static final Pattern HARNESS_KEY = Pattern.compile("-D(?:fizeau\\.|jmh\\.|compilerBlackholesEnabled=)");

    /** Applies to a name in lower case whose words are separated by spaces. A key store or a key size is no secret. */
    private static final Pattern SECRET_NAME = Pattern.compile("passw(?:or)?d|pass ?phrase|secret|credential"
            + "|(?:api|access|private|licen[cs]e|auth|signing) ?(?:key|token)\\b"
            + "|(?:token|\\b(?:key|pass|pwd|pw|auth|authorization|cookie))(?: value)?(?: ?\\d+)?$");

    private static final Pattern WORD_BOUNDARY =
            Pattern.compile("[^A-Za-z0-9]+|(?<=[a-z0-9])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])");

    /** A setting within a value, as in the options of an agent, a JDBC URL or a header. */
    private static final Pattern INNER_SETTING = Pattern.compile("(?<![\\w.-])([\\w.-]++)(?:=|: )(?=([^\\s,;&]+))");

    private static final Pattern URL_CREDENTIALS = Pattern.compile("://([^/?#@\\s]+)@");

    private SecretOptions() {}

    /** Returns whether an option has a value that is named like a password, a token or a key, or a URL with credentials. */
    public static boolean isSecret(final String option) {
        return !secretsOf(option).isEmpty();
    }

    /** Returns the parts of an option that are secrets. */
    static List<String> secretsOf(final String option) {
        final String key = key(option);
        final String value = option.substring(key.length());
        final List<String> secrets = new ArrayList<>();
        if (key.isEmpty() || isHarnessKey(key)) {
            return secrets;
        }
        if (key.startsWith("-D") && isSecretName(key.substring(2, key.length() - 1))) {
            secrets.add(value);
        }
        INNER_SETTING
                .matcher(value)
                .results()
                .filter(setting -> isSecretName(setting.group(1)))
                .forEach(setting -> secrets.add(setting.group(2)));
        URL_CREDENTIALS.matcher(value).results().forEach(url -> secrets.add(url.group(1)));
        secrets.removeIf(secret -> secret.matches("|true|false"));
        return secrets;
    }

    private static boolean isSecretName(final String name) {
        return SECRET_NAME
                .matcher(WORD_BOUNDARY.matcher(name).replaceAll(" ").toLowerCase(Locale.ROOT))
                .find();
    }

    /** Returns the key of an option; empty if it has no free-form value. */
    static String key(final String option) {
        final Matcher key = KEY.matcher(option);
        return key.lookingAt() ? key.group() : "";
    }

    static boolean isHarnessKey(final String key) {
        return HARNESS_KEY.matcher(key).lookingAt();
    }

    /** Returns an option with the placeholder instead of its free-form value, if it has one. */
    public static String withoutValue(final String option) {
        return key(option).isEmpty() ? option : key(option) + PLACEHOLDER;
    }

    /** Returns an option for a message: without its value if that is a secret. */
    public static String printable(final String option) {
        return isSecret(option) ? withoutValue(option) : option;
    }

    /** Returns the input arguments of this JVM without secrets, and without any free-form value from the environment. */
    public static List<String> printable(final List<String> inputArguments, final EnvironmentOptions environment) {
        return inputArguments.stream()
                .map(option -> environment.options().contains(option) ? withoutValue(option) : printable(option))
                .toList();
    }

    /** Returns the value of one of the {@link EnvironmentOptions#VARIABLES} without free-form values. */
    public static String printableVariable(final String value) {
        return String.join(
                " ",
                EnvironmentOptions.words(value)
                        .map(SecretOptions::withoutValue)
                        .toList());
    }

    /** Returns the value of a HotSpot flag, or the placeholder if the flag is a command. */
    public static String printableFlag(final String name, final String value) {
        return key("-XX:" + name + '=').isEmpty() ? value : PLACEHOLDER;
    }

    /** Returns the key of the first option in a text that has a placeholder for a value. */
    public static Optional<String> keyWithoutValue(final String text) {
        return KEY.matcher(text)
                .results()
                .filter(key -> ANY_PLACEHOLDER
                        .matcher(text)
                        .region(key.end(), text.length())
                        .lookingAt())
                .map(MatchResult::group)
                .findFirst();
    }
}
