package io.fizeau.results.run;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Something that was given to read cannot be used. The message is one line for a person: it names the file and what is wrong
 * with it. A command prints it and ends with status 2.
 */
public final class ResultsException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final boolean holdsNothing;

    /**
     * @param message one line that names what was given and what is wrong with it.
     */
    public ResultsException(final String message) {
        this(message, null, false);
    }

    /**
     * @param file what was read.
     * @param wrong what is wrong with it.
     */
    ResultsException(final Path file, final String wrong) {
        this(file + ": " + wrong, null, false);
    }

    /**
     * @param cause what was thrown; its text is not shown.
     */
    ResultsException(final Path file, final String wrong, final Throwable cause) {
        this(file + ": " + wrong, cause, false);
    }

    ResultsException(final RunFile file, final String wrong) {
        this(file + ": " + wrong, null, false);
    }

    ResultsException(final RunFile file, final String wrong, final Throwable cause) {
        this(file + ": " + wrong, cause, false);
    }

    private ResultsException(final String message, final @Nullable Throwable cause, final boolean holdsNothing) {
        super(message, cause);
        this.holdsNothing = holdsNothing;
    }

    /** {@return what is thrown where a file or folder cannot be read} */
    public static ResultsException unreadable(final Path file, final IOException e) {
        return new ResultsException(file, "cannot be read (" + e.getClass().getSimpleName() + ")", e);
    }

    /** {@return what is thrown where a folder cannot be written to} */
    public static ResultsException unwritable(final Path folder, final IOException e) {
        return new ResultsException(folder, "cannot be written to (" + e + ")", e);
    }

    /**
     * {@return what is thrown where nothing was measured}
     *
     * @param file what was read.
     * @param wrong what is missing.
     */
    static ResultsException nothingIn(final Path file, final String wrong) {
        return new ResultsException(file + ": " + wrong, null, true);
    }

    /** {@return the message; a file in the folder is named as seen from there} */
    String within(final Path folder) {
        final String message = String.valueOf(getMessage());
        final String start = folder + "/";
        return message.startsWith(start) ? message.substring(start.length()) : message;
    }

    /**
     * Processes one run so that a failure affects no other run. This is the fallback for input that passes validation and
     * still breaks a computation.
     *
     * @throws ResultsException if the action fails; it names the run.
     * @throws UncheckedIOException unchanged, because a failed output is not the run's fault.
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

    /** {@return whether nothing was measured there, so that whoever goes on without it loses nothing} */
    public boolean holdsNothing() {
        return holdsNothing;
    }
}
