package io.fizeau.results.report;

import java.util.List;

/**
 * A rendered report.
 *
 * @param html the complete page.
 * @param problems one line per unreadable input; the page lists them too.
 */
public record HtmlReport(String html, List<String> problems) {}
