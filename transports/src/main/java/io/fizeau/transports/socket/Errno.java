package io.fizeau.transports.socket;

import com.sun.jna.Function;
import com.sun.jna.Platform;

/** A system error that Java reports only as a text, which is in the language of the user's locale. Thread-safe. */
public enum Errno {
    /** The address is taken. */
    EADDRINUSE(Platform.isLinux() ? 98 : 48, "Address already in use"),
    /** The address is not one of this host. */
    EADDRNOTAVAIL(Platform.isLinux() ? 99 : 49, "assign requested address"),
    /** The process lacks a privilege. */
    EACCES(13, "Permission denied");

    private final int number;
    private final String englishText;

    Errno(final int number, final String englishText) {
        this.number = number;
        this.englishText = englishText;
    }

    /** Returns whether an exception's message contains the text that strerror(3) gives this error. */
    public boolean isIn(final String message) {
        if (message.contains(englishText)) {
            return true;
        }
        try {
            return message.contains(Function.getFunction(Platform.C_LIBRARY_NAME, "strerror")
                    .invokeString(new Object[] {number}, false));
        } catch (final LinkageError e) {
            return false;
        }
    }
}
