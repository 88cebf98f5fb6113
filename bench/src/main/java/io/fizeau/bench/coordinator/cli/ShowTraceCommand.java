package io.fizeau.bench.coordinator.cli;

import io.fizeau.bench.common.settings.LaunchSettings;
import io.fizeau.bench.coordinator.runfolder.TracedRun;
import io.fizeau.bench.coordinator.runfolder.TracedRun.TracedConnection;
import io.fizeau.bench.fork.timeline.MessageTimeline;
import io.fizeau.bench.fork.timeline.MessageTimeline.Step;
import io.fizeau.bench.fork.timeline.TracedWay;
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
    private static final int LISTED = 10;

    private final LaunchSettings settings;

    @Mixin
    private ShowCommand show = new ShowCommand();

    @Option(
            names = "--trace",
            description = "list the slowest and the lost messages of a run that was made with 'fizeau run --trace'")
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
    private TracedConnection.End sender = TracedConnection.End.CLIENT;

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
                warning -> spec.commandLine().getErr().println("fizeau: " + ControlCharacters.escaped(warning)));
        final PrintStream out = settings.terminal().out();
        if (message == null) {
            list(out, traced);
        } else {
            printTimeline(out, chosen(traced), message);
        }
        return ExitStatus.OK;
    }

    private TracedConnection chosen(final TracedRun traced) {
        final int count = traced.connections().size();
        if (connection == null && count > 1) {
            throw TransportException.badRequest("this run has traces of " + count
                    + " connections: choose one with --connection, 1 to " + count
                    + " (without --message they are listed)");
        }
        final int number = connection == null ? 1 : connection;
        if (number < 1 || number > count) {
            throw TransportException.badRequest(
                    "--connection " + number + " is not allowed: this run has traces of 1 to " + count);
        }
        return traced.connections().get(number - 1);
    }

    private void printTimeline(final PrintStream out, final TracedConnection chosen, final long index) {
        final TracedWay way = chosen.way(sender)
                .orElseThrow(() -> TransportException.badRequest(
                        "--sender " + name(sender) + ": that end has left no trace of " + chosen.name()));
        final List<TracedWay.Message> messages = way.messages();
        if (index < 0 || index >= messages.size()) {
            throw TransportException.badRequest("--message " + index + " is not allowed: the trace has "
                    + (messages.isEmpty() ? "no messages" : "0 to " + (messages.size() - 1)) + " from the "
                    + name(sender));
        }
        final TracedWay.Message selected = messages.get((int) index);
        final MessageTimeline timeline = MessageTimeline.of(way, selected);
        out.printf(
                Locale.ROOT,
                "Message %d from the %s, %s%n%n",
                index,
                name(sender),
                ControlCharacters.escaped(chosen.name()));
        out.println("  since accepted          gap  end     what");
        long beforeNs = 0;
        for (final Step step : timeline.steps()) {
            out.printf(
                    Locale.ROOT,
                    "  %11.3f ms %9.3f ms  %-6s  %s%n",
                    step.ns() / NS_PER_MS,
                    (step.ns() - beforeNs) / NS_PER_MS,
                    step.end(),
                    step.text());
            beforeNs = step.ns();
        }
        out.println();
        out.println("It " + timeline.ending());
        chosen.remarks().forEach(remark -> out.println("Note: " + ControlCharacters.escaped(remark)));
    }

    private void list(final PrintStream out, final TracedRun traced) {
        for (int i = 0; i < traced.connections().size(); i++) {
            final TracedConnection each = traced.connections().get(i);
            out.printf(Locale.ROOT, "Connection %d: %s%n", i + 1, ControlCharacters.escaped(each.name()));
            each.remarks().forEach(remark -> out.println("  Note: " + ControlCharacters.escaped(remark)));
            if (connection == null || connection == i + 1) {
                each.way(sender).ifPresent(way -> list(out, way));
            }
        }
        out.println();
        out.println("Timeline of one message: fizeau show RUN --trace --connection I --message N"
                + (sender == TracedConnection.End.SERVER ? " --sender server" : ""));
    }

    private void list(final PrintStream out, final TracedWay way) {
        final List<TracedWay.Message> hit =
                way.messages().stream().filter(way::isHit).toList();
        out.println("  " + way.messages().size() + " messages from the " + name(sender) + ", " + hit.size()
                + " hit by a loss, " + way.droppedDatagrams() + " datagrams dropped between the ends");
        final List<TracedWay.Message> slowest = way.slowest(LISTED);
        if (!slowest.isEmpty()) {
            out.println("  slowest:   " + numbers(way, slowest));
        }
        if (!hit.isEmpty()) {
            out.println("  first hit: " + numbers(way, hit.subList(0, Math.min(LISTED, hit.size()))));
        }
    }

    private static String numbers(final TracedWay way, final List<TracedWay.Message> messages) {
        return String.join(
                ", ",
                messages.stream()
                        .map(each -> each.index()
                                + (way.tookNs(each).isPresent()
                                        ? String.format(
                                                Locale.ROOT,
                                                " (%.1f ms)",
                                                way.tookNs(each).getAsLong() / NS_PER_MS)
                                        : ""))
                        .toList());
    }

    private static String name(final TracedConnection.End end) {
        return end.name().toLowerCase(Locale.ROOT);
    }
}
