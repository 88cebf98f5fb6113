package io.fizeau.results.profile;

import io.fizeau.results.compare.Scenario;
import io.fizeau.results.compare.ScenarioMember;
import io.fizeau.results.run.ProfileReader;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.StoredProfile;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The profiles of a run by row. They are read separately from its forks, and enter no verdict. Immutable. */
public final class RunProfiles {
    private final Map<RowKey, List<SideProfile>> sidesByRow = new HashMap<>();
    private final List<StoredProfile> profiles;
    private final List<String> problems;

    /** Reads the profiles of a run, if it has any. */
    public RunProfiles(final Run run) {
        final ProfileReader reader = new ProfileReader(run.files());
        profiles = reader.profiles();
        problems = reader.problems();
        profiles.stream()
                .collect(Collectors.groupingBy(
                        profile -> List.of(profile.row(), profile.side()), LinkedHashMap::new, Collectors.toList()))
                .values()
                .forEach(forks -> sidesByRow
                        .computeIfAbsent(forks.get(0).row(), row -> new ArrayList<>())
                        .add(new SideProfile(forks)));
    }

    /** Returns the rows of a scenario that have a profile. */
    public List<ScenarioMember> members(final Scenario scenario) {
        return scenario.members().stream()
                .filter(member -> sidesByRow.containsKey(member.key()))
                .toList();
    }

    /** Returns the profiles of a row, the client's first. */
    public List<SideProfile> sides(final RowKey row) {
        return sidesByRow.getOrDefault(row, List.of());
    }

    /** Returns the profile of the same side of a row's baseline, if both have enough forks for a comparison. */
    public Optional<SideProfile> baseline(final ScenarioMember member, final SideProfile profile) {
        return member.baseline().stream()
                .flatMap(row -> sides(row).stream())
                .filter(baseline -> baseline.side().equals(profile.side()) && FrameChange.canCompare(baseline, profile))
                .findFirst();
    }

    /** Returns the names of the profilers; empty if there is no profile. */
    public List<String> profilers() {
        return profiles.stream().map(StoredProfile::profiler).distinct().toList();
    }

    /** Returns why async-profiler could not be used, if any process fell back to JFR. */
    public Optional<String> fallbackReason() {
        return profiles.stream()
                .map(StoredProfile::fallbackReason)
                .filter(reason -> !reason.isEmpty())
                .findFirst();
    }

    /** Returns one line for each reason why a fork has no profile. */
    public List<String> problems() {
        return problems;
    }
}
