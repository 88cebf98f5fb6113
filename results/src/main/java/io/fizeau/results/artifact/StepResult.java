package io.fizeau.results.artifact;

/**
 * The result of regenerating one reference run, one page or the figures of the docs.
 *
 * @param name the run, page or figures.
 * @param ok false if the step failed and the previous output was kept.
 * @param text a one-line description.
 */
record StepResult(String name, boolean ok, String text) {
    static StepResult succeeded(final String name, final String text) {
        return new StepResult(name, true, text);
    }

    static StepResult failed(final String name, final String text) {
        return new StepResult(name, false, text);
    }
}
