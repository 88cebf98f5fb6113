package io.fizeau.bench.coordinator.experiment;

import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.AGAINST;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.FAIL_ON_REGRESSION;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.FLAMEGRAPH;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.HOSTS;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.JAVA;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.JVM_ARGS;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.LINK;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.METRIC;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.NODES;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.PCAP;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.PRECISION;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.REDACT;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.REPLAY;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SBATCH;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SERVER;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SERVER_MANIFEST;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SKIP_TCK;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SLO;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SLURM;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SPEED;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SPREAD;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.STRICT;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SWEEP_DURATION;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.THRESHOLD;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.TRANSPORTS;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.VIA;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.WHY;

import io.fizeau.bench.common.settings.OptionMask;
import io.fizeau.bench.common.settings.SecretOptions;
import io.fizeau.core.registry.SpecPart;
import io.fizeau.results.slo.SloLimit;
import io.fizeau.transports.link.EnvironmentOptions;
import java.util.ArrayList;
import java.util.List;
import org.openjdk.jmh.runner.options.Options;

/** The dependencies and conflicts between keys that show without a plan. Stateless. */
public final class ExperimentValidation {
    private ExperimentValidation() {}

    /** Throws an {@link ExperimentException} if two keys conflict, or a key lacks the one on which it depends. */
    public static void check(final Experiment experiment) {
        checkHosts(experiment);
        checkVariants(experiment);
        checkSecrets(experiment);
        WHY.rejectIf(
                experiment.get(WHY)
                        && !(experiment.isDefault(AGAINST)
                                && experiment.declaredVariants().isEmpty()),
                "cannot be combined with --against or variants: run each variant separately");
        WHY.rejectIf(
                experiment.get(WHY) && experiment.get(SKIP_TCK),
                "cannot be combined with --skip-tck: an intervention needs valid rows");
        WHY.rejectIf(
                experiment.get(WHY)
                        && (experiment.isRemote() || new ServerLocation(experiment.get(SERVER)).isExternal()),
                "needs a server that it can restart on this host: 'fizeau show --full' has the diagnosis without interventions");
        SWEEP_DURATION.rejectIf(
                experiment.has(SWEEP_DURATION)
                        && experiment.isDefault(ExperimentKeys.RATES)
                        && experiment.get(SLO).stream().noneMatch(SloLimit::isTail),
                "has no effect without --rates, unless --slo limits p90 or beyond");
        final boolean hasTrace = !experiment.isDefault(REPLAY);
        SPREAD.rejectIf(experiment.get(SPREAD) && !hasTrace, "has no effect without --replay");
        SPEED.rejectIf(!experiment.isDefault(SPEED) && !hasTrace, "has no effect without --replay");
        PCAP.rejectIf(
                experiment.get(PCAP) && experiment.get(REDACT),
                "cannot be combined with --redact: packets cannot be redacted");
    }

    /** Throws an {@link ExperimentException} if the JMH options of a fork conflict with {@code --flamegraph}. */
    public static void checkFlameGraph(final Options jmh) {
        FLAMEGRAPH.rejectIf(
                !jmh.getProfilers().isEmpty(), "cannot be combined with JMH's -prof: use one profiler in each run");
    }

    /** Throws an {@link ExperimentException} if {@code --via} has no host to reach. */
    public static void checkVia(final Experiment experiment) {
        VIA.rejectIf(experiment.has(VIA) && experiment.isDefault(HOSTS), "has no effect without --hosts");
    }

    private static void checkHosts(final Experiment experiment) {
        final int hostCount = experiment.get(HOSTS).size();
        final boolean usesSlurm = experiment.has(SLURM);
        checkVia(experiment);
        HOSTS.rejectIf(hostCount == 1, "takes the client's and the server's host, such as --hosts localhost,box2");
        HOSTS.rejectIf(hostCount > 0 && usesSlurm, "cannot be combined with --slurm, which selects the hosts");
        NODES.rejectIf(
                experiment.has(NODES) && !usesSlurm,
                "has no effect without --slurm; for the size of a cluster, use -- -p nodes=N");
        SBATCH.rejectIf(!experiment.isDefault(SBATCH) && !usesSlurm, "has no effect without --slurm");
        LINK.rejectIf(
                !experiment.isDefault(LINK) && experiment.isRemote(),
                "cannot be combined with --hosts or --slurm: links are emulated on one host only");
        PCAP.rejectIf(
                experiment.get(PCAP) && experiment.isRemote(),
                "cannot be combined with --hosts or --slurm: it captures the emulated link");
        for (final ExperimentKey<Boolean> gate : List.of(FAIL_ON_REGRESSION, STRICT)) {
            gate.rejectIf(
                    experiment.get(gate) && usesSlurm,
                    "cannot be combined with --slurm: use 'fizeau show RUN " + gate.option() + "' after the job");
        }
        for (final ExperimentKey<?> key : List.of(METRIC, THRESHOLD)) {
            key.rejectIf(
                    !experiment.isDefault(key) && experiment.isReplicated(),
                    "cannot be combined with --slurm: pass it to 'fizeau show'");
        }
        PRECISION.rejectIf(
                experiment.has(PRECISION) && experiment.isReplicated(),
                "cannot be combined with --slurm, whose parts are independent: use --rounds");
        final ServerLocation server =
                ExperimentException.attributeTo(SERVER.name(), () -> new ServerLocation(experiment.get(SERVER)));
        SERVER_MANIFEST.rejectIf(
                !experiment.isDefault(SERVER_MANIFEST) && !server.isExternal(),
                "has no effect without --server HOST:PORT");
    }

    /** JVM options are also in the command of a managed process. */
    private static void checkSecrets(final Experiment experiment) {
        final List<String> texts = new ArrayList<>(experiment.get(TRANSPORTS));
        for (final PlannedVariant variant : experiment.variants()) {
            texts.addAll(variant.quotedJvmArgs());
            texts.add(variant.transport());
        }
        final OptionMask mask = new OptionMask(List.of(), new EnvironmentOptions(List.of()), false);
        for (final String text : texts) {
            SecretOptions.keyWithoutValue(SpecPart.decode(text)).ifPresent(key -> {
                throw new ExperimentException(
                        JVM_ARGS.name(),
                        "the run did not store the value of " + key
                                + ": replace its placeholder in the experiment file");
            });
            final String masked = mask.maskText(text);
            SLURM.rejectIf(
                    experiment.has(SLURM) && !masked.equals(text),
                    "would store the secret of " + masked + " in the run folder: set that option in JAVA_TOOL_OPTIONS");
        }
    }

    private static void checkVariants(final Experiment experiment) {
        final PlannedVariant shared = experiment.sharedVariant();
        final List<PlannedVariant> declared = experiment.declaredVariants();
        if (declared.isEmpty()) {
            return;
        }
        AGAINST.rejectIf(
                !experiment.isDefault(AGAINST),
                "cannot be combined with variants: set 'build' or 'plugin' in a variant");
        JAVA.rejectIf(
                !shared.java().isEmpty()
                        && declared.stream().noneMatch(variant -> variant.java().isEmpty()),
                "has no effect: every variant sets its own");
        for (final String option : shared.jvmArgs()) {
            if (experiment.variants().stream()
                    .noneMatch(variant -> variant.jvmArgs().contains(option))) {
                throw new ExperimentException(
                        JVM_ARGS.name(), SecretOptions.printable(option) + " has no effect: every variant replaces it");
            }
        }
    }
}
