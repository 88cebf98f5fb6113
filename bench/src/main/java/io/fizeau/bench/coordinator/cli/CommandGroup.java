package io.fizeau.bench.coordinator.cli;

import java.util.List;

/** A heading in the help text, with its commands. */
record CommandGroup(String title, List<CommandEntry> commands) {
    CommandGroup(final String title, final CommandEntry... commands) {
        this(title, List.of(commands));
    }
}
