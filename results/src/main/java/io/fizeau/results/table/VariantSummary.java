package io.fizeau.results.table;

import io.fizeau.results.document.LabeledText;
import io.fizeau.results.document.Phrases;
import io.fizeau.results.run.DeclaredServerOptions;
import io.fizeau.results.run.JvmDescription;
import io.fizeau.results.run.Manifest;
import io.fizeau.results.run.Notes;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.SpecLabels;
import io.fizeau.results.run.Variant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes what differs between the variants of a run, and between the JVMs of client and server. Stateless. */
final class VariantSummary {
    private static final String JAVA_VERSION = "javaVersion";
    private static final String COLLECTOR = "collector";
    private static final int HASH_LENGTH = 10;

    /** A variant whose forks all failed has not described its JVM. */
    private static final String UNREPORTED = "?";

    private static final List<Function<Variant, String>> PROPERTIES = List.of(
            VariantSummary::build,
            variant -> variant.plugins().isEmpty() ? "no plug-in" : "plug-in " + String.join(" ", variant.plugins()),
            variant -> describeReported(variant, "JDK", JAVA_VERSION),
            variant -> describeReported(variant, "VM", "vmName"),
            variant -> describeReported(
                    "",
                    JvmDescription.of(variant.jvm()).collector(),
                    JvmDescription.of(variant.server()).collector()),
            variant -> variant.java().isEmpty() ? "default JDK" : "java " + variant.java(),
            variant -> variant.jvmArgs().isEmpty() ? "default JVM options" : String.join(" ", variant.jvmArgs()));

    private VariantSummary() {}

    /** Returns one line per variant with the properties that differ between the variants, or one line for an A/A run. */
    static List<String> differences(final Manifest manifest) {
        if (manifest.comparison().isAaRun()) {
            return List.of("identical code and settings: this is an A/A test, so every difference is a false positive");
        }
        final List<Variant> variants = manifest.comparison().variants();
        final DeclaredServerOptions serverOptions = manifest.serverOptions();
        final List<Function<Variant, String>> properties = new ArrayList<>();
        properties.add(variant -> Variant.readable(serverOptions.client(variant.transport())));
        properties.addAll(PROPERTIES);
        properties.add(variant -> ownServerOptions(variant, variants, serverOptions));
        final List<Function<Variant, String>> differingProperties = properties.stream()
                .filter(property -> variants.stream()
                                .map(property)
                                .filter(value -> !value.equals(UNREPORTED))
                                .distinct()
                                .count()
                        > 1)
                .toList();
        return differingProperties.isEmpty()
                ? List.of()
                : variants.stream()
                        .map(variant -> variant.name() + ": "
                                + Phrases.joinNonEmpty(
                                        ", ",
                                        differingProperties.stream()
                                                .map(property -> property.apply(variant))
                                                .filter(value -> !value.equals(UNREPORTED))
                                                .toArray(String[]::new))
                                + twin(variant, variants))
                        .toList();
    }

    /** Returns what the labels of the rows omit, unless variants name the rows. */
    static Stream<LabeledText> labels(final Manifest manifest) {
        if (manifest.comparison().variants().stream()
                .anyMatch(variant -> !variant.transport().isEmpty())) {
            return Stream.empty();
        }
        final SpecLabels labels = SpecLabels.of(manifest);
        return Stream.concat(LabeledText.of("server", labels.servers()), LabeledText.of("specs", labels.legend()));
    }

    private static String ownServerOptions(
            final Variant variant, final List<Variant> variants, final DeclaredServerOptions serverOptions) {
        final Map<String, String> options = serverOptions.of(variant.transport());
        options.entrySet()
                .removeIf(option -> variants.stream()
                        .allMatch(other ->
                                serverOptions.of(other.transport()).entrySet().contains(option)));
        return DeclaredServerOptions.describe(options);
    }

    /** Names an earlier variant that is identical, so that the comparison of the two is an A/A test. */
    private static String twin(final Variant variant, final List<Variant> variants) {
        return variants.subList(0, variants.indexOf(variant)).stream()
                .filter(variant::isIdenticalTo)
                .findFirst()
                .map(other -> "; identical to " + other.name())
                .orElse("");
    }

    /** Returns a warning for each variant, or for the run, whose client and server reported different JVMs. */
    static List<String> warnings(final Manifest manifest) {
        final List<String> warnings = new ArrayList<>();
        if (manifest.comparison().variants().isEmpty()) {
            addWarning(warnings, "", manifest.jvm(), manifest.server());
        }
        manifest.comparison()
                .variants()
                .forEach(variant -> addWarning(warnings, " in " + variant.name(), variant.jvm(), variant.server()));
        return warnings;
    }

    private static void addWarning(
            final List<String> warnings,
            final String variantSuffix,
            final Map<String, String> client,
            final Map<String, String> server) {
        final String differences = Stream.of(JAVA_VERSION, "vmName", COLLECTOR)
                .filter(name -> differ(RunHeader.valueOrEmpty(client, name), RunHeader.valueOrEmpty(server, name)))
                .map(name -> displayValue(client, name) + " and " + displayValue(server, name))
                .collect(Collectors.joining("; "));
        if (!differences.isEmpty()) {
            warnings.add("Client and server use different JVMs" + variantSuffix + ": " + differences + '.');
        }
    }

    private static String displayValue(final Map<String, String> jvm, final String name) {
        return name.equals(COLLECTOR) ? JvmDescription.of(jvm).collector() : RunHeader.valueOrEmpty(jvm, name);
    }

    private static boolean differ(final String client, final String server) {
        return !client.isEmpty() && !server.isEmpty() && !client.equals(server);
    }

    private static String describeReported(final Variant variant, final String label, final String name) {
        return describeReported(
                label + ' ',
                RunHeader.valueOrEmpty(variant.jvm(), name),
                RunHeader.valueOrEmpty(variant.server(), name));
    }

    private static String describeReported(final String prefix, final String client, final String server) {
        if (differ(client, server)) {
            return prefix + client + " (client) and " + server + " (server)";
        }
        return client.isEmpty() ? UNREPORTED : prefix + client;
    }

    private static String build(final Variant variant) {
        final String commit = RunHeader.valueOrEmpty(variant.build(), "gitCommit");
        return (variant.against().isEmpty() ? "this build" : "build " + variant.against())
                + (commit.isEmpty() ? "" : " (" + commit.substring(0, Math.min(HASH_LENGTH, commit.length())) + ')');
    }

    /** States, for each variant with replaced libraries, which of them ran. */
    static List<String> libraries(final Run run, final Function<RowKey, String> rowName) {
        final List<String> lines = new ArrayList<>();
        for (final Variant variant : run.manifest().comparison().variants()) {
            final Set<String> libraries = new TreeSet<>();
            final List<String> unaffected = new ArrayList<>();
            for (final Row row : run.rows()) {
                final List<String> notes = row.successfulForks().stream()
                        .filter(fork -> row.key().variant().equals(variant.name()))
                        .flatMap(fork -> Stream.ofNullable(fork.entry().notes().get(Notes.LIBRARIES)))
                        .toList();
                notes.stream()
                        .filter(note -> !note.isEmpty())
                        .forEach(note -> libraries.addAll(List.of(note.split(" ", -1))));
                if (!notes.isEmpty() && notes.stream().allMatch(String::isEmpty)) {
                    unaffected.add(rowName.apply(row.key()));
                }
            }
            if (!libraries.isEmpty()) {
                lines.add(variant.name() + " used " + String.join(", ", libraries) + '.');
            }
            if (!unaffected.isEmpty()) {
                lines.add(
                        variant.name() + " loaded no library that differs from the build's own, so this is an A/A test"
                                + (libraries.isEmpty() ? "." : " for " + String.join(", ", unaffected) + '.'));
            }
        }
        return lines;
    }
}
