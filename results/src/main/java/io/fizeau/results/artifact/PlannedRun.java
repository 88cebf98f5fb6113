package io.fizeau.results.artifact;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The specification of a reference run.
 *
 * @param name the value for {@code --only}, and the name of the archive.
 * @param description a one-line description.
 * @param minutes the expected duration.
 * @param command the arguments of {@code ./fizeau}.
 */
record PlannedRun(String name, String description, double minutes, List<String> command) {
    static final String SCHEMA = "fizeau.artifact-plan/1";

    /** Reads the runs of {@code plan.json} in file order. */
    static List<PlannedRun> read(final Path planFile, final ArtifactProfile profile) {
        final ArtifactJsonFile file = ArtifactJsonFile.read(planFile, SCHEMA);
        final List<PlannedRun> runs = new ArrayList<>();
        for (final JsonNode node : file.requireArray("runs")) {
            final String name = file.requireText(node, "a run", "name");
            final String context = "run " + name;
            if (runs.stream().anyMatch(run -> run.name().equals(name))) {
                throw file.invalid("names the run " + name + " twice");
            }
            final JsonNode profileNode = node.path(profile.label());
            final List<String> command = profileNode
                    .path("command")
                    .valueStream()
                    .map(JsonNode::asText)
                    .toList();
            if (command.isEmpty()) {
                throw file.invalid(context + " has no command for the profile " + profile.label());
            }
            runs.add(new PlannedRun(
                    name,
                    file.requireText(node, context, "description"),
                    file.requireNumber(profileNode, context, "minutes"),
                    command));
        }
        return List.copyOf(runs);
    }

    /** Returns the arguments with the redaction, label and output options inserted before any JMH options. */
    List<String> arguments(final String outputDirectory) {
        final int separatorIndex = command.contains("--") ? command.indexOf("--") : command.size();
        final List<String> arguments = new ArrayList<>(command.subList(0, separatorIndex));
        arguments.addAll(List.of("--redact", "--label", name, "--out", outputDirectory));
        arguments.addAll(command.subList(separatorIndex, command.size()));
        return arguments;
    }
}
