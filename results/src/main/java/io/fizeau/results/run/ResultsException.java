package io.fizeau.results.run;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Thrown if an input is unusable. The message is a single line that names the file and the problem. A command prints it
 * and exits with status 2.
 */
public final class ResultsException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final boolean isEmptyRun;

    /** Creates an exception with a one-line message that names the input and the problem. */
    public ResultsException(final String message) {
        this(message, null, false);
    }

    ResultsException(final Path file, final String problem) {
        this(file + ": " + problem, null, false);
    }

    ResultsException(final Path file, final String problem, final Throwable cause) {
        this(file + ": " + problem, cause, false);
    }

    ResultsException(final String message, final Throwable cause) {
        this(message, cause, false);
    }

    private ResultsException(final String message, final @Nullable Throwable cause, final boolean isEmptyRun) {
        super(message, cause);
        this.isEmptyRun = isEmptyRun;
    }

    /** Returns the exception for an unreadable file or directory. */
    public static ResultsException unreadable(final Path file, final IOException e) {
        return new ResultsException(file, "cannot be read (" + e.getClass().getSimpleName() + ")", e);
    }

    /** Returns the exception for an unwritable directory. */
    public static ResultsException unwritable(final Path directory, final IOException e) {
        return new ResultsException(directory, "cannot be written to (" + e + ")", e);
    }

    /** Returns the problem of a file whose schema this release neither writes nor migrates. */
    public static String unknownSchema(final String schema, final String latestSchema) {
        return schema.isEmpty()
                ? "names no schema; this version reads \"" + latestSchema + '"'
                : "has schema \"" + schema + "\", but this version reads only the released ones up to \"" + latestSchema
                        + "\": use a newer Fizeau";
    }

    /** Returns the exception for an input that contains no measurements. */
    static ResultsException emptyRun(final Path file, final String problem) {
        return new ResultsException(file + ": " + problem, null, true);
    }

    /** Returns the message, with the file name made relative to the directory. */
    String messageRelativeTo(final Path directory) {
        final String message = String.valueOf(getMessage());
        final String prefix = directory + "/";
        return message.startsWith(prefix) ? message.substring(prefix.length()) : message;
    }

    /**
     * Runs an action on one run and converts unexpected errors to a {@link ResultsException}, so that they affect no
     * other run. This is the fallback for input that passes validation and still breaks a computation.
     *
     * @throws ResultsException if the action fails; the message names the run.
     * @throws UncheckedIOException rethrown unchanged, because an output error is not caused by the run.
     */
    public static <T> T isolate(final Path location, final Supplier<T> action) {
        try {
            return action.get();
        } catch (final ResultsException | UncheckedIOException e) {
            throw e;
        } catch (final RuntimeException | StackOverflowError | OutOfMemoryError e) {
            throw new ResultsException(
                    location,
                    "cannot be processed (" + e
                            + Stream.of(e.getStackTrace())
                                    .filter(frame -> frame.getClassName().startsWith("io.fizeau."))
                                    .findFirst()
                                    .map(frame -> " at " + frame)
                                    .orElse("")
                            + "): if the run is unmodified, report this as a bug",
                    e);
        }
    }

    /** Returns whether the input contains no measurements, so that skipping it loses no data. */
    public boolean isEmptyRun() {
        return isEmptyRun;
    }
}
