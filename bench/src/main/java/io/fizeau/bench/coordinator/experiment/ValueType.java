package io.fizeau.bench.coordinator.experiment;

import io.fizeau.core.error.TransportException;
import io.fizeau.results.cli.BundledFiles;
import io.fizeau.transports.link.impair.CapacityTraces;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * The syntax of a key's value, on the command line and in YAML. Immutable.
 *
 * @param fallback the value of a key that is not set.
 * @param hasDefault whether the fallback is a valid value, and not only a marker such as zero.
 * @param parser converts the texts, given the key's name for its error message; throws {@link TransportException}.
 * @param formatter the inverse of the parser: returns a scalar, a list or a map for YAML.
 * @param pathResolver returns a text of a file with its paths resolved, given the function that resolves one.
 */
record ValueType<T>(
        ValueArity arity,
        T fallback,
        boolean hasDefault,
        BiFunction<String, List<String>, T> parser,
        Function<T, Object> formatter,
        BiFunction<String, UnaryOperator<Path>, String> pathResolver) {
    static final ValueType<String> TEXT = single("", (name, text) -> text, text -> text);
    static final ValueType<List<String>> TEXTS =
            of(ValueArity.REPEATED, List.of(), (name, texts) -> List.copyOf(texts), texts -> texts);
    static final ValueType<List<String>> LIST =
            of(ValueArity.COMMA_SEPARATED, List.of(), TEXTS.parser, TEXTS.formatter);
    static final ValueType<Boolean> FLAG = of(
            ValueArity.FLAG,
            false,
            (name, texts) -> Boolean.valueOf(choose(name, texts.get(0), List.of("true", "false"))),
            flag -> flag);
    static final ValueType<Long> LONG =
            single(0L, (name, text) -> parseWhole(name, text, Long.MIN_VALUE, Long.MAX_VALUE), number -> number);

    static <T> ValueType<T> of(
            final ValueArity arity,
            final T fallback,
            final BiFunction<String, List<String>, T> parser,
            final Function<T, Object> formatter) {
        return new ValueType<>(arity, fallback, false, parser, formatter, (text, resolve) -> text);
    }

    static <T> ValueType<T> single(
            final T fallback, final BiFunction<String, String, T> parser, final Function<T, Object> formatter) {
        return of(ValueArity.SINGLE, fallback, (name, texts) -> parser.apply(name, texts.get(0)), formatter);
    }

    /** Returns the type of a list whose elements a parser must accept. */
    static ValueType<List<String>> listOf(final Consumer<String> check) {
        return of(
                ValueArity.COMMA_SEPARATED,
                List.of(),
                (name, texts) -> {
                    texts.forEach(check);
                    return List.copyOf(texts);
                },
                LIST.formatter);
    }

    static ValueType<Integer> count(final int min, final int max) {
        return single(0, (name, text) -> (int) parseWhole(name, text, min, max), number -> number);
    }

    /** Returns the type of a percentage, whose value is a fraction. */
    static ValueType<Double> percentage(final double minPercent, final double maxPercent) {
        return single(
                0.0,
                (name, text) -> OptionValues.parseFraction(name, text, minPercent, maxPercent),
                OptionValues::percentText);
    }

    static ValueType<Duration> duration(final Duration min, final Duration max) {
        return single(
                Duration.ZERO, (name, text) -> OptionValues.parseDuration(name, text, min, max), OptionValues::text);
    }

    static ValueType<String> oneOf(final String... choices) {
        return single("", (name, text) -> choose(name, text, List.of(choices)), text -> text);
    }

    ValueType<T> withDefault(final T value) {
        return new ValueType<>(arity, value, true, parser, formatter, pathResolver);
    }

    /** Returns a type that rewrites each text before it parses it. */
    ValueType<T> rewriting(final String regex, final String replacement) {
        return new ValueType<>(
                arity,
                fallback,
                hasDefault,
                (name, texts) -> parser.apply(
                        name,
                        texts.stream()
                                .map(text -> text.replaceFirst(regex, replacement))
                                .toList()),
                formatter,
                pathResolver);
    }

    /** Returns a type that reads a bare number as seconds, as wrk does. */
    ValueType<T> withUnitSeconds() {
        return rewriting("^\\d+$", "$0s");
    }

    ValueType<T> asPath() {
        return asPathIf((text, file) -> true);
    }

    ValueType<T> asPathIf(final BiPredicate<String, Path> condition) {
        return withResolver((text, resolve) -> {
            final Path file = resolve.apply(Path.of(text));
            return condition.test(text, file) ? file.toString() : text;
        });
    }

    /** Returns the type of a build, which may be a class path, an existing file, or no path at all. */
    ValueType<T> asBuild() {
        return withResolver((text, resolve) -> {
            final ClassPath resolved = ClassPath.parse(text).map(resolve);
            return resolved.namesCode() || Files.exists(Path.of(resolved.toString())) ? resolved.toString() : text;
        });
    }

    /** Returns the type of impairments, whose capacity traces are read at once and then known by their stored names. */
    static ValueType<List<String>> impairments() {
        return of(
                        ValueArity.COMMA_SEPARATED,
                        List.<String>of(),
                        (name, texts) -> texts.stream()
                                .map(text -> CapacityTraces.load(text, BundledFiles::locate))
                                .toList(),
                        LIST.formatter)
                .withResolver(CapacityTraces::load);
    }

    private ValueType<T> withResolver(final BiFunction<String, UnaryOperator<Path>, String> resolver) {
        return new ValueType<>(arity, fallback, hasDefault, parser, formatter, resolver);
    }

    private static long parseWhole(final String name, final String text, final long min, final long max) {
        final String allowed = "whole numbers" + (min == Long.MIN_VALUE ? "" : " from " + min)
                + (max >= Integer.MAX_VALUE ? "" : " to " + max);
        try {
            final long number = Long.parseLong(text);
            if (number < min || number > max) {
                throw OptionValues.notAllowed(name, text, allowed);
            }
            return number;
        } catch (final NumberFormatException e) {
            throw OptionValues.notAllowed(name, text, allowed);
        }
    }

    private static String choose(final String name, final String text, final List<String> choices) {
        return choices.stream()
                .filter(text::equalsIgnoreCase)
                .findFirst()
                .orElseThrow(() -> OptionValues.notAllowed(name, text, String.join(" or ", choices)));
    }
}
