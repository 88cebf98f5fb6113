package io.fizeau.results.cli;

import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses {@code 2%}, {@code 2 %} or {@code 0.02}. */
final class FractionConverter implements ITypeConverter<Double> {
    @Override
    public Double convert(final String text) {
        try {
            final String value = text.strip();
            return value.endsWith("%")
                    ? Double.parseDouble(value.substring(0, value.length() - 1)) / 100
                    : Double.parseDouble(value);
        } catch (final NumberFormatException e) {
            throw new TypeConversionException("'" + text + "' is not a fraction such as 2% or 0.02");
        }
    }
}
