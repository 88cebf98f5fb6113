package io.fizeau.bench.common.settings;

import io.fizeau.transports.link.EnvironmentOptions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Decides which JVM options and query parameters may hold a secret. Only an option with a free-form value can: a system property, an agent,
 * or a command that the JVM runs after an error. Its <em>key</em> is the part up to and including the separator, such
 * as {@code -Dname=}. Stateless.
 */
public final class SecretOptions {
    /** What is stored instead of a value. */
    public static final String PLACEHOLDER = "<value>";

    /** The placeholder, which is numbered from the second distinct value of a key. */
    static final Pattern ANY_PLACEHOLDER = Pattern.compile("<value\\d*>");

    /** In a spec, the separator is encoded, and the next equals sign belongs to another of its options. */
    static final Pattern KEY = Pattern.compile(
            "-(?:(?:D|javaagent:|agentlib:|agentpath:)(?![^\\s=]*?%3d)[^\\s='\"]++=|Xrun\\w+:|XX:On(?:OutOfMemory)?Error=)");

    private static final Pattern HARNESS_KEY = Pattern.compile("-D(?:fizeau\\.|jmh\\.|compilerBlackholesEnabled=)");

    /** Applies to a name in lower case whose words are separated by spaces. A key store or a key size is no secret. */
    private static final Pattern SECRET_NAME = Pattern.compile(
            "passw(?:or)?d|pass ?phrase|secret|credential"
                    + "|(?:api|access|private|licen[cs]e|auth|signing) ?(?:key|token)\\b"
                    + "|(?:token|\\b(?:(?:store|key|require)?pass|pwd|pw|auth|authorization|cookie|sig|signature))(?: value)?(?: ?\\d+)?$");

    /** Such a name can also be that of a key in a map or a database. */
    private static final Pattern KEY_NAME = Pattern.compile("\\bkey(?: value)?(?: ?\\d+)?$");

    /** In a URL or a command, a shorter value of a {@link #KEY_NAME} usually selects an item or a file. */
    private static final int MIN_URL_KEY_LENGTH = 16;

    private static final Pattern QUERY_PARAMETER = Pattern.compile("(?<=[?&])([^?&=]+)=([^&]+)");

    /** A variable or a long option of a shell command, with a literal value. The value ends before an outer quote. */
    private static final Pattern COMMAND_SETTING = Pattern.compile(
            "(?<![^\\s'\";&|(])(\\w++=|--\\w[\\w.-]*+(?:=| ++))('[^']++'|\"[^\"$`]++\"|[^-\\s;&|)'\"$`<{][^\\s;&|)'\"]*+)");

    private static final Pattern WORD_BOUNDARY =
            Pattern.compile("[^A-Za-z0-9]+|(?<=[a-z0-9])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])");

    /** A setting within a value, as in the options of an agent, a JDBC URL, a header or JSON. */
    private static final Pattern INNER_SETTING =
            Pattern.compile("(?<![\\w.-])([\\w.-]++)(?:=|\\\\?\"\\s*:\\s*\\\\?\"?|: )(?=([^\\s,;&][^\\s,;&\"]*))");

    /** Oracle's JDBC URLs have {@code user/password@} without slashes before it. */
    private static final Pattern URL_CREDENTIALS = Pattern.compile("(?:://|jdbc:oracle:\\w+:[^/@\\s]+/)([^/?#@\\s]+)@");

    /** How the JVM and its launcher echo a variable. */
    private static final Pattern ECHO =
            Pattern.compile("(Picked up (?:" + String.join("|", EnvironmentOptions.VARIABLES) + "): )(.*)");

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
        secrets.removeIf(secret -> secret.matches("|(?:true|false)\\W*"));
        return secrets;
    }

    private static boolean isSecretName(final String name) {
        return isNamed(name, SECRET_NAME) || isNamed(name, KEY_NAME);
    }

    private static boolean isNamed(final String name, final Pattern words) {
        return words.matcher(WORD_BOUNDARY.matcher(name).replaceAll(" ").toLowerCase(Locale.ROOT))
                .find();
    }

    /** Returns a URL, or its end, with a placeholder for each parameter of its query that is named like a secret. */
    public static String maskQuery(final String url, final String placeholder) {
        return QUERY_PARAMETER.matcher(url).replaceAll(parameter -> {
            final String name = parameter.group(1);
            return Matcher.quoteReplacement(
                    isSecret(name, parameter.group(2)) ? name + '=' + placeholder : parameter.group());
        });
    }

    /** Returns a substitute for each variable and long option of a shell command that is named like a secret. */
    public static Map<String, String> commandSubstitutes(final String command, final String placeholder) {
        final Map<String, String> substitutes = new HashMap<>();
        final Matcher setting = COMMAND_SETTING.matcher(command);
        // A value that is no secret may be a quoted command.
        for (int from = 0; setting.find(from); from = setting.start(2)) {
            if (isSecret(setting.group(1).replaceFirst("[= ]+$", ""), setting.group(2))) {
                substitutes.put(setting.group(), setting.group(1) + placeholder);
            }
        }
        return substitutes;
    }

    private static boolean isSecret(final String name, final String value) {
        return isNamed(name, SECRET_NAME) || (isNamed(name, KEY_NAME) && value.length() >= MIN_URL_KEY_LENGTH);
    }

    /** Returns whether a text has a placeholder for a value. */
    public static boolean hasPlaceholder(final String text) {
        return ANY_PLACEHOLDER.matcher(text).find();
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
                EnvironmentOptions.words(value).map(SecretOptions::withoutValue).toList());
    }

    /** Returns a JVM's output without the free-form values in its echo of the variables. */
    public static String maskEcho(final String output) {
        return ECHO.matcher(output)
                .replaceAll(echo -> Matcher.quoteReplacement(echo.group(1) + printableVariable(echo.group(2))));
    }

    /** Returns the value of a HotSpot flag, or the placeholder if the flag is a command. */
    public static String printableFlag(final String name, final String value) {
        return value.isEmpty() || key("-XX:" + name + '=').isEmpty() ? value : PLACEHOLDER;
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
