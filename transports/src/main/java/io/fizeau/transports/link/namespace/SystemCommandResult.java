package io.fizeau.transports.link.namespace;

/**
 * The outcome of an external program.
 *
 * @param status the exit status.
 * @param output the merged stdout and stderr.
 */
public record SystemCommandResult(int status, String output) {
    /** Returns whether the exit status is 0. */
    public boolean isSuccess() {
        return status == 0;
    }

    /**
     * Returns the first non-blank output line without the text up to and including "Error: ", or the exit status if
     * there is no output.
     */
    public String errorMessage() {
        return output.lines()
                .map(line -> line.replaceFirst("^.*?Error: ", "").strip())
                .filter(line -> !line.isEmpty())
                .findFirst()
                .orElse("exit status " + status);
    }
}
