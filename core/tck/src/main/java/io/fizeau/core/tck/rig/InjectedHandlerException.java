package io.fizeau.core.tck.rig;

/** The exception that a handler throws for {@link TckCommand#THROW}. */
public final class InjectedHandlerException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    InjectedHandlerException() {
        super("thrown on purpose by the TCK's handler");
    }
}
