package io.fizeau.results.run;

import io.fizeau.results.document.OutputFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.LocalDateTime;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * A run folder in one file, {@code NAME.zip}. Users may name it without {@code .zip}; if there is a folder of that name as well, the name
 * means the folder. Stateless.
 */
public final class PackedRun {
    private static final String SUFFIX = ".zip";
    /** Can be made again from the rest, or is for people who watch a run. */
    private static final Set<String> LEFT_OUT = Set.of("jmh.log", "report.html", "comparison.html");

    private static final String MERGED = "jmh.json";
    /** The smallest time that a ZIP file can hold: equal runs give equal files. */
    private static final LocalDateTime TIME = LocalDateTime.of(1980, 1, 1, 0, 0);

    private PackedRun() {}

    /**
     * {@return the file of a packed run; empty if the name means a folder, another file or nothing}
     *
     * @param location what a user named, with or without {@code .zip}.
     */
    public static Optional<Path> file(final Path location) {
        final Path name = location.getFileName();
        if (name == null || Files.isDirectory(location)) {
            return Optional.empty();
        }
        final Path file = Files.exists(location) ? location : location.resolveSibling(name + SUFFIX);
        return isPacked(file) ? Optional.of(file) : Optional.empty();
    }

    /**
     * {@return the path without {@code .zip} if it names a packed run that can be found so, else the path itself}
     *
     * @param location any path.
     */
    public static Path shortName(final Path location) {
        if (!isPacked(location) || !location.toString().endsWith(SUFFIX)) {
            return location;
        }
        final String name = String.valueOf(location.getFileName());
        final Path bare = location.resolveSibling(name.substring(0, name.length() - SUFFIX.length()));
        return name.equals(SUFFIX) || Files.exists(bare) ? location : bare;
    }

    /**
     * Packs a run. Left out are the console log, reports and the merged results, because they can be made again. Equal runs give equal
     * files.
     *
     * @param run the files to pack; ignored entries such as symlinks are not among them.
     * @param file gets the packed run, and replaces what is there; must end in {@code .zip}, and its folder must be there.
     *
     * @throws IOException if a file cannot be read or written; the file is then as it was before.
     */
    public static void write(final RunFiles run, final Path file) throws IOException {
        final String name = String.valueOf(file.getFileName());
        if (!name.endsWith(SUFFIX)) {
            throw new ResultsException(file, "the name of a packed run must end in " + SUFFIX);
        }
        final Path aside =
                file.resolveSibling(name + "." + ProcessHandle.current().pid() + ".part");
        try {
            try (OutputStream out = Files.newOutputStream(aside, StandardOpenOption.CREATE_NEW);
                    ZipOutputStream zip = new ZipOutputStream(out)) {
                zip.setLevel(Deflater.BEST_COMPRESSION);
                pack(run, name.substring(0, name.length() - SUFFIX.length()), zip);
            }
            OutputFile.publish(aside, file);
        } finally {
            Files.deleteIfExists(aside);
        }
    }

    private static void pack(final RunFiles run, final String top, final ZipOutputStream zip) throws IOException {
        for (final RunFile file : run.list("")) {
            if (!isExcluded(run, file.name())) {
                final ZipEntry entry = new ZipEntry(top + '/' + file.name());
                entry.setTimeLocal(TIME);
                zip.putNextEntry(entry);
                try (InputStream in = file.open()) {
                    in.transferTo(zip);
                }
                zip.closeEntry();
            }
        }
    }

    private static boolean isExcluded(final RunFiles run, final String name) {
        return LEFT_OUT.contains(name)
                || (name.equals(MERGED) && !run.list("jmh/").isEmpty());
    }

    private static boolean isPacked(final Path file) {
        return String.valueOf(file.getFileName()).toLowerCase(Locale.ROOT).endsWith(SUFFIX)
                && Files.isRegularFile(file);
    }
}
