package io.fizeau.results.run;

import io.fizeau.results.suite.Suite;
import io.fizeau.results.suite.Suites;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * A benchmark with its parameters and everything that was measured for it.
 *
 * @param key the benchmark and the parameters.
 * @param forks in the order run, failed ones too.
 * @param suite the descriptor of the benchmark; empty for a benchmark of another project.
 */
public record Row(RowKey key, List<ForkResult> forks, Optional<Suite> suite) {
    /** Creates a row of a built-in suite, or of a benchmark without a suite. */
    public Row(final RowKey key, final List<ForkResult> forks) {
        this(
                key,
                forks,
                Suites.builtIn().stream()
                        .filter(suite -> suite.holds(key.benchmark()))
                        .findFirst());
    }

    /** {@return the forks that did not fail, in the order run} */
    public List<ForkResult> okForks() {
        return forks.stream().filter(f -> f.entry().ok()).toList();
    }

    /** {@return JMH's name of the mode, empty if every fork failed} */
    public String mode() {
        return firstResult(JmhResult::mode);
    }

    /** {@return the unit of the primary metric, empty if every fork failed} */
    public String unit() {
        return firstResult(r -> r.primary().unit());
    }

    /**
     * {@return its key, with these conditions under which JMH ran it as further parameters; without them if every fork failed}
     *
     * @param names of {@link JmhResult#conditions()}.
     */
    public RowKey withConditions(final Set<String> names) {
        final Map<String, String> params = new HashMap<>(key.params());
        forks.stream()
                .flatMap(f -> f.result().stream())
                .findFirst()
                .ifPresent(result -> names.forEach(
                        name -> params.putIfAbsent(name, result.conditions().getOrDefault(name, ""))));
        return params.size() == key.params().size() ? key : new RowKey(key.benchmark(), params);
    }

    private String firstResult(final Function<JmhResult, String> property) {
        return forks.stream()
                .flatMap(f -> f.result().stream())
                .map(property)
                .findFirst()
                .orElse("");
    }
}
