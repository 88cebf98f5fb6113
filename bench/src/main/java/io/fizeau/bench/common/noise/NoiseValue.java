package io.fizeau.bench.common.noise;

import io.fizeau.core.host.HostFiles;
import java.util.Locale;

/**
 * The value of a noise metric, or the reason why it is unavailable. A missing value is never reported as zero.
 * Immutable.
 *
 * @param value the value in the metric's unit, or NaN if unavailable.
 * @param reason the reason, or empty if the value is known.
 */
public record NoiseValue(double value, String reason) {
    /** Checks that exactly one of value and reason is present. */
    public NoiseValue {
        if (Double.isNaN(value) == reason.isEmpty()) {
            throw new IllegalArgumentException(
                    "value=" + value + " reason='" + reason + "': exactly one of value and reason must be present");
        }
    }

    /** Returns a known value. */
    public static NoiseValue of(final double value) {
        return new NoiseValue(value, "");
    }

    /** Returns a known count. */
    public static NoiseValue of(final long value) {
        return of((double) value);
    }

    /**
     * Returns an unavailable value.
     *
     * @param reason the reason, optionally prefixed with {@link HostFiles#UNAVAILABLE}.
     */
    public static NoiseValue unavailable(final String reason) {
        final String bareReason =
                HostFiles.isAvailable(reason) ? reason : reason.substring(HostFiles.UNAVAILABLE.length());
        return new NoiseValue(Double.NaN, bareReason);
    }

    /** Returns whether the value is available. */
    public boolean isKnown() {
        return reason.isEmpty();
    }

    /** Formats the value with up to three decimals, or as {@link HostFiles#UNAVAILABLE} followed by the reason. */
    public String text() {
        return isKnown()
                ? String.format(Locale.ROOT, "%.3f", value).replaceFirst("\\.?0+$", "")
                : HostFiles.UNAVAILABLE + reason;
    }

    /** Parses the output of {@link #text()}. Malformed text yields an unavailable value. */
    public static NoiseValue parse(final String text) {
        if (!HostFiles.isAvailable(text)) {
            return unavailable(text);
        }
        try {
            return of(Double.parseDouble(text));
        } catch (final NumberFormatException e) {
            return unavailable("'" + text + "' is not a number");
        }
    }
}
