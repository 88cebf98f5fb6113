package io.fizeau.bench.coordinator.runfolder;

import io.fizeau.bench.common.profile.ProfiledFork;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.results.document.Json;
import io.fizeau.results.run.StoredProfile;
import java.util.TreeMap;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes the profiles of a run. Each profiled fork has {@code profiles/NNN.json} with its row and its totals, and
 * {@code profiles/NNN-SIDE.collapsed} with the CPU time in nanoseconds by stack. The methods throw as those of
 * {@link RunFolder} do. Used by one thread.
 */
public final class ProfileFiles {

    private final RunFolder folder;
    private int forkCount;

    /** Creates a writer for a run that has no profiles yet. */
    public ProfileFiles(final RunFolder folder) {
        this.folder = folder;
    }

    /** Writes the profiles of the next fork. */
    public void write(final PlannedRow row, final ProfiledFork fork) {
        final ObjectNode json = describe(row).put("messages", fork.messages());
        final ObjectNode sides = json.putObject("sides");
        new TreeMap<>(fork.sides()).forEach((side, profile) -> {
            sides.set(side, Json.MAPPER.<ObjectNode>valueToTree(profile).without("stacks"));
            final StringBuilder lines = new StringBuilder();
            profile.stacks()
                    .forEach((stack, cpuNs) ->
                            lines.append(stack).append(' ').append(cpuNs).append('\n'));
            // Stacks name only code, so they need no redaction.
            folder.writeInDirectory(baseName() + '-' + side + ".collapsed", lines.toString());
        });
        finishFork(json);
    }

    /** Records that the next fork returned no profile. */
    public void writeFailure(final PlannedRow row, final String reason) {
        finishFork(describe(row).put("failure", reason));
    }

    private static ObjectNode describe(final PlannedRow row) {
        return Json.MAPPER
                .createObjectNode()
                .put("schema", StoredProfile.SCHEMA)
                .put("benchmark", row.benchmark())
                .set("params", Json.MAPPER.valueToTree(row.params()));
    }

    private void finishFork(final ObjectNode json) {
        folder.writeInDirectory(baseName() + ".json", folder.redaction().redactJson(json.toPrettyString() + '\n'));
        forkCount++;
    }

    private String baseName() {
        return "profiles/" + RunFolder.forkPrefix(forkCount);
    }
}
