package io.fizeau.bench;

import static com.tngtech.archunit.base.DescribedPredicate.alwaysTrue;
import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.domain.JavaFieldAccess;
import com.tngtech.archunit.core.domain.JavaMethodCall;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.fizeau.bench.agent.ForkExit;
import io.fizeau.core.connection.BaseConnection;
import io.fizeau.core.layer.LayeredConnection;
import io.fizeau.core.transport.Connection;
import io.fizeau.transports.link.HeartbeatInputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/**
 * Checks the dependency directions across core, transports and bench. A rule for a package without classes fails unless
 * the package is in {@link #PLANNED}, so a misspelt or renamed package does not silently disable its rule.
 */
class ArchitectureTest {
    private static final String CORE = "io.fizeau.core.";
    private static final String COORDINATOR = "io.fizeau.bench.coordinator.";

    /** Planned packages that have no classes yet. Remove a package when its first class is added. */
    private static final Set<String> PLANNED = Set.of();

    /** Support packages that any transport may use, and that depend on no transport. */
    private static final String[] SHARED = {
        "io.fizeau.transports.file..",
        "io.fizeau.transports.framing..",
        "io.fizeau.transports.nio..",
        "io.fizeau.transports.blocking..",
        "io.fizeau.transports.keys..",
        "io.fizeau.transports.loop..",
        "io.fizeau.transports.socket..",
        "io.fizeau.transports.multicast..",
        "io.fizeau.transports.datagram..",
        "io.fizeau.transports.link..",
        "io.fizeau.transports.tls.engine.."
    };

    /** Excludes tests, the TCK and JMH-generated classes. */
    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .withImportOption(location -> !location.contains("/core/tck/"))
            .withImportOption(location -> !location.contains("/jmh_generated/"))
            .importPackages("io.fizeau.core", "io.fizeau.transports", "io.fizeau.bench", "io.fizeau.studies");

    private static final JavaClasses RESULTS = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages("io.fizeau.results");

    @Test
    void shouldNotUseTheRecursiveDeletesOfLibraries() {
        assertThat(callers("org.agrona.IoUtil.(delete|ensureDirectoryIsRecreated)"
                        + "|.*[.](delete(Aeron)?Directory|deleteRecursively|cleanDirectory|forceDelete)"
                        + "|io.aeron.driver.MediaDriver.*[.](launch.*|dirDeleteOn.*)"))
                .as("use ScratchDirectory, OwnedFiles or DriverDirectory: see docs/architecture.md")
                .containsExactly("DriverDirectory");
    }

    /** A recursive delete must list a directory. The classes after the first two delete single files of their own. */
    @Test
    void shouldListAndDeleteFilesOnlyInAuditedClasses() {
        Set<String> classes = callers("java.nio.file.Files.(walk.*|list|find|newDirectoryStream)|java.io.File.list.*");
        classes.retainAll(callers("(java.nio.file.Files|java.io.File|org.agrona.IoUtil).delete.*"));

        assertThat(classes)
                .as("use ScratchDirectory or OwnedFiles: see docs/architecture.md")
                .contains("ScratchDirectory", "OwnedFiles")
                .isSubsetOf(
                        "ScratchDirectory",
                        "OwnedFiles",
                        "TckCache",
                        "PackedRun",
                        "PartFiles",
                        "Revision",
                        "RunFolder");
    }

    /** Returns the top-level classes of all modules that call or reference a method whose qualified name matches. */
    private static Set<String> callers(String regex) {
        Predicate<String> matches = Pattern.compile(regex).asMatchPredicate();
        return Stream.concat(CLASSES.stream(), RESULTS.stream())
                .filter(type -> type.getCodeUnitAccessesFromSelf().stream()
                        .anyMatch(access -> matches.test(access.getTargetOwner().getName() + '.' + access.getName())))
                .map(type -> type.getName().replaceAll(".*[.]|[$].*", ""))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @Test
    void shouldListAsPlannedOnlyWhatIsMissing() {
        assertThat(PLANNED).as("PLANNED names a package that exists by now").noneMatch(ArchitectureTest::exists);
    }

    @Test
    void shouldDependOnlyFromBenchToTransportsToCore() {
        noClasses()
                .that()
                .resideInAPackage("io.fizeau.core..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("io.fizeau.transports..", "io.fizeau.bench..")
                .check(CLASSES);
        noClasses()
                .that()
                .resideInAPackage("io.fizeau.transports..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("io.fizeau.bench..")
                .check(CLASSES);
    }

    @Test
    void shouldUseResultsInBenchOnly() {
        noClasses()
                .that()
                .resideInAnyPackage("io.fizeau.core..", "io.fizeau.transports..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("io.fizeau.results..")
                .check(CLASSES);
    }

    /** DuckDB is three times as large as everything else together. Only results.jar has it. */
    @Test
    void shouldNotBringDuckDb() {
        assertThat(getClass().getClassLoader().getResource("org/duckdb/DuckDBDriver.class"))
                .isNull();
    }

    @Test
    void shouldHaveNoPackageCycles() {
        slices().matching("io.fizeau.core.(*)..").should().beFreeOfCycles().check(CLASSES);
        slices().matching("io.fizeau.transports.(*)..")
                .should()
                .beFreeOfCycles()
                .check(CLASSES);
        slices().matching("io.fizeau.bench.(**)").should().beFreeOfCycles().check(CLASSES);
    }

    /** The packages of each process use only those of the processes that it starts. */
    @Test
    void shouldDependOnlyFromCoordinatorToForkToServer() {
        List<String> layers =
                List.of("coordinator", "engine", "suite", "fork|jmh", "server", "protocol", "common", "agent");
        assertThat(CLASSES.stream().map(JavaClass::getPackageName).filter(name -> name.startsWith("io.fizeau.bench.")))
                .allMatch(name -> name.split("[.]", -1)[3].matches(String.join("|", layers)));
        for (int i = 1; i < layers.size(); i++) {
            noClasses()
                    .that()
                    .resideInAnyPackage(benchPackages(layers.get(i)))
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(benchPackages(String.join("|", layers.subList(0, i))))
                    .check(CLASSES);
        }
    }

    @Test
    void shouldKeepTransportsAndSuitesOutOfTheEngine() {
        assertThat(dependencies("io.fizeau.bench.engine"))
                .filteredOn(name -> name.startsWith("io.fizeau."))
                .allMatch(name -> name.matches(
                        "io.fizeau.(bench.(engine|agent)|core.(host|random|process.DetachedShell)|results.(run|compare)).*"
                                + "|.*[.](RatioEstimate|Metric|MetricValue)"));
    }

    @Test
    void shouldLetNothingDependOnAStudy() {
        noClasses()
                .that()
                .resideOutsideOfPackage("io.fizeau.studies..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("io.fizeau.studies..")
                .check(CLASSES);
        slices().matching("io.fizeau.studies.(*)..")
                .should()
                .notDependOnEachOther()
                .check(CLASSES);
    }

    @Test
    void shouldUsePicocliOnlyInTheCommandLine() {
        noClasses()
                .that()
                .resideOutsideOfPackage(COORDINATOR + "cli")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("picocli..")
                .check(CLASSES);
    }

    @Test
    void shouldCreateTheEngineOnlyInThePipeline() {
        assertThat(callers("io.fizeau.bench.engine.Engine.<init>")).containsExactly("Engine", "Pipeline");
    }

    @Test
    void shouldDecideTheTimesOfAForkInOnePlace() {
        assertThat(callers(".*[.]ForkTiming.<init>")).containsExactly("ForkTiming", "TimingRules");
        assertThat(callers(".*Suites?([$].*)?[.]times")).allMatch(name -> name.matches("TimingRules|.*Suites?"));
        assertThat(callers(".*[.]PlannedTimes.isTooShort")).containsExactly("RowNotes", "ValidityRules");
        assertThat(callers(".*OptionsBuilder.(warmup|measurement)Time"))
                .as("the others set time slices, or measure no row")
                .containsExactly("CdsTraining", "ClientWarmUp", "ForkRunner", "ForkTiming");
    }

    @Test
    void shouldJudgeARateAndARowInOnePlace() {
        assertThat(callers(".*[.]SloCheck.<init>")).containsExactly("SloCheck");
        assertThat(callers(".*[.]Validity.<init>")).containsExactly("Validity");
        noClasses()
                .that()
                .resideInAPackage("..coordinator.sweep")
                .should()
                .dependOnClassesThat()
                .haveNameMatching("org.openjdk.jmh.results..*|.*[.](Saturation|OpenLoopMetrics|ForkMetrics|LinkLoad)")
                .check(CLASSES);
    }

    @Test
    void shouldChooseTheNotesInOnePlace() {
        assertThat(callers(".*[.]Validity.findings"))
                .as("the export writes all findings")
                .containsExactly("RowNote", "RunRecords");
    }

    @Test
    void shouldKeepTheSourcesIndependent() {
        assertThat(dependencies(COORDINATOR + "jar"))
                .isNotEmpty()
                .noneMatch(name -> name.startsWith(COORDINATOR + "runner."));
        assertThat(dependencies(COORDINATOR + "runner"))
                .isNotEmpty()
                .noneMatch(name -> name.startsWith(COORDINATOR + "jar."));
    }

    /** An option's field holds its initial value, or what picocli parsed. */
    @Test
    void shouldNotWriteToTheFieldOfAnOption() {
        List<JavaField> fields = Stream.concat(CLASSES.stream(), RESULTS.stream())
                .flatMap(type -> type.getFields().stream())
                .filter(field -> field.isAnnotatedWith(CommandLine.Option.class)
                        || field.isAnnotatedWith(CommandLine.Parameters.class))
                .toList();

        assertThat(fields)
                .isNotEmpty()
                .flatMap(JavaField::getAccessesToSelf)
                .filteredOn(access -> access.getAccessType() == JavaFieldAccess.AccessType.SET)
                .allMatch(access -> access.getOrigin().isConstructor()
                        && access.getOriginOwner().equals(access.getTargetOwner()));
        assertThat(callers("picocli.*[.]setValue")).isEmpty();
    }

    /** The package {@code run} shows that the search finds a process behind an interface. */
    @ParameterizedTest
    @CsvSource({"experiment, false", "plan, false", "run, true"})
    void shouldStartNoProcessBeforeThePlanIsComplete(String name, boolean startsProcess) {
        Optional<String> calls =
                callsToProcessStart(CLASSES.getPackage(COORDINATOR + name).getClasses());

        assertThat(calls.isPresent()).as("%s", calls).isEqualTo(startsProcess);
    }

    /** Returns a chain of calls from the classes to a process start. A call of one of our methods also reaches its overrides. */
    private static Optional<String> callsToProcessStart(Set<JavaClass> roots) {
        Map<JavaCodeUnit, String> chains = new HashMap<>();
        roots.forEach(type -> type.getCodeUnits().forEach(unit -> chains.put(unit, unit.getFullName())));
        Deque<JavaCodeUnit> queue = new ArrayDeque<>(chains.keySet());
        while (!queue.isEmpty()) {
            JavaCodeUnit caller = queue.remove();
            for (JavaAccess<?> access : caller.getAccessesFromSelf()) {
                if (access.getTargetOwner().isEquivalentTo(ProcessBuilder.class)
                        || access.getTarget().getFullName().startsWith("java.lang.Runtime.exec")) {
                    return Optional.of(chains.get(caller));
                }
                for (JavaCodeUnit callee : callees(access)) {
                    if (chains.putIfAbsent(callee, chains.get(caller) + "\n" + callee.getFullName()) == null) {
                        queue.add(callee);
                    }
                }
            }
        }
        return Optional.empty();
    }

    private static List<JavaCodeUnit> callees(JavaAccess<?> access) {
        JavaClass owner = access.getTargetOwner();
        List<JavaCodeUnit> callees = new ArrayList<>();
        if (owner.getName().startsWith("io.fizeau.")) {
            owner.getStaticInitializer().ifPresent(callees::add);
            if (access.getTarget().resolveMember().orElse(null) instanceof JavaCodeUnit target) {
                callees.add(target);
                owner.getAllSubclasses().stream()
                        .flatMap(type -> type.getMethods().stream())
                        .filter(method -> method.getName().equals(target.getName())
                                && method.getRawParameterTypes().equals(target.getRawParameterTypes()))
                        .forEach(callees::add);
            }
        }
        return callees;
    }

    @Test
    void shouldShowAUsersJarNoLibrary() {
        assertThat(dependencies("io.fizeau.bench.agent"))
                .allMatch(name -> name.matches("(java|org.openjdk.jmh|org.jspecify|io.fizeau.bench.agent)[.].*"));
    }

    private static List<String> dependencies(String packageName) {
        return CLASSES.stream()
                .filter(type -> type.getPackageName().equals(packageName))
                .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                .map(dependency -> dependency.getTargetClass().getBaseComponentType())
                .filter(type -> !type.isPrimitive())
                .map(JavaClass::getName)
                .distinct()
                .toList();
    }

    private static String[] benchPackages(String names) {
        return Stream.of(names.split("[|]", -1))
                .map(name -> "io.fizeau.bench." + name + "..")
                .toArray(String[]::new);
    }

    /** A layer has no lifecycle of its own: it forwards to the connection that it wraps. */
    @Test
    void shouldBaseEveryConnectionOnTheSharedLifecycle() {
        classes()
                .that()
                .implement(Connection.class)
                .should()
                .beAssignableTo(BaseConnection.class)
                .orShould()
                .beAssignableTo(LayeredConnection.class)
                .check(CLASSES);
    }

    @Test
    void shouldKeepTransportsIndependent() {
        slices().matching("io.fizeau.transports.(*)..")
                .should()
                .notDependOnEachOther()
                .ignoreDependency(alwaysTrue(), resideInAnyPackage(SHARED))
                .check(CLASSES);
    }

    @ParameterizedTest
    @CsvSource({
        "error, ''",
        "message, random",
        "random, ''",
        "host, address",
        "memory, ''",
        "poll, ''",
        "settings, error host poll",
        "address, error",
        "process, error settings address host",
        "transport, error settings address process",
        "connection, settings address transport",
        "callback, error settings address transport connection memory",
        "layer, error settings address transport host memory",
        "simple, error settings address transport process connection callback",
        "registry, error settings address transport process simple"
    })
    void shouldRestrictDependenciesOfCorePackages(String name, String others) {
        assertDependsOnlyOn(
                CORE + name, Stream.of(others.split(" ")).map(CORE::concat).toArray(String[]::new));
    }

    @Test
    void shouldCallSystemExitOnlyInMainClasses() {
        noClasses()
                .that(not(resideInAPackage("io.fizeau.bench.coordinator.cli..")
                        .or(describe("have a main", ArchitectureTest::isMain))
                        .or(type(ForkExit.class))
                        .or(type(HeartbeatInputStream.class))))
                .should()
                .callMethod(System.class, "exit", int.class)
                .check(CLASSES);
    }

    /**
     * Settings are passed as records. The exceptions are {@code host}, which only describes the machine; the poll log,
     * which does not affect behaviour; the link and plug-in locations, which reach
     * every process of a run as system properties; and the TLS groups, which JDK 17 takes only from one.
     */
    @Test
    void shouldReadSystemPropertiesOnlyInBench() {
        noClasses()
                .that()
                .resideInAnyPackage("io.fizeau.core..", "io.fizeau.transports..")
                .and()
                .resideOutsideOfPackages(
                        "io.fizeau.core.host..",
                        "io.fizeau.core.poll",
                        "io.fizeau.core.registry",
                        "io.fizeau.transports.link")
                .and()
                .doNotHaveSimpleName("NamedGroupParameters")
                .should()
                .callMethodWhere(READS_A_SYSTEM_PROPERTY)
                .check(CLASSES);
    }

    private static final DescribedPredicate<JavaMethodCall> READS_A_SYSTEM_PROPERTY =
            describe("reads a system property", ArchitectureTest::readsASystemProperty);

    private static boolean readsASystemProperty(JavaMethodCall call) {
        String owner = call.getTargetOwner().getName();
        String method = call.getTarget().getName();
        return switch (owner) {
            case "java.lang.System" -> method.equals("getProperty") || method.equals("getProperties");
            case "java.lang.Integer" -> method.equals("getInteger");
            case "java.lang.Long" -> method.equals("getLong");
            case "java.lang.Boolean" -> method.equals("getBoolean");
            default -> owner.equals("org.agrona.SystemUtil") && method.startsWith("getProperty");
        };
    }

    private static void assertDependsOnlyOn(String name, String... others) {
        DescribedPredicate<JavaClass> projectClasses = resideInAPackage("io.fizeau..");
        DescribedPredicate<JavaClass> allowed = resideInAPackage(name + "..").or(resideInAnyPackage(others));
        noClasses()
                .that()
                .resideInAPackage(name + "..")
                .should()
                .dependOnClassesThat(projectClasses
                        .and(not(allowed))
                        .as("are ours and not in %s %s", name, String.join(" ", others)))
                .allowEmptyShould(PLANNED.contains(name))
                .check(CLASSES);
    }

    private static boolean exists(String name) {
        return CLASSES.stream().anyMatch(type -> (type.getPackageName() + ".").startsWith(name + "."));
    }

    private static boolean isMain(JavaClass type) {
        return type.tryGetMethod("main", String[].class).isPresent();
    }
}
