package io.fizeau.results.run;

import io.fizeau.results.document.OutputFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * A run folder packed into {@code NAME.zip}. Users may omit {@code .zip}; a directory of the same name then takes
 * precedence. Stateless.
 */
public final class PackedRun {
    private static final String SUFFIX = ".zip";
    /** Files that can be regenerated or serve only for monitoring. */
    private static final Set<String> EXCLUDED_FILES = Set.of("jmh.log", "report.html", "comparison.html");

    private static final String MERGED_RESULTS = "jmh.json";
    /** The earliest ZIP timestamp, which makes archives reproducible. */
    private static final LocalDateTime ENTRY_TIME = LocalDateTime.of(1980, 1, 1, 0, 0);

    private PackedRun() {}

    /**
     * Resolves a location, with or without {@code .zip}, to a packed run. Returns empty if it is a directory, another
     * file, or does not exist.
     */
    public static Optional<Path> resolveArchive(final Path location) {
        final Path name = location.getFileName();
        if (name == null || Files.isDirectory(location)) {
            return Optional.empty();
        }
        final Path file = Files.exists(location) ? location : location.resolveSibling(name + SUFFIX);
        return isPacked(file) ? Optional.of(file) : Optional.empty();
    }

    /**
     * Strips {@code .zip} from the path of a packed run if the shorter path still resolves to that run; otherwise
     * returns the path unchanged.
     */
    public static Path stripExtension(final Path location) {
        if (!isPacked(location) || !location.toString().endsWith(SUFFIX)) {
            return location;
        }
        final String name = String.valueOf(location.getFileName());
        final Path withoutSuffix = location.resolveSibling(name.substring(0, name.length() - SUFFIX.length()));
        return name.equals(SUFFIX) || Files.exists(withoutSuffix) ? location : withoutSuffix;
    }

    /** Packs all files of a run into an archive, except those that can be regenerated. */
    static void write(final List<RunFile> files, final Path file) throws IOException {
        final String name = String.valueOf(file.getFileName());
        if (!name.endsWith(SUFFIX)) {
            throw new ResultsException(file, "the name of a packed run must end in " + SUFFIX);
        }
        final Path tempFile =
                file.resolveSibling(name + "." + ProcessHandle.current().pid() + ".part");
        try {
            try (OutputStream out = Files.newOutputStream(tempFile, StandardOpenOption.CREATE_NEW);
                    ZipOutputStream zip = new ZipOutputStream(out)) {
                zip.setLevel(Deflater.BEST_COMPRESSION);
                pack(files, name.substring(0, name.length() - SUFFIX.length()), zip);
            }
            OutputFile.publish(tempFile, file);
        } finally {
            Files.deleteIfExists(tempFile);
        }
    }

    private static void pack(final List<RunFile> files, final String rootName, final ZipOutputStream zip)
            throws IOException {
        for (final RunFile file : files) {
            if (!isExcluded(files, file.name())) {
                final ZipEntry entry = new ZipEntry(rootName + '/' + file.name());
                entry.setTimeLocal(ENTRY_TIME);
                zip.putNextEntry(entry);
                try (InputStream in = file.open()) {
                    in.transferTo(zip);
                }
                zip.closeEntry();
            }
        }
    }

    private static boolean isExcluded(final List<RunFile> files, final String name) {
        final String folder = name.substring(0, name.lastIndexOf('/') + 1); // an intervention is a run inside the run
        final String fileName = name.substring(folder.length());
        return EXCLUDED_FILES.contains(fileName)
                || (fileName.equals(MERGED_RESULTS)
                        && files.stream().anyMatch(file -> file.name().startsWith(folder + "jmh/")));
    }

    private static boolean isPacked(final Path file) {
        return String.valueOf(file.getFileName()).toLowerCase(Locale.ROOT).endsWith(SUFFIX)
                && Files.isRegularFile(file);
    }
}
