package io.fizeau.results.run;

import io.fizeau.results.document.Phrases;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * Reads the profiles of an untrusted run, within its memory budget. A damaged file affects only its own fork. Not
 * thread-safe.
 */
public final class ProfileReader {
    private static final Pattern FORK_FILE = Pattern.compile("(parts/\\d{1,9}/[^/]+/)?profiles/\\d+\\.json");
    private static final Pattern CPU_TIME = Pattern.compile("\\d{1,18}");
    private static final int MAX_LINE_BYTES = 1 << 20;
    private static final int MAX_FRAME_LENGTH = 300;

    /** Deeper stacks lose their outermost frames. */
    private static final int MAX_DEPTH = 200;

    /** The estimated heap size of a map entry or a frame name, without its content. */
    private static final long ENTRY_BYTES = 128;

    /** The estimated heap size of one frame of one stack, including its share of a call tree. */
    private static final long FRAME_BYTES = 16;

    private final RunFiles files;
    private final Map<String, String> frameNames = new HashMap<>();
    private final List<StoredProfile> profiles = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();

    /** Reads all profiles of a run. */
    public ProfileReader(final RunFiles files) {
        this.files = files;
        for (final RunFile file : files.list("")) {
            if (FORK_FILE.matcher(file.name()).matches()) {
                try {
                    profiles.addAll(readFork(file));
                } catch (final ResultsException e) {
                    problems.add(e.messageRelativeTo(files.location()));
                }
            }
        }
    }

    /** Returns the readable profiles; empty if the run was not profiled. */
    public List<StoredProfile> profiles() {
        return List.copyOf(profiles);
    }

    /** Returns one line for each distinct reason why a fork has no profile. */
    public List<String> problems() {
        return problems.stream().distinct().toList();
    }

    private List<StoredProfile> readFork(final RunFile file) {
        final JsonNode fork = JsonFile.read(file, StoredProfile.SCHEMA);
        final RowKey row = new RowKey(JsonFile.text(fork, "benchmark"), JsonFile.textMap(fork.path("params")));
        if (fork.has("failure")) {
            throw file.invalid("profiling "
                    + Phrases.joinNonEmpty(
                            " ", row.transport().isEmpty() ? row.simpleName() : row.transport(), row.variant())
                    + " failed: " + JsonFile.text(fork, "failure"));
        }
        final double messages = JsonFile.number(fork, "messages");
        if (!(messages >= 1 && Double.isFinite(messages))) {
            throw file.invalid("is damaged: \"messages\" must be a positive number");
        }
        final List<StoredProfile> sides = new ArrayList<>();
        for (final String side : List.of(ProfileLabels.CLIENT, ProfileLabels.SERVER, ProfileLabels.BOTH)) {
            final JsonNode totals = fork.path("sides").path(side);
            if (totals.isObject()) {
                final double contextSwitches = JsonFile.number(totals, "contextSwitches");
                final StoredProfile profile = new StoredProfile(
                        row,
                        side,
                        JsonFile.text(totals, "profiler"),
                        JsonFile.text(totals, "fallbackReason"),
                        JsonFile.number(totals, "nsPerSample") / messages,
                        contextSwitches < 0 ? Double.NaN : contextSwitches / messages,
                        JsonFile.number(totals, "allocatedBytes") / messages,
                        new HashMap<>(),
                        new HashMap<>());
                readStacks(
                        files.file(file.name().replaceFirst("\\.json$", '-' + side + ".collapsed")), messages, profile);
                sides.add(profile);
            }
        }
        return sides;
    }

    private void readStacks(final RunFile file, final double messages, final StoredProfile profile) {
        final ByteArrayOutputStream line = new ByteArrayOutputStream();
        final byte[] buffer = new byte[8 << 10];
        int lineNumber = 1;
        try (InputStream in = file.open()) {
            for (int length = in.read(buffer); length >= 0; length = in.read(buffer)) {
                int start = 0;
                for (int i = 0; i < length; i++) {
                    if (buffer[i] == '\n') {
                        line.write(buffer, start, i - start);
                        if (!addStack(line.toString(StandardCharsets.UTF_8), messages, profile)) {
                            throw file.invalid("line " + lineNumber + " is not a collapsed stack");
                        }
                        line.reset();
                        lineNumber++;
                        start = i + 1;
                    }
                }
                line.write(buffer, start, length - start);
                if (line.size() > MAX_LINE_BYTES) {
                    throw file.invalid("line " + lineNumber + " is longer than 1 MiB");
                }
            }
        } catch (final IOException e) {
            throw file.invalid("cannot be read (" + e.getClass().getSimpleName() + ')', e);
        }
        if (line.size() > 0) {
            throw file.invalid("is truncated in line " + lineNumber);
        }
    }

    /** Adds a line of the form {@code ROOT;FRAME;FRAME NANOSECONDS}, and returns false if it has another form. */
    private boolean addStack(final String line, final double messages, final StoredProfile profile) {
        final int spaceIndex = line.lastIndexOf(' ');
        final String cpuNs = line.substring(spaceIndex + 1);
        final List<String> frames =
                List.of(line.substring(0, Math.max(0, spaceIndex)).split(";", -1));
        final boolean isWork = frames.get(0).equals(ProfileLabels.WORK);
        if (!CPU_TIME.matcher(cpuNs).matches()
                || frames.size() < 2
                || !(isWork || frames.get(0).equals(ProfileLabels.EMPTY_POLLS))) {
            return false;
        }
        final List<String> stack = frames.subList(Math.max(1, frames.size() - MAX_DEPTH), frames.size()).stream()
                .map(this::intern)
                .toList();
        files.budget().reserve(ENTRY_BYTES + FRAME_BYTES * stack.size());
        (isWork ? profile.workNs() : profile.emptyPollNs()).merge(stack, Long.parseLong(cpuNs) / messages, Double::sum);
        return true;
    }

    private String intern(final String frame) {
        return frameNames.computeIfAbsent(frame.substring(0, Math.min(frame.length(), MAX_FRAME_LENGTH)), name -> {
            files.budget().reserve(ENTRY_BYTES + 2L * name.length());
            return name;
        });
    }
}
