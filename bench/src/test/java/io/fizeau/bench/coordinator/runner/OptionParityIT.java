package io.fizeau.bench.coordinator.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.bench.common.settings.LaunchSettings;
import io.fizeau.bench.common.settings.Terminal;
import io.fizeau.bench.coordinator.cli.DryRun;
import io.fizeau.bench.coordinator.cli.OptionEffectIT;
import io.fizeau.bench.coordinator.cli.PluginJar;
import io.fizeau.bench.coordinator.experiment.Experiment;
import io.fizeau.bench.coordinator.experiment.ExperimentException;
import io.fizeau.bench.coordinator.experiment.ExperimentKey;
import io.fizeau.bench.coordinator.experiment.ExperimentKeys;
import io.fizeau.bench.coordinator.experiment.ExperimentKind;
import io.fizeau.bench.coordinator.experiment.ExperimentValidation;
import io.fizeau.bench.coordinator.experiment.ExperimentYaml;
import io.fizeau.bench.coordinator.experiment.JmhArguments;
import io.fizeau.bench.coordinator.experiment.YamlFile;
import io.fizeau.bench.coordinator.hosts.ClientFiles;
import io.fizeau.bench.coordinator.plan.HostCapabilities;
import io.fizeau.bench.coordinator.plan.Plan;
import io.fizeau.bench.coordinator.plan.Planner;
import io.fizeau.bench.coordinator.plan.SuitePlan;
import io.fizeau.bench.coordinator.source.DispatchSettings;
import io.fizeau.bench.coordinator.source.RunContext;
import io.fizeau.core.registry.PluginLoader;
import io.fizeau.core.transport.Availability;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.openjdk.jmh.util.Utils;

/**
 * Each option of {@code run} and {@code sweep} is rejected with {@code --hosts}, or the client's host plans what a single host
 * would. That plan comes from the file that the coordinator writes there. No fork starts.
 */
class OptionParityIT {
    private static final Map<String, String> HOSTS = Map.of("hosts", "box1,box2");

    /** The keys that need one host. All others must be accepted, so that none that works becomes rejected. */
    private static final Set<String> REJECTED = Set.of("impair", "link", "pcap", "server", "serverManifest", "why");

    /** The keys that select the hosts, and that the client must not get. */
    private static final Set<String> DISPATCHING = Set.of("hosts", "via", "slurm", "nodes", "sbatch");

    private static final Map<String, String> JMH_VALUES = Map.ofEntries(
            Map.entry("-p", "connections=7"),
            Map.entry("-i", "7"),
            Map.entry("-r", "7s"),
            Map.entry("-wi", "7"),
            Map.entry("-w", "7s"),
            Map.entry("-to", "777s"),
            Map.entry("-prof", "stack:lines=7"),
            Map.entry("-gc", "true"),
            Map.entry("-jvm", Utils.getCurrentJvm()),
            Map.entry("-jvmArgs", "-Dseven='7 7'"),
            Map.entry("-jvmArgsAppend", "-Dseven=7"),
            Map.entry("-jvmArgsPrepend", "-Xmx777m"));

    @TempDir
    Path home;

    @TempDir
    Path clientDirectory;

    @AfterEach
    void uninstallPlugins() {
        System.clearProperty(PluginLoader.PROPERTY);
    }

    static Stream<Arguments> keys() {
        return Stream.of(ExperimentKind.SUITES, ExperimentKind.SWEEP)
                .flatMap(kind -> ExperimentKeys.ofCommand(kind).stream()
                        .filter(key -> key.appliesTo(kind) && !DISPATCHING.contains(key.name()))
                        // A sweep scales a trace to its own rates.
                        .filter(key -> kind != ExperimentKind.SWEEP || !key.equals(ExperimentKeys.SPEED))
                        .map(key -> Arguments.of(kind, key.name())));
    }

    @ParameterizedTest
    @MethodSource("keys")
    void shouldPlanTheSameOnTheClientOrRejectTheKey(ExperimentKind kind, String key) throws IOException {
        Map<String, String> without = prerequisites(kind, key);
        Map<String, String> with = new HashMap<>(without);
        with.put(key, sample(kind, key));
        Experiment experiment = experiment(kind, with);

        if (REJECTED.contains(key) || OptionEffectIT.SERVER_KEYS.contains(key)) {
            plan(experiment, List.of()); // a single host accepts it
            assertThatThrownBy(() -> planOnClient(experiment))
                    .isInstanceOf(ExperimentException.class)
                    .hasMessageFindingMatch("--hosts|on this host");
        } else {
            assertParity(experiment, experiment(kind, without));
        }
    }

    static List<String> jmhOptions() {
        return JmhArguments.SUPPORTED_OPTIONS;
    }

    @ParameterizedTest
    @MethodSource("jmhOptions")
    void shouldPlanTheSameOnTheClientWithAnOptionOfJmh(String option) throws IOException {
        assertThat(JMH_VALUES).as("add a sample value for the new option").containsKey(option);
        Experiment without = experiment(ExperimentKind.SUITES, prerequisites(ExperimentKind.SUITES, option));

        assertParity(without.withJmh(List.of(option, JMH_VALUES.get(option))), without);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "variants: {a: {transport: tcp-nio, jvmArgs: -XX:+UseG1GC}, b: {transport: udp, java: JDK}}",
                "variants: {a: {transport: plugged, plugin: PLUGIN}, b: {transport: tcp-nio, plugin: PLUGIN}}",
                "perSuite: {openloop: {transports: udp, sizes: 77, rates: 333, rounds: 7, warmup: 7s, jmh: -i 7}}"
            })
    void shouldPlanTheSameOnTheClientWithASectionOfAFile(String section) throws IOException {
        Experiment without = experiment(ExperimentKind.SUITES, Map.of("seed", "1", "suites", "openloop"));
        String yaml = ExperimentYaml.write(without)
                + section.replace("JDK", withFile("JDK")).replace("PLUGIN", withFile("PLUGIN"));

        assertParity(read(Files.writeString(home.resolve("file.yaml"), yaml), ExperimentKind.SUITES), without);
    }

    /** The options that are no keys act on the coordinator's host, or the client's command line repeats them. */
    @Test
    void shouldPassTheOptionsOfTheInvocationToTheClient() throws IOException {
        List<String> forwarded = List.of("--wait", "--debug");
        for (ExperimentKind kind : List.of(ExperimentKind.SUITES, ExperimentKind.SWEEP)) {
            List<String> options = new ArrayList<>(DryRun.options(home, kind.command()));
            ExperimentKeys.ofCommand(kind).forEach(key -> options.remove(key.option()));
            // A jar, which --part needs, has no client.
            options.removeAll(List.of("--out", "--dry-run", "--help", "--version", "--part"));
            assertThat(options).containsExactlyInAnyOrderElementsOf(forwarded);

            SuiteSource source = new SuiteSource(experiment(kind, HOSTS), host(List.of()), context(forwarded));
            Plan plan = Planner.plan(source.experiment(), source.catalog(), host(List.of()));
            assertThat(source.clientArguments(plan, Optional.empty(), new CopiedFiles(), Optional.empty()))
                    .containsAll(forwarded);
        }
    }

    private void assertParity(Experiment experiment, Experiment without) throws IOException {
        Plan client = planOnClient(experiment);

        assertThat(describe(client)).as("the sample value has an effect").isNotEqualTo(describe(planOnClient(without)));
        assertThat(describe(client)).isEqualTo(describe(plan(experiment, List.of())));
    }

    /** Returns all that the forks and the report depend on, with the files by their names. */
    private String describe(Plan plan) {
        SuitePlan rows = (SuitePlan) plan.rows();
        // The rows identify the samples by their content.
        Experiment experiment = plan.experiment().dispatched().without(ExperimentKeys.PAYLOAD);
        List<Object> parts = new ArrayList<>(List.of(ExperimentYaml.write(experiment), plan.checks(), rows.baseline()));
        rows.rows()
                .forEach(row -> parts.add(row.benchmark()
                        + row.params()
                        + row.rounds()
                        + rows.timing(row).describe()
                        + rows.fork(row).options().getProfilers()));
        return parts.toString().replace(home.toString(), "").replace(clientDirectory.toString(), "");
    }

    /** Plans as the coordinator does, and then as the client's host does with the files that it receives. */
    private Plan planOnClient(Experiment experiment) throws IOException {
        Experiment remote = experiment.withText(ExperimentKeys.HOSTS, List.of("box1", "box2"));
        ExperimentValidation.check(remote);
        SuiteSource source = new SuiteSource(remote, host(List.of()), context(List.of()));
        Plan plan = Planner.plan(source.experiment(), source.catalog(), host(List.of()));
        List<String> arguments;
        try (WorkloadFiles copies = new WorkloadFiles()) {
            ((SuitePlan) plan.rows()).workload().samples().ifPresent(copies::add);
            arguments = source.clientArguments(plan, copies.payloadFile(), new CopiedFiles(), Optional.empty());
        }
        Path file = Path.of(arguments.get(arguments.size() - 1));
        assertThat(file)
                .content()
                .as("the client's host has no file of this one")
                .doesNotContain(home.toString());
        Experiment received = read(file, experiment.kind());
        assertThat(received.isRemote()).isFalse();
        uninstallPlugins();
        return plan(received, List.of("{}", "{}"));
    }

    private Plan plan(Experiment experiment, List<String> hostManifests) {
        ExperimentValidation.check(experiment);
        SuiteSource source = new SuiteSource(experiment, host(hostManifests), context(List.of()));
        return Planner.plan(source.experiment(), source.catalog(), host(hostManifests));
    }

    private static Experiment read(Path file, ExperimentKind kind) {
        return ExperimentYaml.read(YamlFile.of(file), blank(kind), Set.of());
    }

    private static Experiment blank(ExperimentKind kind) {
        return kind == ExperimentKind.SWEEP ? Experiment.ofSweep() : Experiment.ofSuites();
    }

    private static HostCapabilities host(List<String> manifests) {
        return new HostCapabilities(
                link -> Availability.available(), Availability::available, () -> true, manifests, "");
    }

    private RunContext context(List<String> commandLine) {
        // The bundled plug-ins are in the sources.
        LaunchSettings settings =
                new LaunchSettings(Path.of("..").toAbsolutePath(), new Terminal(System.out, false, 120), commandLine);
        return new RunContext(settings, home, false, commandLine.contains("--wait"), DispatchSettings.NONE);
    }

    private static Map<String, String> prerequisites(ExperimentKind kind, String key) {
        Map<String, String> options = new HashMap<>(Map.of("seed", "1", "suites", "openloop"));
        if (OptionEffectIT.SERVER_KEYS.contains(key) && !key.equals("url")) {
            options.putAll(Map.of("url", "https://{host}:{port}/", "command", "server {config}", "config", "TRACE"));
            options.put("http2", Boolean.toString(key.equals("streams")));
        } else if (!List.of("url", "plugin").contains(key)) {
            options.put("transports", "aeron-udp,tcp-nio");
        }
        if (kind == ExperimentKind.SWEEP && key.equals("duration")) {
            options.put("slo", OptionEffectIT.VALUES.get("slo"));
        }
        options.putAll(OptionEffectIT.PREREQUISITES.getOrDefault(key, Map.of()));
        return options;
    }

    private static String sample(ExperimentKind kind, String key) {
        Map<String, String> values = new HashMap<>(OptionEffectIT.VALUES);
        values.put("warmup", "7s");
        if (kind == ExperimentKind.SWEEP) {
            values.put("suites", "fanout");
        }
        assertThat(values).as("add a sample value for the new option").containsKey(key);
        return values.get(key);
    }

    private Experiment experiment(ExperimentKind kind, Map<String, String> options) throws IOException {
        Experiment experiment = blank(kind);
        for (ExperimentKey<?> key : ExperimentKeys.ofCommand(kind)) {
            if (options.containsKey(key.name())) {
                String value = withFile(options.get(key.name()));
                experiment = experiment.withText(key, List.of(value.split(",", -1)));
            }
        }
        return experiment;
    }

    private String withFile(String value) throws IOException {
        return value.equals("PLUGIN")
                ? PluginJar.of(home, PluginJar.ReliableUdp.class).toString()
                : OptionEffectIT.withFile(home, value);
    }

    /** The client's host, as a directory. */
    private final class CopiedFiles implements ClientFiles {
        @Override
        public Path path(Path localFile) {
            try {
                Path copy = clientDirectory.resolve(localFile.getFileName());
                return Files.exists(copy) ? copy : Files.copy(localFile, copy);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public Path write(String name, String text) {
            try {
                return Files.writeString(clientDirectory.resolve(name), text);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
