package io.fizeau.core.address;

import io.fizeau.core.error.TransportException;

/**
 * The address of a listener or a peer. Immutable.
 *
 * <p>{@link HostPort} is an IP endpoint, {@link LocalPath} is a file system path, and {@link Channel} is an Aeron
 * channel and stream or any other URI-like name. Each has a text form that {@link #parse(String)} accepts, so an
 * address can be passed on a command line or between processes.
 */
public sealed interface Address permits HostPort, LocalPath, Channel {
    /**
     * Parses {@code host:port}, {@code [v6]:port}, an absolute path, or {@code scheme:rest#stream}.
     *
     * @throws TransportException if the text has none of these forms.
     */
    static Address parse(final String text) {
        if (text.startsWith("/")) {
            return new LocalPath(text);
        }
        if (text.indexOf('#') > 0) {
            return Channel.parse(text);
        }
        return HostPort.parse(text);
    }

    /** Returns the text form, which {@link #parse(String)} converts to an equal address. */
    String text();
}
