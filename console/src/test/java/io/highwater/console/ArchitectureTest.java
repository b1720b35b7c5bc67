package io.highwater.console;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@ArchTag("full")
@Tag("full")
@AnalyzeClasses(packages = "io.highwater.console", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {
    private static final String SHOP_WORDS =
            "(?i)shop|\\borders|\\ban order|\\border(-service|Id)|inventory|payment|orchestrator|notification|insights|alice";

    @ArchTest
    static final ArchRule NO_CYCLES =
            slices().matching("io.highwater.console.(**)").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule PAGES_DO_NOT_KNOW_EACH_OTHER =
            slices().matching("..console.page.(*)..").should().notDependOnEachOther();

    @ArchTest
    static final ArchRule SOURCES_DO_NOT_KNOW_EACH_OTHER =
            slices().matching("..console.(service|kafka|processes)..").should().notDependOnEachOther();

    @ArchTest
    static final ArchRule NOTHING_KNOWS_THE_PAGES = noClasses()
            .that()
            .resideOutsideOfPackages("..console.page..", "..console.shop..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("..console.page..");

    @ArchTest
    static final ArchRule NOTHING_KNOWS_THE_SHOP = noClasses()
            .that()
            .resideOutsideOfPackage("..console.shop..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("..console.shop..");

    @Test
    void everyFormOfAnActionHasAnId() throws IOException {
        try (var files = Files.walk(Path.of("src/main/resources/templates"))) {
            assertThat(files.filter(Files::isRegularFile))
                    .isNotEmpty()
                    .allSatisfy(file -> assertThat(file)
                            .content(UTF_8)
                            .doesNotContainPattern(
                                    "method=\"post\"(?! action=\"/sign-)[^>]*>(?!\\{\\{>shared/form-id)"));
        }
    }

    /// Searches the sources, because bytecode analysis misses inlined constants and templates.
    @Test
    void nothingElseNamesTheShop() throws IOException {
        try (var files = Files.walk(Path.of("src/main"))) {
            assertThat(files.filter(Files::isRegularFile)
                            .filter(file -> !file.toString().matches(".*[/\\\\]shop[/\\\\].*")))
                    .isNotEmpty()
                    .allSatisfy(file -> assertThat(file).content(UTF_8).doesNotContainPattern(SHOP_WORDS));
        }
    }
}
