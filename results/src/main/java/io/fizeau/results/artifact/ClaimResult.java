package io.fizeau.results.artifact;

import io.fizeau.results.stats.RatioEstimate;
import java.util.Optional;

/**
 * The result of checking a claim against the reference runs.
 *
 * @param estimate the geometric mean over forks with its 95% confidence interval; empty if nothing was measured.
 * @param explanation an explanation of the verdict; may be empty.
 */
record ClaimResult(Claim claim, ClaimVerdict verdict, Optional<RatioEstimate> estimate, String explanation) {}
