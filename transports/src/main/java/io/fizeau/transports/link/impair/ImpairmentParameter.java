package io.fizeau.transports.link.impair;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.Quantity;
import java.math.BigDecimal;
import java.util.List;

/** A name=value parameter of the text form, with range checks for each kind of value. */
record ImpairmentParameter(String name, String value) {
    /** The per-direction parameters in canonical order. */
    static final List<String> PARAMETER_NAMES = List.of(
            "loss",
            "burst",
            "gilbert",
            "drops",
            "blackout",
            "delay",
            "jitter",
            "reorder",
            "distance",
            "hold",
            "duplicate",
            "corrupt",
            "rate",
            "queue",
            "aqm",
            "target",
            "interval",
            "police");

    /** The suffix of an error about the syntax or a name. */
    static final String KNOWN_PARAMETERS_HINT = "; the parameters are " + String.join(", ", PARAMETER_NAMES)
            + " (prefix up. or down. for one direction)" + ", pairs, seed, or none alone";

    /** One part per million is the fourth decimal of a percentage. */
    private static final int PPM_DECIMALS = 4;

    /** Returns a one-line error that names this parameter and the reason. */
    TransportException invalid(final String reason) {
        return TransportException.badRequest(this + " " + reason);
    }

    /** Returns a one-line error with a cause. */
    TransportException invalid(final String reason, final Throwable cause) {
        return TransportException.badRequest(this + " " + reason, cause);
    }

    @Override
    public String toString() {
        return name + "=" + value;
    }

    boolean isTime() {
        return Quantity.DURATION.parse(value).isPresent();
    }

    int ppm(final int max) {
        return (int) number(
                Quantity.PERCENTAGE,
                PPM_DECIMALS,
                0,
                max,
                "is not a percentage in steps of 0.0001%, such as 1% or 0.1%");
    }

    long timeNs(final long min, final long max) {
        return number(
                Quantity.DURATION,
                0,
                min,
                max,
                "is not a duration in whole ns: use ns, us, ms, s, m or h, such as 5ms");
    }

    long bitsPerSecond(final long min, final long max) {
        return number(Quantity.BIT_RATE, 0, min, max, "is not a rate: use bit, kbit, mbit or gbit, such as 50mbit");
    }

    long bytes(final long min, final long max) {
        return number(Quantity.BYTE_SIZE, 0, min, max, "is not a size in bytes, such as 64k or 65536");
    }

    long integer(final long min, final long max) {
        return number(Quantity.NUMBER, 0, min, max, "is not an integer");
    }

    /** Parses a decimal number within inclusive bounds. */
    double decimal(final double min, final double max) {
        final double number = Quantity.NUMBER
                .parse(value)
                .orElseThrow(() -> invalid("is not a number"))
                .doubleValue();
        if (number < min || number > max) {
            throw invalid("must be from " + decimalText(min) + " to " + decimalText(max));
        }
        return number;
    }

    /** Parses a fixed-point number. The result and the inclusive bounds are in units of its last decimal. */
    private long number(
            final Quantity quantity, final int decimals, final long min, final long max, final String reason) {
        final BigDecimal number =
                quantity.parse(value).orElseThrow(() -> invalid(reason)).movePointRight(decimals);
        if (number.compareTo(BigDecimal.valueOf(min)) < 0 || number.compareTo(BigDecimal.valueOf(max)) > 0) {
            throw invalid("must be from " + quantity.format(BigDecimal.valueOf(min, decimals)) + " to "
                    + quantity.format(BigDecimal.valueOf(max, decimals)));
        }
        if (number.stripTrailingZeros().scale() > 0) {
            throw invalid(reason);
        }
        return number.longValue();
    }

    static String percentText(final long ppm) {
        return Quantity.PERCENTAGE.format(BigDecimal.valueOf(ppm, PPM_DECIMALS));
    }

    static String decimalText(final double number) {
        return Quantity.NUMBER.format(BigDecimal.valueOf(number));
    }
}
