package io.fizeau.bench.coordinator.plain;

import io.fizeau.bench.coordinator.runfolder.Redaction;
import io.fizeau.results.document.Json;
import io.fizeau.results.run.ReportedFork;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.results.format.ResultFormatFactory;
import org.openjdk.jmh.results.format.ResultFormatType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** JMH's result of a row, and what each of its forks reported. */
record JmhRowResult(RunResult result, List<ReportedFork> reports) {

    /** Replaces a result file. In JSON, each entry also gets its reports, on which the row's validity depends. */
    static void write(
            final List<JmhRowResult> rows, final ResultFormatType format, final Path file, final Redaction redaction)
            throws IOException {
        final ByteArrayOutputStream text = new ByteArrayOutputStream();
        ResultFormatFactory.getInstance(format, new PrintStream(text, true, StandardCharsets.UTF_8))
                .writeOut(rows.stream().map(JmhRowResult::result).toList());
        final byte[] content;
        if (format == ResultFormatType.JSON) {
            final JsonNode entries = Json.MAPPER.readTree(text.toByteArray());
            for (int i = 0; i < rows.size(); i++) {
                ((ObjectNode) entries.get(i))
                        .set(
                                ReportedFork.FIELD,
                                Json.MAPPER.valueToTree(rows.get(i).reports()));
            }
            content = redaction
                    .redactJson(Json.MAPPER.writerWithDefaultPrettyPrinter().writeValueAsString(entries))
                    .getBytes(StandardCharsets.UTF_8);
        } else {
            content =
                    redaction.redactText(text.toString(StandardCharsets.UTF_8)).getBytes(StandardCharsets.UTF_8);
        }
        Files.write(file, content);
    }
}
