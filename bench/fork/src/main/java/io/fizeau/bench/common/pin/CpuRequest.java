package io.fizeau.bench.common.pin;

import io.fizeau.core.error.TransportException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * A value of {@code clientCpu} or {@code serverCpu}: {@code auto}, {@code none}, or an ordered list such as {@code 40},
 * {@code 40-43} or {@code 44+40-42}. A plus joins the ranges, because JMH splits a parameter at commas. Immutable.
 *
 * @param isAuto whether Fizeau chooses the CPU of the measuring thread.
 * @param cpus the named CPUs, that of the measuring thread first.
 * @param workerCpuCount the N of a server's suffix {@code :N}; 0 without a suffix.
 */
public record CpuRequest(boolean isAuto, List<Integer> cpus, int workerCpuCount) {
    /** The name of the client's parameter. */
    public static final String CLIENT = "clientCpu";

    /** The name of the server's parameter. */
    public static final String SERVER = "serverCpu";

    private static final String RANGE = "\\d{1,5}(?:-\\d{1,5})?";
    private static final Pattern SYNTAX =
            Pattern.compile("none|(auto|" + RANGE + "(?:\\+" + RANGE + "){0,511})(?::([1-9]\\d{0,3}))?");

    /** Copies the list. */
    public CpuRequest {
        cpus = List.copyOf(cpus);
    }

    /**
     * Parses a value, without regard to any host.
     *
     * @param name {@value #CLIENT} or {@value #SERVER}.
     * @throws TransportException if the value is malformed.
     */
    public static CpuRequest parse(final String name, final String text) {
        final Matcher matcher = SYNTAX.matcher(text);
        final boolean isServer = name.equals(SERVER);
        if (!matcher.matches() || (matcher.group(2) != null && !isServer)) {
            throw TransportException.badRequest(name + '=' + text
                    + " must be auto, none, a CPU number, or a list such as 4-7 or 4+6"
                    + (isServer ? ", or auto:N for N CPUs" : ""));
        }
        final boolean isAuto = CpuPlacement.AUTO.equals(matcher.group(1));
        final List<Integer> cpus =
                isAuto || matcher.group(1) == null ? List.of() : parseList(name + '=' + text, matcher.group(1));
        final int count = matcher.group(2) == null ? 0 : Integer.parseInt(matcher.group(2));
        if (cpus.size() > 1 && count > cpus.size()) {
            throw TransportException.badRequest(name + '=' + text + " gives the workers " + count + " CPUs, but lists "
                    + cpus.size() + ": lower the count, or list more");
        }
        return new CpuRequest(isAuto, cpus, count);
    }

    private static List<Integer> parseList(final String setting, final String list) {
        final List<Integer> cpus = new ArrayList<>();
        for (final String range : list.split("\\+", -1)) {
            final String[] bounds = range.split("-", -1);
            final int first = Integer.parseInt(bounds[0]);
            final int last = Integer.parseInt(bounds[bounds.length - 1]);
            IntStream.rangeClosed(first, last).forEach(cpus::add);
            if (first > last || Set.copyOf(cpus).size() < cpus.size()) {
                throw TransportException.badRequest(
                        setting + " must name each CPU once, in ascending ranges: write another order as 7+4-6");
            }
        }
        return cpus;
    }

    /** Returns the value that names the given CPUs in ascending order. */
    public static String text(final CpuSet cpus) {
        return cpus.toString().replace(',', '+');
    }

    /** Returns the named CPU of the measuring thread. */
    OptionalInt first() {
        return cpus.stream().mapToInt(Integer::intValue).findFirst();
    }

    /** Returns the named CPUs of the transport's threads. */
    List<Integer> rest() {
        return cpus.stream().skip(1).toList();
    }
}
