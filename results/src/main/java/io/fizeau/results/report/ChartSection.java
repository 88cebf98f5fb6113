package io.fizeau.results.report;

import java.util.List;

/**
 * A section of a report that consists of charts.
 *
 * @param id the anchor in the page.
 * @param introduction may be empty.
 * @param groups empty ones are dropped. The page omits a section without groups.
 */
record ChartSection(String id, String title, String introduction, List<ChartGroup> groups) {
    ChartSection {
        groups = groups.stream().filter(group -> !group.charts().isEmpty()).toList();
    }

    static ChartSection of(final String id, final String title, final List<Chart> charts) {
        return new ChartSection(id, title, "", List.of(ChartGroup.open(charts)));
    }
}
