package io.fizeau.results.store;

import java.util.List;

/**
 * The outcome of an export.
 *
 * @param readCount the number of runs that were read.
 * @param unchangedCount the number of runs that were already up to date.
 * @param removedCount the number of runs that were pruned because their run folder no longer exists.
 * @param notices informational messages that do not imply missing data.
 * @param problems one line per unusable input that is missing from the tables.
 */
public record ExportReport(
        int readCount, int unchangedCount, int removedCount, List<String> notices, List<String> problems) {}
