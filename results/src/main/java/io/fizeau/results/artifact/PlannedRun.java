package io.fizeau.results.artifact;

import com.fasterxml.jackson.databind.JsonNode;
import io.fizeau.results.artifact.Artifact.ArtifactProfile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A run that belongs to the reference.
 *
 * @param name the value for {@code --only}, and the name of its archive.
 * @param what one line on what it is for.
 * @param minutes how long it is expected to take.
 * @param command the arguments of {@code ./fizeau}.
 */
record PlannedRun(String name, String what, double minutes, List<String> command) {
    static final String SCHEMA = "fizeau.artifact-plan/1";

    /** What {@code plan.json} says, in its order. */
    static List<PlannedRun> read(final Path plan, final ArtifactProfile profile) {
        final ArtifactFile file = ArtifactFile.read(plan, SCHEMA);
        final List<PlannedRun> runs = new ArrayList<>();
        for (final JsonNode node : file.list("runs")) {
            final String name = file.text(node, "a run", "name");
            final String of = "run " + name;
            if (runs.stream().anyMatch(run -> run.name().equals(name))) {
                throw file.wrong("names the run " + name + " twice");
            }
            final JsonNode how = node.path(profile.label());
            final List<String> command =
                    how.path("command").valueStream().map(JsonNode::asText).toList();
            if (command.isEmpty()) {
                throw file.wrong(of + " has no command for the profile " + profile.label());
            }
            runs.add(new PlannedRun(name, file.text(node, of, "what"), file.number(how, of, "minutes"), command));
        }
        return List.copyOf(runs);
    }

    /** The whole arguments: redacted, and to a folder of its own, before the options for JMH. */
    List<String> arguments(final String out) {
        final int options = command.contains("--") ? command.indexOf("--") : command.size();
        final List<String> whole = new ArrayList<>(command.subList(0, options));
        whole.addAll(List.of("--redact", "--label", name, "--out", out));
        whole.addAll(command.subList(options, command.size()));
        return whole;
    }
}
