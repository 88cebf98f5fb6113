package io.fizeau.transports.link;

import java.io.BufferedReader;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;

/**
 * A stream that limits the line length of untrusted text, which {@link BufferedReader} would otherwise buffer without
 * bound.
 */
public final class LineLimitInputStream extends FilterInputStream {
    private final int maxLineBytes;
    private int lineBytes; // written by the reading thread

    private LineLimitInputStream(final InputStream in, final int maxLineBytes) {
        super(in);
        this.maxLineBytes = maxLineBytes;
    }

    /** Returns a UTF-8 reader that owns {@code in}, and throws {@link IOException} if a line exceeds the limit. */
    public static BufferedReader reader(final InputStream in, final int maxLineBytes) {
        return new BufferedReader(
                new InputStreamReader(new LineLimitInputStream(in, maxLineBytes), StandardCharsets.UTF_8));
    }

    @Override
    public int read(final byte[] bytes, final int offset, final int length) throws IOException {
        final int count = super.read(bytes, offset, length);
        for (int i = 0; i < count; i++) {
            lineBytes = bytes[offset + i] == '\n' ? 0 : lineBytes + 1;
            if (lineBytes > maxLineBytes) {
                throw new IOException("a line exceeds the limit of " + maxLineBytes + " bytes");
            }
        }
        return count;
    }
}
