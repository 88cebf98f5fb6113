package io.fizeau.results.run;

import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.annotation.JsonSerialize;

/**
 * One configuration under comparison, as the manifest describes it.
 *
 * @param transport the spec that the variant sets; empty if the transport is part of the scenario.
 * @param against the build that the variant uses, as the user specified it; empty for the build that ran the
 *     experiment.
 * @param plugins the plug-ins, as the user specified them.
 * @param java the JDK, as the user specified it; empty for the default.
 * @param jvmArgs the JVM options, as the user specified them.
 * @param codeHash the content hash of its build and plug-ins; empty if it is unknown.
 * @param build the version, commit, hash and {@linkplain BuildFields libraries} of the variant's build.
 * @param jvm the metadata that the client JVMs of all its rows share.
 * @param server the metadata that the server JVMs of all its rows share.
 * @param transports the transports, as the variant's build and plug-ins describe them.
 */
public record Variant(
        String name,
        String transport,
        String against,
        List<String> plugins,
        String java,
        List<String> jvmArgs,
        String codeHash,
        @JsonSerialize(converter = BuildFields.class) Map<String, String> build,
        Map<String, String> jvm,
        Map<String, String> server,
        List<ManifestTransport> transports) {
    /** The key of a row's parameters that holds the name of its variant. */
    public static final String PARAMETER = "variant";

    /** Returns a copy with the metadata of the client's and the server's JVM. */
    public Variant withJvms(final Map<String, String> clientJvm, final Map<String, String> serverJvm) {
        return new Variant(
                name, transport, against, plugins, java, jvmArgs, codeHash, build, clientJvm, serverJvm, transports);
    }

    /** Returns whether both variants run the same code with the same settings, as in an A/A run. */
    public boolean isIdenticalTo(final Variant other) {
        return transport.equals(other.transport)
                && ((against.equals(other.against) && plugins.equals(other.plugins))
                        || (!codeHash.isEmpty() && codeHash.equals(other.codeHash)))
                && java.equals(other.java)
                && jvmArgs.equals(other.jvmArgs);
    }

    /** Returns a spec string for display, without the percent-encoding of printable ASCII characters. */
    public static String readable(final String spec) {
        return Pattern.compile("%([2-6][0-9a-f]|7[0-9a-e])")
                .matcher(spec)
                .replaceAll(
                        match -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(match.group(1), 16))));
    }
}
