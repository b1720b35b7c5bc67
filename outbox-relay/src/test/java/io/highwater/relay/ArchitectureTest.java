package io.highwater.relay;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.time.Instant;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("full")
class ArchitectureTest {
    private static final String ROOT = "io.highwater.relay.";
    private static final JavaClasses RELAY = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .importPackages("io.highwater.relay");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        operations  | source quarantine supervision
        supervision | source continuity forwarding lease offset backfill run
        run         | source continuity forwarding lease offset backfill engine quarantine
        quarantine  | source forwarding
        backfill    | source continuity forwarding lease
        offset      | source continuity lease
        lease       | source
        forwarding  | ''
        engine      | ''
        source      | ''
        """)
    void aPackageUsesOnlyThoseBelowIt(String name, String below) {
        var allowed =
                Stream.of((name + " " + below).split(" ")).map(ROOT::concat).toArray(String[]::new);

        classes()
                .that()
                .resideInAPackage(ROOT + name)
                .should()
                .onlyDependOnClassesThat(resideInAnyPackage(allowed).or(resideOutsideOfPackage(ROOT + ".")))
                .check(RELAY);
    }

    @Test
    void theDecisionsArePure() {
        var pure = resideInAnyPackage(ROOT + "continuity")
                .or(
                        nameMatching(
                                ".*[.](EngineSupervisor|OwnershipCheck|Claim|SourceIdentity|WaitReason|BlockedComponent)([$;].*)?"));
        var plain = resideInAnyPackage(
                "java.lang..", "java.util", "java.util.function", "java.util.stream", "java.time", "org.jspecify..");

        classes().that(pure).should().onlyDependOnClassesThat(pure.or(plain)).check(RELAY);
        noClasses()
                .that(pure)
                .should()
                .callMethod(Instant.class, "now")
                .orShould()
                .accessClassesThat()
                .belongToAnyOf(System.class, Thread.class)
                .check(RELAY);
    }
}
