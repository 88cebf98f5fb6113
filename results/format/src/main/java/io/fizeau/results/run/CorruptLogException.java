package io.fizeau.results.run;

/** Thrown if a histogram log or a timeline is unusable. The message does not include the file name. */
public final class CorruptLogException extends Exception {
    private static final long serialVersionUID = 1L;

    CorruptLogException(final String message) {
        super(message);
    }

    CorruptLogException(final String message, final Throwable cause) {
        super(message, cause);
    }
}
