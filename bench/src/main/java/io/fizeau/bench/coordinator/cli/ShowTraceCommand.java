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
 * The {@code show} command with the trace options. {@link ShowCommand} cannot declare them, because its module does not
 * depend on {@code transports}.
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
    private @Nullable Long messageIndex;

    @Option(
            names = "--connection",
            paramLabel = "I",
            description = "with --trace: select a connection by its number in the list that --trace prints")
    private @Nullable Integer connectionNumber;

    @Option(
            names = "--sender",
            defaultValue = "client",
            paramLabel = "SIDE",
            description = "with --trace: the side that sent the messages, client or server; default: ${DEFAULT-VALUE}")
    private TraceSide sender = TraceSide.CLIENT;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    ShowTraceCommand(final LaunchSettings settings) {
        this.settings = settings;
    }

    @Override
    public Integer call() {
        OptionRules.rejectUnless(spec, isTrace, "--trace", "--message", "--connection", "--sender");
        if (!isTrace) {
            return show.call();
        }
        OptionRules.allowOnly(spec, "--trace", "--message", "--connection", "--sender");
        final TracedRun tracedRun = TracedRun.read(
                show.location(),
                warning -> spec.commandLine().getErr().println("fizeau: " + ControlCharacters.escape(warning)));
        final PrintStream out = settings.terminal().out();
        if (messageIndex == null) {
            list(out, tracedRun);
        } else {
            printTimeline(out, selectedConnection(tracedRun), messageIndex);
        }
        return ExitStatus.OK;
    }

    private TracedConnection selectedConnection(final TracedRun tracedRun) {
        final int connectionCount = tracedRun.connections().size();
        if (connectionNumber == null && connectionCount > 1) {
            throw TransportException.badRequest("this run has traces of " + connectionCount
                    + " connections: choose one with --connection, 1 to " + connectionCount
                    + " (omit --message to list them)");
        }
        final int number = connectionNumber == null ? 1 : connectionNumber;
        if (number < 1 || number > connectionCount) {
            throw TransportException.badRequest(
                    "--connection " + number + " is out of range (1 to " + connectionCount + ')');
        }
        return tracedRun.connections().get(number - 1);
    }

    private void printTimeline(final PrintStream out, final TracedConnection tracedConnection, final long index) {
        final TracedDirection direction = tracedConnection
                .direction(sender)
                .orElseThrow(() -> TransportException.badRequest(
                        "--sender " + name(sender) + ": that side has no trace of " + tracedConnection.description()));
        final List<TracedMessage> messages = direction.messages();
        if (index < 0 || index >= messages.size()) {
            throw TransportException.badRequest("--message " + index + " is out of range: the " + name(sender)
                    + " sent " + (messages.isEmpty() ? "no messages" : "messages 0 to " + (messages.size() - 1)));
        }
        final TracedMessage selectedMessage = messages.get((int) index);
        final MessageTimeline timeline = MessageTimeline.of(direction, selectedMessage);
        out.printf(
                Locale.ROOT,
                "Message %d from the %s, %s%n%n",
                index,
                name(sender),
                ControlCharacters.escape(tracedConnection.description()));
        out.println("         elapsed        delta  side    event");
        long previousNs = 0;
        for (final TimelineEvent step : timeline.events()) {
            out.printf(
                    Locale.ROOT,
                    "  %11.3f ms %9.3f ms  %-6s  %s%n",
                    step.elapsedNs() / NS_PER_MS,
                    (step.elapsedNs() - previousNs) / NS_PER_MS,
                    step.side(),
                    step.text());
            previousNs = step.elapsedNs();
        }
        out.println();
        out.println(timeline.summary());
        tracedConnection.warnings().forEach(warning -> out.println("Warning: " + ControlCharacters.escape(warning)));
    }

    private void list(final PrintStream out, final TracedRun tracedRun) {
        for (int i = 0; i < tracedRun.connections().size(); i++) {
            final TracedConnection tracedConnection = tracedRun.connections().get(i);
            out.printf(
                    Locale.ROOT,
                    "Connection %d: %s%n",
                    i + 1,
                    ControlCharacters.escape(tracedConnection.description()));
            tracedConnection
                    .warnings()
                    .forEach(warning -> out.println("  Warning: " + ControlCharacters.escape(warning)));
            if (connectionNumber == null || connectionNumber == i + 1) {
                tracedConnection.direction(sender).ifPresent(direction -> list(out, direction));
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
                        + " loss-affected, " + direction.droppedDatagramCount() + " datagrams dropped in transit");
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
                        .map(tracedMessage -> tracedMessage.index()
                                + (direction.latencyNs(tracedMessage).isPresent()
                                        ? String.format(
                                                Locale.ROOT,
                                                " (%.1f ms)",
                                                direction
                                                                .latencyNs(tracedMessage)
                                                                .getAsLong()
                                                        / NS_PER_MS)
                                        : ""))
                        .toList());
    }

    private static String name(final TraceSide side) {
        return side.name().toLowerCase(Locale.ROOT);
    }
}
