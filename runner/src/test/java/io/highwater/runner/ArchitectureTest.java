package io.highwater.runner;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("full")
class ArchitectureTest {
    private static final String ROOT = "io.highwater.runner.";
    private static final JavaClasses RUNNER = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .importPackages("io.highwater.runner");

    private static final String SHOP_WORDS =
            "(?i)shop|\\borders|order(-|_|Id)|inventory|payment|orchestrator|notification|insights|alice";

    /// The base layer, on which every package may depend.
    private static final DescribedPredicate<JavaClass> BASE = resideInAnyPackage(ROOT + "topology")
            .or(JavaClass.Predicates.belongToAnyOf(PlatformException.class, WrongResultException.class));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        shop.extension | shop shop.command
        shop.command   | shop shop.chaos shop.demo shop.load shop.reconcile command directory launch load secure workload
        shop.chaos     | shop shop.demo shop.reconcile shop.reconcile.rules directory workload
        shop.reconcile | shop shop.demo shop.reconcile.rules directory
        shop.load      | shop shop.demo directory load workload
        shop.demo      | shop directory
        shop.reconcile.rules | shop
        chaos     | directory log supervision workload
        load      | directory output supervision workload
        workload  | directory launch
        move      | directory launch platform
        platform  | directory launch output postgres secure supervision
        supervision | directory launch output
        output    | directory launch log
        launch    | directory postgres program redis secure
        directory | secure
        generator | ''
        log       | ''
        postgres  | ''
        program   | ''
        rebalance | ''
        redis     | ''
        redrive   | ''
        actuator  | directory
        erase     | actuator directory
        replay    | actuator directory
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
    void nothingElseDependsOnTheShop() {
        noClasses()
                .that()
                .resideOutsideOfPackage(ROOT + "shop..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(ROOT + "shop..", "io.highwater.contracts..")
                .check(RUNNER);
    }

    /// Searches the sources, because the compiler inlines constants and hides them from ArchUnit.
    @Test
    void nothingElseNamesTheShop() throws IOException {
        try (var files = Files.walk(Path.of("src/main/java"))) {
            assertThat(files.filter(Files::isRegularFile)
                            .filter(file -> !file.toString().matches(".*[/\\\\]shop[/\\\\].*")))
                    .isNotEmpty()
                    .allSatisfy(file -> assertThat(file).content().doesNotContainPattern(SHOP_WORDS));
        }
    }

    @Test
    void packagesHaveNoCycles() {
        slices().matching(ROOT + "(*)..").should().beFreeOfCycles().check(RUNNER);
    }

    @Test
    void onlyCommandsKnowTheCommandLine() {
        noClasses()
                .that()
                .resideOutsideOfPackages(ROOT + "command", ROOT + "shop.command")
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
