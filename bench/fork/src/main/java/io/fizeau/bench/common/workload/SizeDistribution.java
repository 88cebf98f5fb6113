package io.fizeau.bench.common.workload;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.message.BenchmarkFrame;
import io.fizeau.core.random.SplitMix64;
import io.fizeau.core.settings.Quantity;
import io.fizeau.results.suite.SizeClass;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A seeded distribution of request and response sizes. Immutable.
 *
 * <pre>{@code
 * 200/4KiB                   200 B requests and 4,096 B responses
 * 200/1k-16k                 responses from 1,024 to 16,384 B, log-uniform
 * 64@90%+64k/64@10%:seed=7   a mix; without a response size, the server echoes the request
 * }</pre>
 */
public final class SizeDistribution implements MessageSizes {
    private static final long DEFAULT_SEED = 42;
    private static final BigDecimal HUNDRED = BigDecimal.valueOf(100);
    private static final Pattern SEED = Pattern.compile("(.*):seed=(-?\\d{1,18})");
    private static final Pattern COMPONENT = Pattern.compile("([^/@]+)(?:/([^/@]+))?(?:@(\\d[^/@]*))?");

    // Each message has three independent random numbers.
    private static final int COMPONENT_DRAW = 0;
    private static final int REQUEST_DRAW = 1;
    private static final int RESPONSE_DRAW = 2;
    private static final int DRAWS = 3;

    private final Component[] components;
    private final double[] cumulativeFractions;
    private final long seed;
    private final long mixedSeed;
    private final SizeBounds bounds;

    private SizeDistribution(final List<Component> components, final long seed) {
        this.components = components.toArray(Component[]::new);
        this.cumulativeFractions = new double[components.size()];
        double fraction = 0;
        for (int i = 0; i < cumulativeFractions.length; i++) {
            fraction += components.get(i).percent.doubleValue() / HUNDRED.doubleValue();
            cumulativeFractions[i] = fraction;
        }
        this.seed = seed;
        this.mixedSeed = SplitMix64.mix(seed);
        this.bounds = boundsOf(components);
    }

    /**
     * Parses one value of {@code --sizes}.
     *
     * @throws TransportException if it is malformed or a size is out of range.
     */
    public static SizeDistribution parse(final String text) {
        final Matcher seed = SEED.matcher(text);
        final List<Component> components = new ArrayList<>();
        for (final String component : (seed.matches() ? seed.group(1) : text).split("\\+", -1)) {
            components.add(parseComponent(text, component.strip()));
        }
        if (components.stream()
                                .map(Component::percent)
                                .reduce(BigDecimal.ZERO, BigDecimal::add)
                                .compareTo(HUNDRED)
                        != 0
                || components.stream().anyMatch(component -> component.percent.signum() == 0)) {
            throw error(text, "needs percentages above 0 that add up to 100, as in 64@90%+64KiB@10%");
        }
        final SizeDistribution distribution =
                new SizeDistribution(components, seed.matches() ? Long.parseLong(seed.group(2)) : DEFAULT_SEED);
        if (seed.matches() && distribution.bounds.isConstant()) {
            throw error(text, "has constant sizes, so its seed has no effect");
        }
        if (distribution.singleSizeBytes().isEmpty()
                && components.stream().anyMatch(component -> component.minBytes() < BenchmarkFrame.HEADER_BYTES)) {
            throw error(
                    text, "has a size below " + BenchmarkFrame.HEADER_BYTES + " B, the length of the message header");
        }
        return distribution;
    }

    /** Returns the length if all requests and responses have the same one, and otherwise empty. */
    public OptionalInt singleSizeBytes() {
        return bounds.isConstant() && bounds.isEcho() ? OptionalInt.of(bounds.maxBytes()) : OptionalInt.empty();
    }

    /** Returns the canonical text, with sizes in bytes. {@link #parse} accepts it. */
    public String text() {
        return List.of(components).stream()
                        .map(component -> component.text(components.length > 1))
                        .collect(Collectors.joining("+"))
                + (seed == DEFAULT_SEED ? "" : ":seed=" + seed);
    }

    @Override
    public int requestBytes(final long sequence) {
        return component(sequence).request.sample(uniform(sequence, REQUEST_DRAW));
    }

    @Override
    public int responseBytes(final long sequence) {
        final SizeRange response = component(sequence).response;
        return response == null ? requestBytes(sequence) : response.sample(uniform(sequence, RESPONSE_DRAW));
    }

    @Override
    public SizeBounds bounds() {
        return bounds;
    }

    @Override
    public SizeDistribution inRound(final int round) {
        return new SizeDistribution(List.of(components), seed + round);
    }

    private Component component(final long sequence) {
        final double uniform = uniform(sequence, COMPONENT_DRAW);
        int index = 0;
        while (index < components.length - 1 && uniform > cumulativeFractions[index]) {
            index++;
        }
        return components[index];
    }

    private double uniform(final long sequence, final int draw) {
        return SplitMix64.uniform(SplitMix64.mix(mixedSeed + SplitMix64.mix(sequence * DRAWS + draw)));
    }

    private static SizeBounds boundsOf(final List<Component> components) {
        final Set<SizeClass> classes = EnumSet.noneOf(SizeClass.class);
        int maxRequestBytes = 0;
        int maxResponseBytes = 0;
        for (final Component component : components) {
            final SizeRange request = component.request;
            final SizeRange response = component.responseRange();
            classes.addAll(EnumSet.range(
                    SizeClass.of(request.minBytes, response.minBytes),
                    SizeClass.of(request.maxBytes, response.maxBytes)));
            maxRequestBytes = Math.max(maxRequestBytes, request.maxBytes);
            maxResponseBytes = Math.max(maxResponseBytes, response.maxBytes);
        }
        final Component first = components.get(0);
        return new SizeBounds(
                maxRequestBytes,
                maxResponseBytes,
                components.stream().allMatch(component -> component.response == null),
                components.size() == 1
                        && first.request.isConstant()
                        && first.responseRange().isConstant(),
                List.copyOf(classes));
    }

    private static Component parseComponent(final String text, final String component) {
        final Matcher matcher = COMPONENT.matcher(component);
        if (!matcher.matches()) {
            throw syntaxError(text);
        }
        final SizeRange request = parseRange(text, matcher.group(1));
        final SizeRange response = matcher.group(2) == null ? null : parseRange(text, matcher.group(2));
        return new Component(
                request,
                request.isConstant() && request.equals(response) ? null : response,
                matcher.group(3) == null
                        ? HUNDRED
                        : Quantity.PERCENTAGE.parse(matcher.group(3)).orElseThrow(() -> syntaxError(text)));
    }

    private static SizeRange parseRange(final String text, final String range) {
        final String[] limits = range.split("-", 2);
        final int minBytes = parseSize(text, limits[0]);
        final int maxBytes = parseSize(text, limits[limits.length - 1]);
        if (minBytes > maxBytes) {
            throw error(text, "has the range " + range + ", whose first size must not exceed its second");
        }
        return new SizeRange(minBytes, maxBytes, StrictMath.log((maxBytes + 1.0) / minBytes));
    }

    private static int parseSize(final String text, final String size) {
        // Tables print a space before the unit.
        final String compactSize = size.strip().replaceFirst("(?<=\\d) (?=\\p{Alpha})", "");
        final long bytes = Quantity.BYTE_SIZE.parseLong(compactSize).orElseThrow(() -> syntaxError(text));
        if (bytes < 1 || bytes > SizeClass.MAX_BYTES) {
            throw error(text, "must be from 1 to " + SizeClass.MAX_BYTES + " bytes");
        }
        return (int) bytes;
    }

    private static TransportException syntaxError(final String text) {
        return error(
                text,
                "is malformed: use a size (256), REQUEST/RESPONSE (200/4KiB), a range (200/1KiB-16KiB) or a mix"
                        + " (64@90%+64KiB@10%)");
    }

    private static TransportException error(final String text, final String problem) {
        return TransportException.badRequest("--sizes " + text + ' ' + problem);
    }

    /** One part of a mix. Its response is null if the server echoes the request. */
    private record Component(SizeRange request, @Nullable SizeRange response, BigDecimal percent) {
        SizeRange responseRange() {
            return response == null ? request : response;
        }

        int minBytes() {
            return Math.min(request.minBytes, responseRange().minBytes);
        }

        String text(final boolean hasPercent) {
            return request.text()
                    + (response == null ? "" : '/' + response.text())
                    + (hasPercent ? '@' + Quantity.PERCENTAGE.format(percent) : "");
        }
    }

    /** A log-uniform distribution with inclusive limits. */
    private record SizeRange(int minBytes, int maxBytes, double logWidth) {
        boolean isConstant() {
            return minBytes == maxBytes;
        }

        int sample(final double uniform) {
            return isConstant() ? minBytes : Math.min(maxBytes, (int) (minBytes * Math.exp(uniform * logWidth)));
        }

        String text() {
            return isConstant() ? Integer.toString(minBytes) : minBytes + "-" + maxBytes;
        }
    }
}
