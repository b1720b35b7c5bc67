package io.highwater.runner;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.time.Instant;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ArchitectureTest {
    private static final String ROOT = "io.highwater.runner.";
    private static final JavaClasses RUNNER = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .importPackages("io.highwater.runner");

    /// Below all packages.
    private static final DescribedPredicate<JavaClass> BASE =
            resideInAnyPackage(ROOT + "topology").or(JavaClass.Predicates.equivalentTo(PlatformException.class));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        chaos     | demo directory launch log reconcile reconcile.rules supervision
        reconcile | demo directory reconcile.rules
        load      | demo directory output supervision
        demo      | directory
        move      | directory launch platform
        platform  | directory launch output postgres secure supervision
        supervision | directory launch output
        output    | directory launch log
        launch    | directory postgres program redis secure
        directory | secure
        reconcile.rules | ''
        generator | ''
        log       | ''
        postgres  | ''
        program   | ''
        rebalance | ''
        redis     | ''
        redrive   | ''
        secure    | postgres
        tenant    | ''
        """)
    void aPackageUsesOnlyThoseBelowIt(String name, String below) {
        var allowed =
                Stream.of((name + " " + below).split(" ")).map(ROOT::concat).toArray(String[]::new);
        classes()
                .that()
                .resideInAPackage(ROOT + name)
                .should()
                .onlyDependOnClassesThat(resideInAnyPackage(allowed).or(BASE).or(resideOutsideOfPackage(ROOT + ".")))
                .check(RUNNER);
    }

    @Test
    void theBaseUsesNothingElse() {
        classes()
                .that(BASE)
                .should()
                .onlyDependOnClassesThat(BASE.or(resideOutsideOfPackage(ROOT + ".")))
                .check(RUNNER);
    }

    @Test
    void packagesHaveNoCycles() {
        slices().matching(ROOT + "(*)..").should().beFreeOfCycles().check(RUNNER);
    }

    @Test
    void onlyCommandsKnowTheCommandLine() {
        noClasses()
                .that()
                .resideOutsideOfPackage(ROOT + "command")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("picocli..")
                .check(RUNNER);
    }

    @Test
    void theDecisionsArePure() {
        noClasses()
                .that()
                .haveNameMatching(
                        ".*[.](StartupProgress|FaultSchedule|ReassignmentPlan|LineSorter|ProcessLayout|rules[.].*)([$].*)?")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("java.io..", "java.nio..", "java.net..", "java.sql..", "org.apache.kafka.clients..")
                .orShould()
                .callMethod(Instant.class, "now")
                .orShould()
                .accessClassesThat()
                .belongToAnyOf(System.class, Thread.class)
                .check(RUNNER);
    }
}
