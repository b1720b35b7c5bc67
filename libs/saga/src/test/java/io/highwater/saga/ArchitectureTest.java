package io.highwater.saga;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.time.Instant;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class ArchitectureTest {
    @Test
    void theEngineIsPure() {
        var engine = new ClassFileImporter()
                .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                .importPackages("io.highwater.saga.engine");

        classes()
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(
                        "io.highwater.saga.engine..",
                        "java.lang..",
                        "java.util",
                        "java.util.function..",
                        "java.util.regex",
                        "java.util.stream..",
                        "java.time",
                        "java.nio.charset",
                        "tools.jackson.databind.node",
                        "org.jspecify.annotations")
                .check(engine);
        noClasses()
                .should()
                .callMethod(Instant.class, "now")
                .orShould()
                .callMethod(UUID.class, "randomUUID")
                .orShould()
                .callMethod(System.class, "currentTimeMillis")
                .check(engine);
    }

    @Test
    void theInternalPackagesHaveNoCycles() {
        var internal = new ClassFileImporter()
                .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                .importPackages("io.highwater.saga.internal");

        slices().matching("io.highwater.saga.internal.(*)")
                .should()
                .beFreeOfCycles()
                .check(internal);
    }
}
