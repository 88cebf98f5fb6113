package io.fizeau.results;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import org.junit.jupiter.api.Test;

/** Checks that this module depends on the benchmarks only through the run folder, and has no package cycles. */
class ArchitectureTest {
    private static final JavaClasses RESULTS = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages("io.fizeau.results");

    @Test
    void shouldNotDependOnTransportsOrBenchmarks() {
        noClasses()
                .that()
                .resideInAPackage("io.fizeau.results..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("io.fizeau.core..", "io.fizeau.transports..", "io.fizeau.bench..")
                .check(RESULTS);
    }

    @Test
    void shouldHaveNoPackageCycles() {
        slices().matching("io.fizeau.results.(*)..").should().beFreeOfCycles().check(RESULTS);
    }

    @Test
    void shouldCallSystemExitOnlyInCli() {
        noClasses()
                .that()
                .resideOutsideOfPackage("io.fizeau.results.cli..")
                .should()
                .callMethod(System.class, "exit", int.class)
                .check(RESULTS);
    }
}
