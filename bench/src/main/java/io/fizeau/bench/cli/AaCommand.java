package io.fizeau.bench.cli;

import io.fizeau.bench.cli.RunOptions.RunDefaults;
import io.fizeau.bench.settings.LaunchSettings;
import io.fizeau.core.error.TransportException;
import io.fizeau.results.suite.Suites;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The same build against itself: what this machine would call a difference. */
@Command(
        name = "aa",
        description =
                "Measures this build in turn with itself, as 'run --against' does with another one: how often a difference is seen"
                        + " that is not there, and how small a one could be seen.",
        footer = {
            "",
            "Without options: the closed round trip of tcp-nio and tcp-blocking, 20 rounds of short forks, about 5 minutes.",
            "Exit status: 0 if all forks went well, 1 if some failed, 2 for bad input, 130 if interrupted,",
            "4 if results could not be written, such as on a full disk;",
            "with --strict 3 if a row is invalid, whatever made it so."
        },
        mixinStandardHelpOptions = true,
        sortOptions = false)
final class AaCommand implements Callable<Integer> {
    private static final RunDefaults DEFAULTS =
            new RunDefaults("aa", List.of("tcp-nio", "tcp-blocking"), List.of(Suites.ROUND_TRIP.label()), 20);

    private final LaunchSettings settings;

    @Mixin
    private RunOptions options = new RunOptions();

    AaCommand(final LaunchSettings settings) {
        this.settings = settings;
    }

    @Override
    public Integer call() {
        return options.measuring
                .elsewhere(settings, options.transports(DEFAULTS))
                .orElseGet(this::measure);
    }

    private int measure() {
        if (options.hasFarServer()) {
            throw TransportException.badRequest(
                    "--server host:port does not go with 'fizeau aa': it is for one run at a time");
        }
        return TwoSidedRun.againstItself(options, options.prepare(settings, DEFAULTS, 0));
    }
}
