package io.fizeau.bench.common.settings;

/**
 * The personal data of the current user that may appear in output files. Immutable.
 *
 * @param name the user name, or empty.
 * @param home the home directory, or empty.
 */
public record UserIdentity(String name, String home) {
    /** Reads the identity from system properties. */
    public static UserIdentity read() {
        return new UserIdentity(property("user.name"), property("user.home"));
    }

    /** Returns a property, treating the JVM's "?" for an unknown user as empty. */
    private static String property(final String name) {
        final String value = System.getProperty(name, "");
        return value.equals("?") ? "" : value;
    }
}
