package io.fizeau.results.table;

import io.fizeau.results.compare.ScenarioMember;
import io.fizeau.results.document.GridColumn;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.Note;
import io.fizeau.results.run.Notes;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The column that shows how the receiving threads of a row waited for messages. Stateless. */
final class WaitColumn {
    static final GridColumn HEADING = GridColumn.left("wait");

    /** A transport's own threads receive if it has any, or else the receivers of an open loop, or else the benchmark's thread. */
    private static final List<Note> CLIENT_NOTES =
            List.of(Notes.CLIENT_TRANSPORT_WAITS, Notes.CLIENT_RECEIVERS_WAIT, Notes.WAITS.client());

    /** The note of a server that is not Fizeau's. */
    private static final String UNKNOWN = "unknown";

    private WaitColumn() {}

    /** Returns whether the rows differ in their wait strategies, as far as those are known. */
    static boolean isNeeded(final List<ScenarioMember> members) {
        return members.stream()
                        .map(WaitColumn::text)
                        .filter(text -> !text.isEmpty())
                        .distinct()
                        .count()
                > 1;
    }

    /** Returns the strategy, as client/server if the two differ; empty if no fork reported one. */
    static String text(final ScenarioMember member) {
        return member.row().successfulForks().stream()
                .map(WaitColumn::ofFork)
                .filter(text -> !text.isEmpty())
                .distinct()
                .collect(Collectors.joining(", "));
    }

    /** Returns the strategy of one fork, in the same form. */
    static String ofFork(final ForkResult fork) {
        final String client = CLIENT_NOTES.stream()
                .map(fork::note)
                .filter(note -> !note.isEmpty())
                .findFirst()
                .orElse("");
        return Stream.of(client, fork.note(Notes.WAITS.server()))
                .filter(note -> !note.isEmpty() && !note.equals(UNKNOWN))
                .distinct()
                .collect(Collectors.joining("/"));
    }
}
