package io.fizeau.results.cli;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/** Checks that reject an option which would have no effect. They throw a {@link ParameterException}. */
public final class OptionRules {
    private static final List<String> ALWAYS_ALLOWED = List.of(CommandErrors.DEBUG_OPTION, "--runs");

    private OptionRules() {}

    /** Rejects each of the {@code dependents} unless {@code isMet}; {@code requirement} names what they need. */
    public static void rejectUnless(
            final CommandSpec command, final boolean isMet, final String requirement, final String... dependents) {
        final Optional<String> dependent = matchedOptionNames(command)
                .filter(List.of(dependents)::contains)
                .findFirst();
        if (!isMet && dependent.isPresent()) {
            throw new ParameterException(command.commandLine(), dependent.get() + " requires " + requirement);
        }
    }

    /** Rejects all options except {@code mode} and the {@code allowed} options. */
    public static void allowOnly(final CommandSpec command, final String mode, final String... allowed) {
        matchedOptionNames(command)
                .filter(name -> !name.equals(mode) && !ALWAYS_ALLOWED.contains(name))
                .filter(name -> !List.of(allowed).contains(name))
                .findFirst()
                .ifPresent(name -> {
                    throw conflict(command, name, mode);
                });
    }

    /** Rejects the {@code excluded} options, which have no effect in this {@code mode}. */
    static void exclude(final CommandSpec command, final String mode, final String... excluded) {
        matchedOptionNames(command)
                .filter(List.of(excluded)::contains)
                .findFirst()
                .ifPresent(name -> {
                    throw conflict(command, name, mode);
                });
    }

    private static ParameterException conflict(final CommandSpec command, final String option, final String mode) {
        return new ParameterException(command.commandLine(), option + " cannot be combined with " + mode);
    }

    private static Stream<String> matchedOptionNames(final CommandSpec command) {
        return command.commandLine().getParseResult().matchedOptions().stream().map(OptionSpec::longestName);
    }
}
