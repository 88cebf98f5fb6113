package io.fizeau.bench.coordinator.plan;

import io.fizeau.bench.common.settings.BenchmarkJvm;
import java.util.List;

/**
 * One side of a comparison. It applies to client and server. Immutable.
 *
 * @param name empty for the only variant of a run that compares the values of a suite's parameter.
 * @param transport a spec; empty if all variants share the transports.
 * @param build a benchmarks jar or a git revision; empty for this build.
 * @param plugins jars, folders or Maven projects.
 * @param java the path of a {@code java} executable; empty for the one that runs Fizeau.
 * @param jvmArgs JVM options in addition to the benchmark's.
 */
public record PlannedVariant(
        String name, String transport, String build, List<String> plugins, String java, List<String> jvmArgs) {
    /** This build with its default JVM. */
    public static final PlannedVariant DEFAULT = named("");

    /** Copies the lists. */
    public PlannedVariant {
        plugins = List.copyOf(plugins);
        jvmArgs = List.copyOf(jvmArgs);
    }

    /** Returns a variant that sets nothing. */
    public static PlannedVariant named(final String name) {
        return new PlannedVariant(name, "", "", List.of(), "", List.of());
    }

    /** Returns whether it is one of several variants. */
    public boolean isNamed() {
        return !name.isEmpty();
    }

    /** Returns the path of one of its keys in an experiment file, such as {@code variants.zgc.jvmArgs}. */
    public String key(final String field) {
        return isNamed() ? "variants." + name + '.' + field : field;
    }

    /** Returns this variant with shared settings. Its own plug-ins and JDK replace them; its JVM options follow them. */
    public PlannedVariant inheriting(final PlannedVariant shared) {
        return new PlannedVariant(
                name,
                transport,
                build,
                plugins.isEmpty() ? shared.plugins : plugins,
                java.isEmpty() ? shared.java : java,
                BenchmarkJvm.inherit(shared.jvmArgs, jvmArgs));
    }
}
