package io.fizeau.results.cli;

import io.fizeau.results.document.Answer;
import io.fizeau.results.document.OutputFormat;
import java.io.PrintWriter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The option {@code --format}, and the output of a command in that format. */
final class AnswerOutput {
    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            description = "${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE})")
    private OutputFormat format = OutputFormat.TEXT;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec = CommandSpec.create();

    boolean isText() {
        return format == OutputFormat.TEXT;
    }

    void print(final Answer answer, final boolean isShort) {
        final PrintWriter out = spec.commandLine().getOut();
        out.print(format.write(answer, isShort));
        out.flush();
    }
}
