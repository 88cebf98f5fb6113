package io.fizeau.bench.coordinator.progress;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The size of a terminal, in characters. Immutable. */
record ScreenSize(int lines, int columns) {
    private static final Pattern STTY_SIZE = Pattern.compile("(\\d{1,5}) (\\d{1,5})\\s*");
    private static final ScreenSize DEFAULT = new ScreenSize(24, 80);

    /** Returns the present size of the terminal on standard error; empty if that is no terminal. */
    static Optional<ScreenSize> ofStandardError() {
        final ProcessBuilder stty = new ProcessBuilder("sh", "-c", "exec stty size <&2 2>/dev/null")
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        try (InputStream output = stty.start().getInputStream()) {
            final Matcher size = STTY_SIZE.matcher(new String(output.readAllBytes(), StandardCharsets.US_ASCII));
            if (!size.matches()) {
                return Optional.empty();
            }
            final int lines = Integer.parseInt(size.group(1));
            final int columns = Integer.parseInt(size.group(2));
            // A serial line or a new pseudo-terminal reports zeros.
            return Optional.of(lines == 0 || columns == 0 ? DEFAULT : new ScreenSize(lines, columns));
        } catch (final IOException e) {
            return Optional.empty();
        }
    }
}
