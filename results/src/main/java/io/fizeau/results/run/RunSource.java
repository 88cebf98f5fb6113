package io.fizeau.results.run;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;

/** The storage behind {@link RunFiles}. Names are relative to the run and separated by slashes. Thread-safe. */
interface RunSource {
    /** Returns the names of the regular files in the run, and reports all other entries. */
    List<String> scan(IgnoredEntries ignored, RunMemoryBudget budget) throws IOException;

    /** Opens a file; throws {@link java.nio.file.NoSuchFileException} unless it is a regular file inside the run. */
    InputStream open(String name) throws IOException;

    /** Returns the uncompressed size of a file; fails like {@link #open}. */
    long sizeBytes(String name) throws IOException;

    /** Returns the estimated heap size of the index entry for a file name. */
    static long indexBytes(final String name) {
        return 256 + 4L * name.length();
    }
}
