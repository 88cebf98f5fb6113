package io.fizeau.bench.coordinator.experiment;

import io.fizeau.bench.common.settings.SecretOptions;
import io.fizeau.transports.http.HttpUrl;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Names variants by the parts in which their URLs differ, such as {@code 8080} and {@code 8081}. Stateless. */
final class UrlNames {
    /** With a number, a name still fits the heading of a table. */
    private static final int MAX_LENGTH = 18;

    private UrlNames() {}

    /** Returns a distinct variant name for each URL. If the run is redacted, no name has a host or a part of a query. */
    static List<String> of(final List<String> urls, final boolean isRedacted) {
        final List<List<String>> parts =
                urls.stream().map(url -> parts(HttpUrl.parse(url), isRedacted)).toList();
        final List<String> names = parts.stream().map(own -> name(own, parts)).toList();
        if (Set.copyOf(names).size() == names.size()) {
            return names;
        }
        return IntStream.range(0, names.size())
                .mapToObj(i -> names.get(i) + '-' + (i + 1))
                .toList();
    }

    private static List<String> parts(final HttpUrl url, final boolean isRedacted) {
        final String target =
                isRedacted ? url.target().replaceFirst("\\?.*", "") : SecretOptions.maskQuery(url.target(), "");
        final String[] host = url.host().matches("[\\d.]+")
                ? new String[] {url.host()}
                : url.host().split("\\.", -1);
        return Stream.of(
                        Stream.of(url.scheme()),
                        Stream.of(host).filter(label -> !isRedacted),
                        Stream.of(url.port()),
                        Stream.of(target.split("[/?&]", -1)))
                .flatMap(stream -> stream)
                .filter(part -> !part.isEmpty())
                .toList();
    }

    /** A URL that has nothing of its own is named by its last part. */
    private static String name(final List<String> own, final List<List<String>> all) {
        final List<String> differences = own.stream()
                .filter(part -> !all.stream().allMatch(other -> other.contains(part)))
                .toList();
        final String text = (differences.isEmpty() ? own.get(own.size() - 1) : String.join("-", differences))
                .replaceAll("[^\\w.]+", "-")
                .replaceAll("^[-._]+|-$", "");
        return text.isEmpty() ? "server" : text.substring(0, Math.min(text.length(), MAX_LENGTH));
    }
}
