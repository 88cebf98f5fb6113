package io.fizeau.results.cli;

import io.fizeau.results.document.CommandOutput;
import io.fizeau.results.document.OutputFormat;
import java.io.PrintWriter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The {@code --format} option. Prints a command's result in the selected format. */
final class FormatOption {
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

    boolean isRecords() {
        return format == OutputFormat.CSV || format == OutputFormat.JSON;
    }

    void print(final CommandOutput result, final boolean isShort) {
        final PrintWriter out = spec.commandLine().getOut();
        out.print(format.renderForConsole(result, isShort));
        out.flush();
    }
}
