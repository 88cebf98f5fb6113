package io.fizeau.transports.tls.engine;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.transport.Availability;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;

/**
 * Parameters that offer one {@link NamedGroup}. {@code SSLParameters} has named groups only from Java 20. Conscrypt finds the getter
 * by reflection on any version, which is why this class is public. Not thread-safe.
 */
public final class NamedGroupParameters extends SSLParameters {
    private static final String JDK_PROPERTY = "jdk.tls.namedGroups";
    private static final int FIRST_JDK_WITH_GETTER = 20;

    private final NamedGroup group;

    NamedGroupParameters(final NamedGroup group) {
        this.group = group;
    }

    /** Returns the one group. Overrides the method of Java 20. */
    public String[] getNamedGroups() {
        return new String[] {group.standardName()};
    }

    /** Returns whether the JDK's own provider has a group. */
    static Availability availabilityInJdk(final NamedGroup group) {
        return group != NamedGroup.X25519MLKEM768 || groupsOfJdk().contains(group.standardName())
                ? Availability.available()
                : Availability.unavailable("the TLS of JDK " + Runtime.version().feature() + " has no group "
                        + group.standardName() + ": add provider=conscrypt");
    }

    private static List<String> groupsOfJdk() {
        try {
            return SSLParameters.class
                                    .getMethod("getNamedGroups")
                                    .invoke(SSLContext.getDefault().getSupportedSSLParameters())
                            instanceof String[] names
                    ? List.of(names)
                    : List.of();
        } catch (final ReflectiveOperationException | NoSuchAlgorithmException e) {
            return List.of();
        }
    }

    /**
     * Prepares the JDK's own provider; call it before that is first used. Before Java 20, it has one list of groups for the whole
     * JVM, which it reads once from a system property.
     *
     * @throws TransportException if such a JVM already has another list.
     */
    static void prepareJdk(final NamedGroup group) {
        if (Runtime.version().feature() >= FIRST_JDK_WITH_GETTER) {
            return;
        }
        final Object earlier = System.getProperties().putIfAbsent(JDK_PROPERTY, group.standardName());
        if (earlier != null && !earlier.equals(group.standardName())) {
            throw TransportException.badRequest("namedGroup is " + group.standardName() + ", but this JVM has "
                    + JDK_PROPERTY + '=' + earlier + ", and before JDK " + FIRST_JDK_WITH_GETTER
                    + " a JVM has only one list of groups: omit that property, or use a later JDK");
        }
    }
}
