package io.fizeau.transports.link.impair;

import io.fizeau.core.error.TransportException;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Reads capacity traces in the format of Mahimahi's {@code mm-link} (Netravali et al., USENIX ATC 2015): each line is the time, in
 * milliseconds, of an opportunity to deliver one full frame. The last time is the period.
 *
 * <p>An impairment refers to a trace by its <em>stored name</em>, which contains a hash of the content, such as {@code
 * lte-1a2b3c.trace}. This process keeps each trace that it has read, so that name needs no file. Thread-safe.
 */
public final class CapacityTraces {

    static final String MARK = "@";

    private static final Pattern REFERENCE = Pattern.compile("(?<=rate=@)[^:]+");
    private static final long MAX_FILE_BYTES = 64 << 20;
    private static final int MAX_TIME_MS = 86_400_000;
    private static final int MAX_QUOTED_LENGTH = 20;
    private static final String BYTE_ORDER_MARK = "\uFEFF";
    private static final int HASH_BYTES = 3;
    private static final Map<String, Trace> BY_STORED_NAME = new ConcurrentHashMap<>();

    private record Trace(RateSchedule schedule, String content) {}

    private CapacityTraces() {}

    /**
     * Reads the traces of an impairment, and returns its text with their stored names.
     *
     * @param resolver returns the file that a path refers to.
     * @throws TransportException if a file is unreadable or malformed. The message names its line.
     */
    public static String load(final String impairment, final UnaryOperator<Path> resolver) {
        return REFERENCE
                .matcher(impairment)
                .replaceAll(file -> Matcher.quoteReplacement(
                        read(file.group(), resolver).text().substring(MARK.length())));
    }

    /** Returns the content of each trace of an impairment, by stored name. */
    public static Map<String, String> contents(final Impairment impairment) {
        return REFERENCE
                .matcher(impairment.text())
                .results()
                .map(MatchResult::group)
                .distinct()
                .collect(Collectors.toMap(
                        name -> name,
                        name -> Objects.requireNonNull(BY_STORED_NAME.get(name)).content()));
    }

    static RateSchedule read(final String file) {
        return read(file, UnaryOperator.identity());
    }

    private static RateSchedule read(final String file, final UnaryOperator<Path> resolver) {
        final Trace known = BY_STORED_NAME.get(file);
        if (known != null) {
            return known.schedule();
        }
        final Path path = resolver.apply(Path.of(file));
        final int[] timesMs = parse(path);
        final String content =
                Arrays.stream(timesMs).mapToObj(time -> time + "\n").collect(Collectors.joining());
        return BY_STORED_NAME
                .computeIfAbsent(
                        storedName(path, content),
                        name -> new Trace(RateSchedule.ofTrace(MARK + name, timesMs), content))
                .schedule();
    }

    private static String storedName(final Path file, final String content) {
        try {
            final byte[] hash =
                    MessageDigest.getInstance("SHA-256").digest(content.getBytes(StandardCharsets.US_ASCII));
            final String name = file.getFileName()
                    .toString()
                    .replaceFirst("(?i)(-\\p{XDigit}{6})?\\.trace$", "")
                    .replaceAll("[^\\w.-]", "_");
            return name + '-' + HexFormat.of().formatHex(hash, 0, HASH_BYTES) + ".trace";
        } catch (final NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    private static int[] parse(final Path file) {
        final IntStream.Builder timesMs = IntStream.builder();
        int previousMs = 0;
        int number = 0;
        try (BufferedReader in = open(file)) {
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                number++;
                final String text = line.replace(BYTE_ORDER_MARK, "").strip();
                if (!text.isEmpty()) {
                    previousMs = parseLine(text, previousMs, file, number);
                    timesMs.add(previousMs);
                }
            }
        } catch (final CharacterCodingException e) {
            throw TransportException.badRequest("the trace " + file + " is not UTF-8 text: save it as UTF-8", e);
        } catch (final IOException e) {
            throw TransportException.badRequest("the trace " + file + " cannot be read: " + e.getMessage(), e);
        }
        if (previousMs == 0) {
            throw TransportException.badRequest(file + ":" + Math.max(1, number)
                    + (number == 0
                            ? ": the trace is empty"
                            : ": a trace must end with a time above 0 ms, which is its period"));
        }
        return timesMs.build().toArray();
    }

    private static BufferedReader open(final Path file) throws IOException {
        if (!Files.isRegularFile(file) || Files.size(file) > MAX_FILE_BYTES) {
            throw new IOException(
                    Files.isRegularFile(file)
                            ? "it exceeds " + (MAX_FILE_BYTES >> 20) + " MiB"
                            : "there is no such file");
        }
        return Files.newBufferedReader(file);
    }

    private static int parseLine(final String line, final int previousMs, final Path file, final int number) {
        final int timeMs =
                line.length() <= 9 && line.chars().allMatch(c -> c >= '0' && c <= '9') ? Integer.parseInt(line) : -1;
        if (timeMs < 0 || timeMs > MAX_TIME_MS) {
            throw TransportException.badRequest(file + ":" + number + ": '"
                    + line.substring(0, Math.min(line.length(), MAX_QUOTED_LENGTH))
                            .replaceAll("[^ -~]", "?") + "' is not a time in whole milliseconds, from 0 to "
                    + MAX_TIME_MS + ": a trace has one line for each delivery opportunity");
        }
        if (timeMs < previousMs) {
            throw TransportException.badRequest(file + ":" + number + ": " + timeMs + " ms precedes the " + previousMs
                    + " ms before it: sort the times");
        }
        return timeMs;
    }
}
