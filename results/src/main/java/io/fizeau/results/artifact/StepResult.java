package io.fizeau.results.artifact;

/**
 * The result of regenerating one reference run, one page or the figures of the docs.
 *
 * @param name the run, page or figures.
 * @param isSuccessful false if the step failed and the previous output was kept.
 * @param description a one-line description.
 */
record StepResult(String name, boolean isSuccessful, String description) {
    static StepResult succeeded(final String name, final String description) {
        return new StepResult(name, true, description);
    }

    static StepResult failed(final String name, final String description) {
        return new StepResult(name, false, description);
    }
}
