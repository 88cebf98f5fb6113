package io.fizeau.bench.coordinator.runfolder;

import io.fizeau.bench.protocol.AtomicFile;
import io.fizeau.core.error.TransportException;
import io.fizeau.results.document.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import tools.jackson.core.JacksonException;

/**
 * The place of one part in a run whose benchmarks several jobs share. Copying the folders of all parts into one merges them. Immutable.
 *
 * @param run the folder of the whole run.
 * @param number the part, from 0.
 * @param count the number of parts.
 */
public record PartFolder(Path run, int number, int count) {
    private static final String PARTS = "parts";

    /** Returns the parent of this part's run folder. */
    public Path directory() {
        return run.resolve(PARTS).resolve(Integer.toString(number));
    }

    /** Throws a {@link TransportException} if this part would be merged with the results of an earlier run. */
    public void requireUnused() {
        int declaredCount;
        try {
            declaredCount = Json.MAPPER.readTree(job().toFile()).path(PARTS).asInt(count);
        } catch (final JacksonException e) {
            declaredCount = count; // no part has started, or one is starting
        }
        if (declaredCount != count || Files.exists(directory())) {
            throw TransportException.badRequest(run + " already has "
                    + (declaredCount == count ? "part " + number : "a run of " + declaredCount + " parts")
                    + ": choose another --out");
        }
    }

    /** Records the number of parts, unless another part or the submission has. */
    public void declare() {
        try {
            if (!Files.exists(job())) {
                AtomicFile.write(job(), Json.MAPPER.writeValueAsBytes(Map.of(PARTS, count)));
            }
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot write " + job() + ": " + e.getMessage(), e);
        }
    }

    private Path job() {
        return run.resolve("job.json");
    }
}
