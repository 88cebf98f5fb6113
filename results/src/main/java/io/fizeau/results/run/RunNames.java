package io.fizeau.results.run;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Gives each of several runs a short, unique name. Runs to which the user gave one name form a side, and are numbered.
 * Any other run is a side of its own. It is named by its label, by what differs among the runs with that label, and
 * finally by its path or, if the paths are long, by its start time. Stateless.
 */
public final class RunNames {
    private static final int COMMIT_LENGTH = 7;
    private static final int MAX_PATH_LENGTH = 16;
    /** The lengths of an ISO 8601 time up to the day, the minute and the second. */
    private static final List<Integer> TIME_LENGTHS = List.of(10, 16, 19);

    /** The properties that can name a run, in order of preference. An unknown property is empty. */
    private static final List<Function<Manifest, String>> PROPERTIES = List.of(
            Manifest::label,
            manifest -> HostDescription.of(manifest.host()).cpu(),
            manifest -> HostDescription.of(manifest.host()).cpuCount(),
            RunNames::jdk,
            manifest -> JvmDescription.of(manifest.jvm()).collector(),
            RunNames::shortCommit,
            manifest -> HostDescription.of(manifest.host()).kernel());

    private RunNames() {}

    /**
     * Returns the names of the runs, in their order.
     *
     * @param manifests the manifest of each run; see {@link RunReader#readManifest}.
     */
    public static List<RunName> of(final List<RunArgument> runs, final List<Manifest> manifests) {
        final Map<Integer, String> derivedNames = new HashMap<>();
        final List<Integer> unnamed = IntStream.range(0, runs.size())
                .filter(i -> runs.get(i).name().isEmpty())
                .boxed()
                .toList();
        derive(unnamed, 0, "", runs, manifests, derivedNames);
        final Map<String, Long> sideSizes =
                runs.stream().collect(Collectors.groupingBy(RunArgument::name, Collectors.counting()));
        final Set<String> usedNames = new HashSet<>(sideSizes.keySet());
        final List<RunName> names = new ArrayList<>();
        for (int i = 0; i < runs.size(); i++) {
            final String side = runs.get(i).name();
            if (side.isEmpty()) {
                // The name must be valid in NAME=RUN.
                final String derived = derivedNames.getOrDefault(i, "").replace('=', ':');
                final String name = usedNames.add(derived) ? derived : numbered(derived, 2, usedNames);
                names.add(new RunName(name, name));
            } else {
                names.add(
                        new RunName(sideSizes.getOrDefault(side, 0L) == 1 ? side : numbered(side, 1, usedNames), side));
            }
        }
        return names;
    }

    private static String numbered(final String name, final int firstNumber, final Set<String> usedNames) {
        int number = firstNumber;
        while (!usedNames.add(name + ' ' + number)) {
            number++;
        }
        return name + ' ' + number;
    }

    /** Names a group of runs that agree in all properties before the given one. */
    private static void derive(
            final List<Integer> group,
            final int propertyIndex,
            final String prefix,
            final List<RunArgument> runs,
            final List<Manifest> manifests,
            final Map<Integer, String> names) {
        if (group.size() == 1
                && (!prefix.isEmpty() || !manifests.get(group.get(0)).label().isEmpty())) {
            names.put(
                    group.get(0), prefix.isEmpty() ? manifests.get(group.get(0)).label() : prefix);
        } else if (propertyIndex == PROPERTIES.size()) {
            final List<String> suffixes = pathsOrTimes(
                    group.stream().map(i -> runs.get(i).location()).toList(),
                    group.stream().map(i -> manifests.get(i).startedAt()).toList());
            for (int i = 0; i < group.size(); i++) {
                final String suffix = suffixes.get(i);
                names.put(group.get(i), suffix.contains(prefix) ? suffix : join(prefix, suffix));
            }
        } else {
            final Map<String, List<Integer>> byValue = group.stream()
                    .collect(Collectors.groupingBy(
                            i -> PROPERTIES.get(propertyIndex).apply(manifests.get(i)),
                            LinkedHashMap::new,
                            Collectors.toList()));
            byValue.forEach((value, members) -> derive(
                    members,
                    propertyIndex + 1,
                    byValue.size() == 1 ? prefix : join(prefix, value),
                    runs,
                    manifests,
                    names));
        }
    }

    private static List<String> pathsOrTimes(final List<Path> locations, final List<String> startTimes) {
        final Map<Path, String> shortPaths = ShortNames.ofFiles(locations);
        final List<String> paths = locations.stream()
                .map(path -> shortPaths.getOrDefault(path, ""))
                .toList();
        for (final int length : TIME_LENGTHS) {
            if (startTimes.stream().anyMatch(time -> time.length() < length)) {
                break;
            }
            final int dayLength = TIME_LENGTHS.get(0);
            final boolean isOneDay =
                    startTimes.stream().allMatch(time -> time.regionMatches(0, startTimes.get(0), 0, dayLength));
            final int start = isOneDay && length > dayLength ? dayLength + 1 : 0;
            final List<String> times = startTimes.stream()
                    .map(time -> time.substring(start, length).replace('T', ' '))
                    .toList();
            if (Set.copyOf(times).size() == times.size()) {
                return paths.stream().allMatch(path -> path.length() <= MAX_PATH_LENGTH) ? paths : times;
            }
        }
        return paths;
    }

    private static String shortCommit(final Manifest manifest) {
        return Manifest.commit(manifest.build())
                .replaceFirst("^unavailable.*", "")
                .replaceFirst("^(\\p{XDigit}{" + COMMIT_LENGTH + "})\\p{XDigit}+", "$1");
    }

    private static String jdk(final Manifest manifest) {
        final String version = JvmDescription.of(manifest.jvm()).version();
        return version.isEmpty() ? "" : "JDK " + version;
    }

    private static String join(final String prefix, final String suffix) {
        return (prefix + ' ' + suffix).strip();
    }
}
