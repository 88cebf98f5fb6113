package io.fizeau.bench.coordinator.experiment;

import io.fizeau.bench.common.settings.BenchProperties;
import io.fizeau.bench.common.settings.BenchmarkJvm;
import io.fizeau.bench.common.settings.JvmOptions;
import java.util.List;

/**
 * A configuration under comparison: a transport, a build and a JVM. It applies to both client and server. Immutable.
 *
 * @param name the variant's name; empty for the only variant of a run that compares the values of a suite's parameter.
 * @param transport a transport spec; empty if all variants use the same transports.
 * @param build a benchmarks jar or a git revision; empty for the running build.
 * @param plugins the plug-in jars, folders or Maven projects.
 * @param java the path of a {@code java} executable; empty for the user's default.
 * @param jvmArgs the JVM options to add to the benchmark's own options.
 * @param server the keys that {@link ServerSpecs} has not yet moved into the transport.
 */
public record PlannedVariant(
        String name,
        String transport,
        String build,
        List<String> plugins,
        String java,
        List<String> jvmArgs,
        ServerOptions server) {
    /** This build with its default JVM. */
    public static final PlannedVariant DEFAULT = named("");

    /** The value of {@code --against} for an A/A test. */
    public static final String SELF = "self";

    /** Copies the lists. */
    public PlannedVariant {
        plugins = List.copyOf(plugins);
        jvmArgs = List.copyOf(jvmArgs);
    }

    /** Returns a variant that sets nothing. */
    public static PlannedVariant named(final String name) {
        return new PlannedVariant(name, "", "", List.of(), "", List.of(), ServerOptions.NONE);
    }

    /** Returns whether this variant has a name, which is the case if the run compares variants. */
    public boolean isNamed() {
        return !name.isEmpty();
    }

    /** Returns whether this located variant runs on another JVM than this process. Only that JVM knows which transports it can run. */
    public boolean hasOtherJdk() {
        return java.isEmpty()
                ? BenchProperties.defaultJava().isPresent()
                : !java.equals(JdkLocator.executable(System.getProperty("java.home")));
    }

    /** Returns the path of one of this variant's keys in an experiment file, such as {@code variants.zgc.jvmArgs}. */
    public String key(final String field) {
        return isNamed() ? "variants." + name + '.' + field : field;
    }

    /**
     * Returns a copy that inherits the settings shared by all variants. This variant's plug-ins and JDK, if set,
     * override the shared ones. Its JVM options are appended to the shared options.
     */
    public PlannedVariant withDefaults(final PlannedVariant defaults) {
        return new PlannedVariant(
                name,
                transport,
                build,
                plugins.isEmpty() ? defaults.plugins : plugins,
                java.isEmpty() ? defaults.java : java,
                BenchmarkJvm.inherit(defaults.jvmArgs, jvmArgs),
                server);
    }

    /** Returns the two variants of {@code --against}, given the build and the plug-ins of the baseline. */
    public static List<PlannedVariant> against(final String build, final List<String> plugins) {
        return List.of(
                named("base").withBuild(build.equals(SELF) ? "" : build).withPlugins(plugins), named("candidate"));
    }

    /** Returns a copy with another build. */
    public PlannedVariant withBuild(final String newBuild) {
        return new PlannedVariant(name, transport, newBuild, plugins, java, jvmArgs, server);
    }

    /** Returns a copy with other plug-ins. */
    public PlannedVariant withPlugins(final List<String> newPlugins) {
        return new PlannedVariant(name, transport, build, newPlugins, java, jvmArgs, server);
    }

    PlannedVariant withServer(final ServerOptions newServer) {
        return new PlannedVariant(name, transport, build, plugins, java, jvmArgs, newServer);
    }

    /** Returns a copy whose transport includes the server's options. */
    PlannedVariant withTransport(final String spec) {
        return new PlannedVariant(name, spec, build, plugins, java, jvmArgs, ServerOptions.NONE);
    }

    /** Returns a copy whose JDK is the absolute path of its executable, or throws an {@link ExperimentException}. */
    public PlannedVariant withJdkLocated() {
        final String executable = ExperimentException.attributeTo(key("java"), () -> JdkLocator.executable(java));
        return new PlannedVariant(name, transport, build, plugins, executable, jvmArgs, server);
    }

    /** Returns the JVM options, quoted as in a shell. */
    public List<String> quotedJvmArgs() {
        return jvmArgs.stream().map(JvmOptions::quote).toList();
    }
}
