package io.fizeau.results.report;

import java.util.List;

/**
 * Consecutive charts that the page shows in the same way.
 *
 * @param summary the text of the control that expands a collapsed group; otherwise empty.
 * @param charts those without a value are dropped.
 */
record ChartGroup(Display display, String summary, List<Chart> charts) {
    /** How the page shows a group. */
    enum Display {
        /** One below the other. */
        OPEN,
        /** Horizontal charts with the same categories, side by side. */
        PANELS,
        /** Behind a summary. */
        COLLAPSED,
        /** One at a time, selected by the label of its y axis. */
        CHOICE,
        /** Not at all, which bounds the size of the page. */
        OMITTED
    }

    ChartGroup {
        charts = charts.stream().filter(Chart::isDrawable).toList();
    }

    static ChartGroup open(final List<Chart> charts) {
        return of(Display.OPEN, charts);
    }

    static ChartGroup of(final Display display, final List<Chart> charts) {
        return new ChartGroup(display, "", charts);
    }

    static ChartGroup collapsed(final String summary, final List<Chart> charts) {
        return new ChartGroup(Display.COLLAPSED, summary, charts);
    }
}
