package io.fizeau.results.table;

import io.fizeau.results.compare.ScenarioMember;
import io.fizeau.results.document.GridColumn;
import java.util.List;

/** The column that shows how the receiving threads of a row waited for messages. Stateless. */
final class WaitColumn {
    static final GridColumn HEADING = GridColumn.left("wait");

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
        return member.row().waitStrategy();
    }
}
