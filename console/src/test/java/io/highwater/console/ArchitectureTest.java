package io.highwater.console;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

@AnalyzeClasses(packages = "io.highwater.console", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {
    @ArchTest
    static final ArchRule NO_CYCLES =
            slices().matching("io.highwater.console.(**)").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule PAGES_DO_NOT_KNOW_EACH_OTHER =
            slices().matching("..console.page.(*)..").should().notDependOnEachOther();

    @ArchTest
    static final ArchRule SOURCES_DO_NOT_KNOW_EACH_OTHER =
            slices().matching("..console.(shop|kafka|processes)..").should().notDependOnEachOther();

    @ArchTest
    static final ArchRule NOTHING_KNOWS_THE_PAGES = noClasses()
            .that()
            .resideOutsideOfPackage("..console.page..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("..console.page..");
}
