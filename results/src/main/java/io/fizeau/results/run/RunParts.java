package io.fizeau.results.run;

import io.fizeau.results.document.Json;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Merges the parts of a run in memory. A part holds the results of one job of Slurm or of a CI matrix, and is stored in
 * {@code parts/NUMBER}. Each part consists of whole rounds, so paired forks ran on the same hosts. In a sweep, each
 * part performs an independent search. The parts of a jar's run have different benchmarks, and share their round numbers. Not thread-safe.
 */
public final class RunParts {
    static final String JOB = "job.json";
    private static final String MANIFEST = "manifest.json";
    private static final String PARTS = "parts";
    private static final String FORKS = "forks";
    private static final String INDEX = "index";
    private static final String ROUNDS = "rounds";
    private static final String ROUND = "round";
    private static final String TRANSPORTS = "transports";
    private static final String VARIANTS = "variants";
    private static final String SCENARIOS = "scenarios";
    private static final String SWEEP = "sweep";
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    private static final Pattern PART_MANIFEST = Pattern.compile("(parts/(\\d{1,9})/[^/]+/)manifest\\.json");

    /** Describes the host of a part's server. */
    private static final Pattern HOST_MANIFEST = Pattern.compile("parts/\\d{1,9}/[^/]+/remote/manifest\\.json");

    /** Optional stopping biases confidence intervals. */
    private static final ForkFinding UNFINISHED =
            new ForkFinding("PART_INCOMPLETE", ForkImpact.DISTORTION, "part incomplete", "its part has not finished");

    private final RunFiles files;
    private final JsonNode job;
    private final int plannedCount;
    private final List<Part> startedParts = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();

    /** One part of the run. Its directory is relative to the run and ends with a slash. */
    private record Part(int number, String directory, JsonNode manifest) {}

    /**
     * Reads the manifests of the parts that have begun. A damaged part is skipped and listed in {@link #problems}.
     *
     * @throws ResultsException if the run has no parts, or it exceeds its memory budget.
     */
    public RunParts(final RunFiles files) {
        if (!isSubmitted(files)) {
            throw new ResultsException(files.location(), "has no parts: it ran without --slurm or --part");
        }
        this.files = files;
        this.job = JsonFile.read(files.file(JOB));
        this.plannedCount = job.path(PARTS).asInt(0);
        if (plannedCount < 1) {
            throw files.file(JOB).invalid("is damaged: \"parts\" must be a positive number");
        }
        for (final RunFile file : files.list(PARTS + '/')) {
            final Matcher matcher = PART_MANIFEST.matcher(file.name());
            if (matcher.matches()) {
                readPart(file, Integer.parseInt(matcher.group(2)), matcher.group(1));
            } else if (file.fileName().equals(MANIFEST)
                    && !HOST_MANIFEST.matcher(file.name()).matches()) {
                files.ignored().add(file.name(), "not in parts/NUMBER/RUN");
            }
        }
        files.budget().checkLimit();
        startedParts.sort(Comparator.comparingInt(Part::number));
    }

    /** Returns whether the run consists of parts. */
    public static boolean isSubmitted(final RunFiles files) {
        return !files.isSingleFile() && files.contains(JOB);
    }

    private void readPart(final RunFile file, final int number, final String directory) {
        try {
            final JsonNode manifest = JsonFile.read(file, Manifest.SCHEMA);
            if (!manifest.path(FORKS).valueStream().allMatch(JsonNode::isObject)) {
                throw file.invalid("is damaged: each entry of \"forks\" must be an object");
            }
            startedParts.add(new Part(number, directory, manifest));
        } catch (final ResultsException e) {
            problems.add(e.messageRelativeTo(files.location()));
        }
    }

    /** Returns one line for each file that could not be read. */
    public List<String> problems() {
        return List.copyOf(problems);
    }

    /** Returns the number of planned parts. */
    public int plannedCount() {
        return plannedCount;
    }

    /** Returns the number of parts that have started. */
    public int startedCount() {
        return startedParts.size();
    }

    /** Returns the numbers of the first parts that have not started, at most ten. */
    public List<Integer> missingParts() {
        return IntStream.range(0, plannedCount)
                .filter(number -> startedParts.stream().noneMatch(part -> part.number() == number))
                .limit(10)
                .boxed()
                .toList();
    }

    /** Returns the number of complete parts. */
    public int completeCount() {
        return (int) startedParts.stream()
                .filter(part -> part.manifest().path("complete").asBoolean(false) && part.number() < plannedCount)
                .map(Part::number)
                .distinct()
                .count();
    }

    /** Returns the merged manifest; throws a {@link ResultsException} if no part can be read. */
    JsonNode manifest() {
        if (startedParts.isEmpty()) {
            throw new ResultsException(
                    files.location(),
                    problems.isEmpty() ? "has no results yet: see 'fizeau show --progress'" : problems.get(0));
        }
        // A part that had nothing to measure knows neither the JVMs nor the stopping rule.
        final List<JsonNode> manifests = startedParts.stream()
                .map(Part::manifest)
                .sorted(Comparator.comparing(manifest -> manifest.path(FORKS).isEmpty()))
                .toList();
        final int completeCount = completeCount();
        final ObjectNode merged = shallowCopy(manifests.get(0));
        merged.put("byHostState", false); // each part has its own host
        merged.put("complete", completeCount == plannedCount);
        merged.put(
                "incompleteReason",
                completeCount == plannedCount ? "" : completeCount + " of " + plannedCount + " parts are complete");
        merged.put(
                "endedAt",
                fieldValues(manifests, "endedAt").max(Comparator.naturalOrder()).orElse(""));
        merged.put(
                "startedAt",
                fieldValues(manifests, "startedAt")
                        .min(Comparator.naturalOrder())
                        .orElse(""));
        final boolean isDivided = JsonFile.text(merged, "topology").equals(JarRows.TOPOLOGY);
        merged.set(ROUNDS, rounds(manifests, isDivided));
        if (isDivided) {
            mergeBenchmarkShares(merged, manifests);
        }
        shareJvms(merged, manifests);
        merged.set(TRANSPORTS, transports(manifests));
        merged.set(VARIANTS, variants(manifests));
        merged.putArray(SCENARIOS)
                .addAll(manifests.stream()
                        .flatMap(manifest -> manifest.path(SCENARIOS).valueStream())
                        .distinct()
                        .toList());
        mergeSweeps(merged);
        final ArrayNode forks = merged.putArray(FORKS);
        int firstRound = 0;
        for (final Part part : startedParts) {
            final int nextRound = addForks(forks, part, firstRound, isDivided);
            firstRound = isDivided ? 0 : nextRound;
        }
        return merged;
    }

    /** A divided run counts all rounds as finished, because {@link #addForks} marks the forks of its unfinished parts. */
    private static ObjectNode rounds(final List<JsonNode> manifests, final boolean isDivided) {
        int planned = 0;
        int finished = 0;
        for (final JsonNode manifest : manifests) {
            final int partPlanned = manifest.path(ROUNDS).path("planned").asInt(0);
            planned = isDivided ? Math.max(planned, partPlanned) : planned + partPlanned;
            finished += manifest.path(ROUNDS).path("finished").asInt(0);
        }
        return shallowCopy(manifests.get(0).path(ROUNDS))
                .put("planned", planned)
                .put("finished", isDivided ? planned : finished);
    }

    /** Keeps the first reason to stop other than a verdict. A jar that was rebuilt during the job makes the run incomplete. */
    private static void mergeBenchmarkShares(final ObjectNode merged, final List<JsonNode> manifests) {
        for (final String array : List.of("skipped", "selectedParams")) {
            merged.putArray(array)
                    .addAll(manifests.stream()
                            .flatMap(manifest -> manifest.path(array).valueStream())
                            .distinct()
                            .toList());
        }
        manifests.stream()
                .filter(manifest -> !manifest.path(FORKS).isEmpty())
                .map(manifest -> manifest.path("stopping"))
                .filter(stopping ->
                        stopping.isObject() && !JsonFile.text(stopping, "state").equals(StoppingState.RESOLVED.name()))
                .findFirst()
                .ifPresent(stopping -> merged.set("stopping", stopping));
        for (final List<JsonNode> entries : groupElements(manifests, VARIANTS, "name")) {
            if (fieldValues(entries, "codeHash").distinct().count() > 1) {
                merged.put("complete", false)
                        .put(
                                "incompleteReason",
                                "the parts have different jars or baselines; give every job the same ones");
            }
        }
        if (manifests.stream()
                        .map(manifest -> JsonFile.texts(manifest.path("commandLine")).stream()
                                .dropWhile(word -> !word.equals("--"))
                                .toList())
                        .distinct()
                        .count()
                > 1) {
            merged.put("complete", false).put("incompleteReason", "the parts have different arguments after '--'");
        }
    }

    /**
     * Returns one entry per transport. An entry of a part in which the transport failed the TCK or was unavailable
     * takes precedence.
     */
    private static ArrayNode transports(final List<JsonNode> parents) {
        final ArrayNode merged = JSON.arrayNode();
        for (final List<JsonNode> entries : groupElements(parents, TRANSPORTS, "spec")) {
            merged.add(entries.stream()
                    .filter(entry -> !JsonFile.flag(entry, "available", true)
                            || JsonFile.text(entry.path("tck"), "verdict").equals("FAILED"))
                    .findFirst()
                    .orElse(entries.get(0)));
        }
        return merged;
    }

    private static ArrayNode variants(final List<JsonNode> manifests) {
        final ArrayNode merged = JSON.arrayNode();
        for (final List<JsonNode> entries : groupElements(manifests, VARIANTS, "name")) {
            final ObjectNode variant = shallowCopy(entries.get(0));
            shareJvms(variant, entries);
            merged.add(variant.set(TRANSPORTS, transports(entries)));
        }
        return merged;
    }

    /** Keeps what the JVMs of all parts share. The parts of a jar's run have different benchmarks, and so their options. */
    private static void shareJvms(final ObjectNode merged, final List<JsonNode> parents) {
        parents.stream()
                .map(parent -> JsonFile.textMap(parent.path("jvm")))
                .filter(jvm -> !jvm.isEmpty())
                .reduce(JvmDescription::sharedEntries)
                .ifPresent(jvm -> merged.set("jvm", Json.MAPPER.valueToTree(jvm)));
    }

    /** Groups the elements of the named array of all parents by the value of a field. */
    private static List<List<JsonNode>> groupElements(
            final List<JsonNode> parents, final String arrayName, final String fieldName) {
        return List.copyOf(parents.stream()
                .flatMap(parent -> parent.path(arrayName).valueStream())
                .collect(Collectors.groupingBy(
                        element -> JsonFile.text(element, fieldName), LinkedHashMap::new, Collectors.toList()))
                .values());
    }

    private void mergeSweeps(final ObjectNode merged) {
        final ArrayNode brackets = JSON.arrayNode();
        for (final Part part : startedParts) {
            final JsonNode sweep = part.manifest().path(SWEEP);
            if (sweep.isObject()) {
                sweep.path("brackets")
                        .forEach(bracket -> brackets.add(shallowCopy(bracket).put("part", part.number())));
                merged.set(SWEEP, shallowCopy(sweep).set("brackets", brackets));
            }
        }
    }

    /** Returns a shallow copy of an object node, or an empty object if the node is not an object. */
    private static ObjectNode shallowCopy(final JsonNode node) {
        final ObjectNode copy = JSON.objectNode();
        node.properties().forEach(field -> copy.set(field.getKey(), field.getValue()));
        return copy;
    }

    private static Stream<String> fieldValues(final List<JsonNode> manifests, final String name) {
        return manifests.stream().map(manifest -> manifest.path(name).asString(""));
    }

    /** Appends the forks of a part and returns the first round of the next part. */
    private static int addForks(final ArrayNode forks, final Part part, final int firstRound, final boolean isDivided) {
        final JsonNode manifest = part.manifest();
        int nextRound = firstRound;
        for (final JsonNode partFork : manifest.path(FORKS)) {
            final ObjectNode fork = shallowCopy(partFork);
            final int round = firstRound + fork.path(ROUND).asInt(0);
            final String file = fork.path("file").asString("");
            fork.put(INDEX, forks.size());
            fork.put(ROUND, round);
            fork.put("file", file.isEmpty() ? "" : part.directory() + file);
            fork.set(
                    "notes",
                    shallowCopy(fork.path("notes"))
                            .put(Notes.PART.name(), part.number())
                            .put(
                                    Notes.PART_HOST.name(),
                                    manifest.path("host").path("hostName").asString("")));
            if (isDivided && !manifest.path("complete").asBoolean(false)) {
                final ArrayNode findings = fork.putArray("findings").add(Json.MAPPER.<JsonNode>valueToTree(UNFINISHED));
                partFork.path("findings").forEach(findings::add);
            }
            forks.add(fork);
            nextRound = Math.max(nextRound, round + 1);
        }
        return nextRound;
    }

    /** Returns the Slurm job ids. */
    public List<String> jobIds() {
        return JsonFile.texts(job.path("jobs"));
    }
}
