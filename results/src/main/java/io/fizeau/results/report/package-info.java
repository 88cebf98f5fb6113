/** {@code report.html}: a self-contained offline report of a run or a comparison. */
@NullMarked
package io.fizeau.results.report;

import org.jspecify.annotations.NullMarked;
