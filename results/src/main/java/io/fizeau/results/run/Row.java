package io.fizeau.results.run;

import io.fizeau.results.suite.SuiteDescriptor;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A benchmark with one set of parameters and all its forks.
 *
 * @param forks in execution order, including failed ones.
 * @param suite the descriptor of the benchmark; empty for a benchmark of another project.
 * @param path the {@linkplain ManifestPath#spec probed or stated path} between the hosts; empty if there is none.
 * @param states the states of the host that have enough rounds in its scenario.
 * @param state the one that its median or rate describes; empty if they come from all data.
 */
public record Row(
        RowKey key,
        List<ForkResult> forks,
        Optional<SuiteDescriptor> suite,
        String path,
        List<HostState> states,
        Optional<HostState> state) {
    /** Creates a row that ran on one host. */
    public Row(final RowKey key, final List<ForkResult> forks, final Optional<SuiteDescriptor> suite) {
        this(key, forks, suite, "", List.of(), Optional.empty());
    }

    /** Returns a copy with other forks, whose values come from all their data. */
    public Row withForks(final List<ForkResult> otherForks) {
        return new Row(key, otherForks, suite, path, List.of(), Optional.empty());
    }

    /** Returns a copy whose median or rate describes one of its {@link #states}. */
    public Row inState(final HostState other) {
        return new Row(key, forks, suite, path, states, Optional.of(other));
    }

    /** Returns a copy whose values come from all data. */
    public Row pooled() {
        return new Row(key, forks, suite, path, states, Optional.empty());
    }

    /** Returns what lies between client and server: the emulated link, or else the real path. */
    public LinkParameter link() {
        final String impairment = key.param(LinkParameter.NAME);
        return new LinkParameter(impairment.isEmpty() || impairment.equals(SuiteDescriptor.NONE) ? path : impairment);
    }

    /** Returns the distinct {@linkplain ForkResult#waitStrategy wait strategies} of the forks; empty if none reported one. */
    public String waitStrategy() {
        return successfulForks().stream()
                .map(ForkResult::waitStrategy)
                .filter(text -> !text.isEmpty())
                .distinct()
                .collect(Collectors.joining(", "));
    }

    /** Returns the successful forks in execution order. */
    public List<ForkResult> successfulForks() {
        return forks.stream().filter(f -> f.entry().ok()).toList();
    }

    /** Returns JMH's name of the mode, or an empty string if every fork failed. */
    public String mode() {
        final String mode = firstResultProperty(JmhResult::mode);
        return mode.isEmpty() ? key.param(JarRows.MODE) : mode;
    }

    /** Returns JMH's batch size of the measurement, or an empty string if it is unknown. */
    public String batchSize() {
        return firstResultProperty(r -> r.iterationSettings().getOrDefault(JmhResult.BATCH_SIZE, ""));
    }

    /** Returns the unit of the primary result, or an empty string if every fork failed. */
    public String unit() {
        return firstResultProperty(r -> r.primary().unit());
    }

    /**
     * Returns the JVM of the benchmark, also for a plain JMH file. It has what all successful forks share.
     *
     * @return empty if every fork failed, or no result describes its JVM.
     */
    public Optional<JvmDescription> jvm() {
        return sharedJvm(JvmDescription::ofClient);
    }

    /** Returns the JVM of the row's server, like {@link #jvm()}; empty if the forks started no server JVM. */
    public Optional<JvmDescription> serverJvm() {
        return sharedJvm(JvmDescription::ofServer);
    }

    private Optional<JvmDescription> sharedJvm(final Function<ForkResult, Optional<JvmDescription>> side) {
        return successfulForks().stream()
                .flatMap(fork -> side.apply(fork).stream())
                .reduce(JvmDescription::sharedWith);
    }

    /**
     * Returns the key with the named {@link JmhResult#conditions()} added as parameters; unchanged if every fork
     * failed.
     */
    public RowKey keyWithConditions(final Set<String> names) {
        final Map<String, String> params = new HashMap<>(key.params());
        forks.stream()
                .flatMap(f -> f.result().stream())
                .findFirst()
                .ifPresent(result -> names.forEach(
                        name -> params.putIfAbsent(name, result.conditions().getOrDefault(name, ""))));
        return params.size() == key.params().size() ? key : new RowKey(key.benchmark(), params);
    }

    /** Returns the parameters of a JMH file's row, with its threads and its JVM. */
    public Map<String, String> paramsInFile() {
        final Map<String, String> params = new TreeMap<>(
                keyWithConditions(Set.of(JmhResult.JDK, JmhResult.VM)).params());
        params.putIfAbsent(JmhResult.THREADS, "1");
        params.remove(JmhResult.MODE);
        return params;
    }

    /** Returns the length of a measurement iteration as JMH writes it, or an empty string if it is unknown. */
    public String iterationTime() {
        return firstResultProperty(r -> r.iterationSettings().getOrDefault("measurementTime", ""));
    }

    private String firstResultProperty(final Function<JmhResult, String> property) {
        return forks.stream()
                .flatMap(f -> f.result().stream())
                .map(property)
                .findFirst()
                .orElse("");
    }
}
