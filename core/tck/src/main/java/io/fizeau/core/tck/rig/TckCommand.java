package io.fizeau.core.tck.rig;

import java.util.List;

/** The action that the server takes on a message. */
public enum TckCommand {
    /** Echoes the message, and returns RETRY while back-pressured. */
    ECHO(0),
    /** Counts the message. */
    SINK(1),
    /** Returns RETRY three times, then echoes the message. */
    RETRY_THEN_ECHO(2),
    /** Closes the connection from inside the callback. */
    CLOSE(3),
    /** Throws from the callback. */
    THROW(4);

    private static final List<TckCommand> ALL = List.of(values());

    private final int code;

    TckCommand(final int code) {
        this.code = code;
    }

    /** Returns the encoding in the message's phase field. */
    int code() {
        return code;
    }

    static TckCommand of(final int code) {
        for (int i = 0; i < ALL.size(); i++) { // an iterator would allocate on the hot path
            if (ALL.get(i).code == code) {
                return ALL.get(i);
            }
        }
        return ECHO;
    }
}
