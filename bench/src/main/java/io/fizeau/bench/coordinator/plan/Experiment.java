package io.fizeau.bench.coordinator.plan;

import io.fizeau.bench.fork.load.Arrivals;
import io.fizeau.transports.link.impair.Impairment;
import java.util.List;

/**
 * The definition of a run: the variants to compare, and the scenarios in which all of them are measured. Immutable.
 *
 * @param suites suite labels, or {@code Class} or {@code Class.method} of a benchmark; not empty.
 * @param transports the transport specs; empty to use the defaults of the suites, or if the variants set the transport.
 * @param variants the compared variants, or a single unnamed variant.
 * @param baseline the name of the baseline variant or, in a run without variants, a value of the compared parameter;
 *     empty to use the first variant or value.
 * @param sizesBytes the message sizes; empty to use the defaults, or if the workload has sizes.
 * @param workload the size distributions, the trace and the sample payload.
 * @param rates the offered rates, in the syntax of {@link Arrivals#parseRate}; empty to use the defaults.
 * @param impairments the network impairments, in the syntax of {@link Impairment#parse}; empty to use the defaults.
 * @param rounds the number of forks of every row; 0 to use the profile's default.
 * @param seed the random seed for the fork order.
 * @param isSliced whether the compared forks are interleaved in time slices where possible.
 * @param link the name of the network emulator; empty to select one automatically.
 * @param isRemote whether the experiment will run on other hosts. If so, the planner ignores the capabilities of this
 *     host.
 */
public record Experiment(
        Profile profile,
        List<String> suites,
        List<String> transports,
        List<PlannedVariant> variants,
        String baseline,
        List<Integer> sizesBytes,
        PlannedWorkload workload,
        List<String> rates,
        List<String> impairments,
        int rounds,
        long seed,
        ServerLocation server,
        boolean isSliced,
        String link,
        boolean isRemote,
        JmhArguments jmh) {
    private static final int MAX_ROUNDS = 1_000;

    /** Throws an {@link ExperimentException} if a value is out of range, or if two values conflict. */
    public Experiment {
        suites = List.copyOf(suites);
        transports = List.copyOf(transports);
        variants = List.copyOf(variants);
        sizesBytes = List.copyOf(sizesBytes);
        rates = List.copyOf(rates);
        impairments = impairments.stream()
                .map(text -> ExperimentException.attributeTo(
                        "impair", () -> Impairment.parse(text).text()))
                .toList();
        if (rounds < 0 || rounds > MAX_ROUNDS) {
            throw new ExperimentException("rounds", "--rounds " + rounds + " must be from 1 to " + MAX_ROUNDS);
        }
        rates.forEach(rate -> ExperimentException.attributeTo(
                "rates", () -> Arrivals.parse("constant", Arrivals.parseRate(rate), 0)));
        checkVariants(variants, transports);
    }

    private static void checkVariants(final List<PlannedVariant> variants, final List<String> transports) {
        if (variants.stream().allMatch(variant -> variant.transport().isEmpty())) {
            return;
        }
        for (final PlannedVariant variant : variants) {
            if (variant.transport().isEmpty()) {
                throw new ExperimentException(
                        variant.key("transport"),
                        "variant " + variant.name() + " has no transport: set it in all variants or in none");
            }
        }
        if (!transports.isEmpty()) {
            throw new ExperimentException(
                    "transports", "--transports cannot be combined with variants that set the transport");
        }
    }

    /** Returns whether the run compares variants, and not the values of a suite's parameter. */
    public boolean hasVariants() {
        return variants.get(0).isNamed();
    }

    /** Returns whether client and server run on the hosts of {@code --hosts} or {@code --slurm}. */
    public boolean usesHosts() {
        return isRemote || !server.hosts().isEmpty();
    }

    /** Returns the transport specs that the user selected for a variant, or an empty list if the defaults apply. */
    List<String> transports(final PlannedVariant variant) {
        return variant.transport().isEmpty() ? transports : List.of(variant.transport());
    }
}
