package io.fizeau.bench.coordinator.runfolder;

import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.HEADER;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.HOSTS;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.PAYLOAD;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.REDACT;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.REPLAY;

import io.fizeau.bench.common.host.HostManifest;
import io.fizeau.bench.common.settings.SecretOptions;
import io.fizeau.bench.common.settings.UserIdentity;
import io.fizeau.bench.coordinator.experiment.Experiment;
import io.fizeau.bench.coordinator.experiment.ExperimentKeys;
import io.fizeau.bench.coordinator.experiment.ServerLocation;
import io.fizeau.bench.coordinator.plan.Plan;
import io.fizeau.core.host.HostFiles;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.SpecPart;
import io.fizeau.core.registry.TransportSpec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** What a run folder omits, by default and with {@code --redact}. Stateless. */
public final class RunRedaction {
    private static final String REDACTED = "<file>";

    private RunRedaction() {}

    /** Returns the redaction that a plan selects. */
    public static Redaction of(final Plan plan) {
        final List<String> jvmOptions = plan.experiment().variants().stream()
                .flatMap(variant -> variant.jvmArgs().stream())
                .toList();
        final List<TransportSpec> specs =
                plan.rows().transports().stream().map(ConfiguredTransport::spec).toList();
        if (!plan.experiment().get(REDACT)) {
            return Redaction.ofSecrets(serverPhrases(specs, false), jvmOptions);
        }
        final List<String> names = new ArrayList<>(List.of(
                HostManifest.read().getOrDefault("hostName", ""),
                HostFiles.ofThisHost().readText("/proc/sys/kernel/hostname")));
        plan.experiment().get(HOSTS).forEach(host -> names.addAll(List.of(host.split("[=@]", -1))));
        plan.servers().forEach(server -> names.addAll(server.hostNames()));
        return of(names, plan.server(), plan.host().serverManifest(), UserIdentity.read())
                .withPhrases(serverPhrases(specs, true), jvmOptions);
    }

    /**
     * Returns a substitute for each command and each query, as plain text and as a spec encodes it. They are numbered, because
     * specs identify rows.
     *
     * @param isRedacted false to replace only the secrets in them.
     */
    static Map<String, String> serverPhrases(final List<TransportSpec> specs, final boolean isRedacted) {
        final Map<String, String> phrases = new LinkedHashMap<>();
        for (final TransportSpec spec : specs) {
            final Map<String, String> options = spec.transport().options();
            final String number = Integer.toString(specs.indexOf(spec) + 1);
            final String command = options.getOrDefault(ExperimentKeys.COMMAND.name(), "");
            final String query =
                    options.getOrDefault(ExperimentKeys.URL.name(), "").replaceFirst("[^?]*", "");
            final String placeholder = "<value" + number + '>';
            if (isRedacted) {
                phrases.putIfAbsent(command, "<command" + number + '>');
                // An error message quotes only the first line.
                phrases.putIfAbsent(command.lines().findFirst().orElse(""), "<command" + number + '>');
                final String redacted = query.replaceAll("([?&](?:[^=&]*=)?+)[^&]+", "$1" + placeholder);
                phrases.putIfAbsent(query, redacted);
                // The label of a row never has the secrets.
                phrases.putIfAbsent(SecretOptions.maskQuery(query, SecretOptions.PLACEHOLDER), redacted);
            } else {
                phrases.putIfAbsent(query, SecretOptions.maskQuery(query, placeholder));
                SecretOptions.commandSubstitutes(command, placeholder).forEach(phrases::putIfAbsent);
            }
        }
        phrases.remove("");
        phrases.entrySet().removeIf(phrase -> phrase.getKey().equals(phrase.getValue()));
        Map.copyOf(phrases)
                .forEach((text, substitute) -> phrases.put(SpecPart.encode(text), SpecPart.encode(substitute)));
        return phrases;
    }

    /**
     * Returns the redaction of all hosts and accounts of a run.
     *
     * @param serverManifest the manifest of a server that the user started; empty if there is none.
     */
    static Redaction of(
            final List<String> hostNames,
            final ServerLocation server,
            final String serverManifest,
            final UserIdentity user) {
        final List<String> names = new ArrayList<>(hostNames);
        names.addAll(server.hostNames());
        final List<UserIdentity> users = new ArrayList<>(List.of(user));
        Stream.concat(server.hosts().stream(), Stream.of(serverManifest))
                .filter(manifest -> !manifest.isEmpty())
                .forEach(manifest -> {
                    names.addAll(RemoteManifest.namesAndAddresses(manifest));
                    users.add(RemoteManifest.user(manifest));
                });
        // Each name also occurs without its domain; an IP address has none.
        names.addAll(names.stream()
                .filter(name -> !name.matches("[0-9.]*") && name.indexOf(':') < 0)
                .map(name -> name.split("\\.", 2)[0])
                .toList());
        return Redaction.of(names.stream().filter(HostFiles::isAvailable).toList(), users.toArray(UserIdentity[]::new));
    }

    /** Returns an experiment without the names of the trace and the samples. */
    public static Experiment withoutFileNames(final Experiment experiment) {
        final Experiment redacted = experiment.isDefault(REPLAY) ? experiment : experiment.with(REPLAY, REDACTED);
        return experiment.isDefault(PAYLOAD)
                ? redacted
                : redacted.with(
                        PAYLOAD, Collections.nCopies(experiment.get(PAYLOAD).size(), REDACTED));
    }

    /** Returns a command line without the names of the trace and the samples. */
    public static List<String> withoutFileNames(final List<String> commandLine) {
        final List<String> arguments = new ArrayList<>(commandLine);
        for (int i = 0; i < arguments.size(); i++) {
            final boolean isValue = i > 0 && commandLine.get(i - 1).matches("--(replay|payload)");
            arguments.set(
                    i, isValue ? REDACTED : arguments.get(i).replaceFirst("^(--(replay|payload)=).*", "$1" + REDACTED));
        }
        return arguments;
    }

    /** Returns a command line without the values of headers and the credentials of URLs. Every run stores it like this. */
    public static List<String> withoutSecrets(final List<String> commandLine) {
        final List<String> arguments = new ArrayList<>();
        String previous = "";
        for (final String argument : commandLine) {
            final boolean isHeader = List.of(HEADER.option(), "-H").contains(previous)
                    || argument.startsWith(HEADER.option() + '=')
                    || argument.startsWith("-H");
            arguments.add(
                    isHeader
                            ? argument.replaceFirst(":.*", ": <value>")
                            : argument.replaceAll("://[^/?#]*@", "://<credentials>@"));
            previous = argument;
        }
        return arguments;
    }
}
