package io.fizeau.results.cli;

import io.fizeau.results.run.ResultsException;
import io.fizeau.results.run.RunChecks;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Converts the value of {@code --threshold} to a fraction. */
final class ThresholdConverter implements ITypeConverter<Double> {
    @Override
    public Double convert(final String text) {
        try {
            return RunChecks.parseThreshold(text);
        } catch (final ResultsException e) {
            throw new TypeConversionException(e.getMessage());
        }
    }
}
