package io.fizeau.bench.jmh;

import java.util.Collection;
import java.util.List;
import org.openjdk.jmh.results.format.ResultFormatType;
import org.openjdk.jmh.runner.options.CommandLineOptionException;
import org.openjdk.jmh.runner.options.CommandLineOptions;
import org.openjdk.jmh.util.Optional;

/**
 * A command line without the options that select rows or name the result file, because JMH's builder can only add to the values of
 * its parent. JMH serialises it to each fork. Immutable.
 */
public final class SharedOptions extends CommandLineOptions {
    private static final long serialVersionUID = 1;

    /** Parses JMH's arguments. */
    public SharedOptions(final List<String> arguments) throws CommandLineOptionException {
        super(arguments.toArray(String[]::new));
    }

    @Override
    public List<String> getIncludes() {
        return List.of();
    }

    @Override
    public List<String> getExcludes() {
        return List.of();
    }

    @Override
    public Optional<Collection<String>> getParameter(final String name) {
        return Optional.none();
    }

    @Override
    public Optional<String> getResult() {
        return Optional.none();
    }

    @Override
    public Optional<ResultFormatType> getResultFormat() {
        return Optional.none();
    }
}
