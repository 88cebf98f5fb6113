package io.fizeau.core.address;

import io.fizeau.core.error.TransportException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An Aeron-style channel URI and stream ID. Also used for any address that is neither an IP endpoint nor a path.
 *
 * @param uri the channel URI, such as {@code aeron:udp?endpoint=127.0.0.1:4000}. It starts with a scheme and a colon,
 *     and contains no {@code #} or whitespace.
 * @param streamId the stream within the channel.
 */
public record Channel(String uri, int streamId) implements Address {
    private static final Pattern URI_PATTERN = Pattern.compile("[a-z][a-z0-9-]*:[^#\\s]*");
    private static final Pattern ADDRESS_PATTERN = Pattern.compile("([^#]+)#(-?\\d{1,10})");

    /** Validates the URI syntax. */
    public Channel {
        if (!URI_PATTERN.matcher(uri).matches()) {
            throw TransportException.badRequest(
                    "channel '" + uri + "' must be of the form scheme:rest, without '#' or space");
        }
    }

    /**
     * Parses {@code uri#stream}.
     *
     * @throws TransportException if the text is malformed.
     */
    public static Channel parse(final String text) {
        final Matcher matcher = ADDRESS_PATTERN.matcher(text);
        try {
            if (matcher.matches()) {
                return new Channel(matcher.group(1), Integer.parseInt(matcher.group(2)));
            }
        } catch (final NumberFormatException e) {
            throw TransportException.badRequest("address '" + text + "': the stream is out of range", e);
        }
        throw TransportException.badRequest("address '" + text + "' must be of the form scheme:rest#stream");
    }

    @Override
    public String text() {
        return uri + '#' + streamId;
    }

    @Override
    public String toString() {
        return text();
    }
}
