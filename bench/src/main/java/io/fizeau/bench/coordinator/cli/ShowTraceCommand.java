package io.fizeau.bench.coordinator.cli;

import io.fizeau.bench.common.settings.LaunchSettings;
import io.fizeau.bench.coordinator.runfolder.TraceSide;
import io.fizeau.bench.coordinator.runfolder.TracedConnection;
import io.fizeau.bench.coordinator.runfolder.TracedRun;
import io.fizeau.bench.fork.timeline.MessageTimeline;
import io.fizeau.bench.fork.timeline.TimelineEvent;
import io.fizeau.bench.fork.timeline.TracedDirection;
import io.fizeau.bench.fork.timeline.TracedMessage;
import io.fizeau.core.error.TransportException;
import io.fizeau.results.cli.ExitStatus;
import io.fizeau.results.cli.OptionRules;
import io.fizeau.results.cli.ShowCommand;
import io.fizeau.results.document.ControlCharacters;
import java.io.PrintStream;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * The command {@code show}, extended by the options that print message traces. They are not part of {@link ShowCommand}
 * because the trace format belongs to the transports.
 */
@Command(sortOptions = false)
final class ShowTraceCommand implements Callable<Integer> {
    private static final double NS_PER_MS = 1e6;
    private static final int MAX_LISTED_MESSAGES = 10;

    private final LaunchSettings settings;

    @Mixin
    private ShowCommand show = new ShowCommand();

    @Option(
            names = "--trace",
            description = "list the slowest and the loss-affected messages of a run recorded with 'fizeau run --trace'")
    private boolean isTrace;

    @Option(
            names = "--message",
            paramLabel = "N",
            description = "with --trace: print the timeline of this message; the index starts at 0 on each connection"
                    + " and includes set-up and warm-up")
    private @Nullable Long message;

    @Option(
            names = "--connection",
            paramLabel = "I",
            description = "with --trace: the number of the connection in the list")
    private @Nullable Integer connection;

    @Option(
            names = "--sender",
            defaultValue = "client",
            paramLabel = "SIDE",
            description = "with --trace: client or server (default: ${DEFAULT-VALUE})")
    private TraceSide sender = TraceSide.CLIENT;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    ShowTraceCommand(final LaunchSettings settings) {
        this.settings = settings;
    }

    @Override
    public Integer call() {
        OptionRules.require(spec, isTrace, "--trace", "--message", "--connection", "--sender");
        if (!isTrace) {
            return show.call();
        }
        OptionRules.allowOnly(spec, "--trace", "--message", "--connection", "--sender");
        final TracedRun traced = TracedRun.read(
                show.location(),
                warning -> spec.commandLine().getErr().println("fizeau: " + ControlCharacters.escape(warning)));
        final PrintStream out = settings.terminal().out();
        if (message == null) {
            list(out, traced);
        } else {
            printTimeline(out, selectedConnection(traced), message);
        }
        return ExitStatus.OK;
    }

    private TracedConnection selectedConnection(final TracedRun traced) {
        final int count = traced.connections().size();
        if (connection == null && count > 1) {
            throw TransportException.badRequest("this run has traces of " + count
                    + " connections: choose one with --connection, 1 to " + count
                    + " (omit --message to list them)");
        }
        final int number = connection == null ? 1 : connection;
        if (number < 1 || number > count) {
            throw TransportException.badRequest(
                    "--connection " + number + " is not allowed: this run has traces of 1 to " + count);
        }
        return traced.connections().get(number - 1);
    }

    private void printTimeline(final PrintStream out, final TracedConnection traced, final long index) {
        final TracedDirection direction = traced.direction(sender)
                .orElseThrow(() -> TransportException.badRequest(
                        "--sender " + name(sender) + ": that side has no trace of " + traced.name()));
        final List<TracedMessage> messages = direction.messages();
        if (index < 0 || index >= messages.size()) {
            throw TransportException.badRequest("--message " + index + " is not allowed: the trace has "
                    + (messages.isEmpty() ? "no messages" : "0 to " + (messages.size() - 1)) + " from the "
                    + name(sender));
        }
        final TracedMessage selected = messages.get((int) index);
        final MessageTimeline timeline = MessageTimeline.of(direction, selected);
        out.printf(
                Locale.ROOT,
                "Message %d from the %s, %s%n%n",
                index,
                name(sender),
                ControlCharacters.escape(traced.name()));
        out.println("  since accepted          gap  side    event");
        long beforeNs = 0;
        for (final TimelineEvent step : timeline.steps()) {
            out.printf(
                    Locale.ROOT,
                    "  %11.3f ms %9.3f ms  %-6s  %s%n",
                    step.ns() / NS_PER_MS,
                    (step.ns() - beforeNs) / NS_PER_MS,
                    step.side(),
                    step.text());
            beforeNs = step.ns();
        }
        out.println();
        out.println("It " + timeline.summary());
        traced.warnings().forEach(warning -> out.println("Note: " + ControlCharacters.escape(warning)));
    }

    private void list(final PrintStream out, final TracedRun traced) {
        for (int i = 0; i < traced.connections().size(); i++) {
            final TracedConnection each = traced.connections().get(i);
            out.printf(Locale.ROOT, "Connection %d: %s%n", i + 1, ControlCharacters.escape(each.name()));
            each.warnings().forEach(warning -> out.println("  Note: " + ControlCharacters.escape(warning)));
            if (connection == null || connection == i + 1) {
                each.direction(sender).ifPresent(direction -> list(out, direction));
            }
        }
        out.println();
        out.println("Timeline of one message: fizeau show RUN --trace --connection I --message N"
                + (sender == TraceSide.SERVER ? " --sender server" : ""));
    }

    private void list(final PrintStream out, final TracedDirection direction) {
        final List<TracedMessage> lossAffected =
                direction.messages().stream().filter(direction::isLossAffected).toList();
        out.println(
                "  " + direction.messages().size() + " messages from the " + name(sender) + ", " + lossAffected.size()
                        + " loss-affected, " + direction.droppedDatagrams() + " datagrams dropped in transit");
        final List<TracedMessage> slowest = direction.slowest(MAX_LISTED_MESSAGES);
        if (!slowest.isEmpty()) {
            out.println("  slowest:       " + formatMessages(direction, slowest));
        }
        if (!lossAffected.isEmpty()) {
            out.println("  loss-affected: "
                    + formatMessages(
                            direction, lossAffected.subList(0, Math.min(MAX_LISTED_MESSAGES, lossAffected.size()))));
        }
    }

    private static String formatMessages(final TracedDirection direction, final List<TracedMessage> messages) {
        return String.join(
                ", ",
                messages.stream()
                        .map(each -> each.index()
                                + (direction.latencyNs(each).isPresent()
                                        ? String.format(
                                                Locale.ROOT,
                                                " (%.1f ms)",
                                                direction.latencyNs(each).getAsLong() / NS_PER_MS)
                                        : ""))
                        .toList());
    }

    private static String name(final TraceSide side) {
        return side.name().toLowerCase(Locale.ROOT);
    }
}
