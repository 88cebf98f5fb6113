/**
 * Statistical comparison of rows: within one run, and between separate runs.
 *
 * <p><b>The regression gate fails closed.</b> A gate that passes whatever is not significantly worse rewards noise:
 * the wider the confidence interval, the larger the regression that passes.
 *
 * <p>The gate is a non-inferiority test. It passes only if the confidence bounds exclude a regression beyond the
 * threshold, and "undecided" has its own exit status.
 *
 * <ul>
 *   <li>The default threshold is 10%, because a shared CI runner can exclude that much within minutes. A smaller
 *       threshold needs many more rounds.
 *   <li>Only failing is corrected for the number of comparisons. One false alarm fails the gate, so those intervals
 *       have Bonferroni's correction. A pass needs every row, which makes it an intersection-union test: it is no more
 *       likely to be wrong than the bound of the regressed row. The table prints both.
 *   <li>Only sides that cannot differ pass unmeasured. No list of the ways to reach code is complete. So skipping is
 *       the user's choice, with {@code --affected}, and a skipped benchmark never counts as passed.
 *   <li>A revision shares no file with the working tree. Work can be in a native library, an agent or a settings file.
 *       Even an untracked file may be a product of the candidate's build, so only the user links it.
 *   <li>Tails and costs can fail the gate, but need not pass it. One host stall can determine the p99 of an open loop,
 *       and a gate that is always undecided gets switched off.
 *   <li>A failed fork of the candidate is a regression, because it may be a rare race.
 * </ul>
 *
 * <p>The cost: on a noisy host, a harmless change can end undecided.
 */
@NullMarked
package io.fizeau.results.compare;

import org.jspecify.annotations.NullMarked;
