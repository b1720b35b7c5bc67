package io.highwater.insights;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class ArchitectureTest {
    private static final List<String> LAYERS = List.of(
            "..insights.model", "..insights.topology", "..insights.projection", "..insights.query", "..insights.web");

    @Test
    void packagesDependOnlyOnThoseBelow() {
        var classes = new ClassFileImporter().importPath("target/classes");
        for (int layer = 1; layer < LAYERS.size(); layer++) {
            noClasses()
                    .that()
                    .resideInAnyPackage(LAYERS.subList(0, layer).toArray(String[]::new))
                    .should()
                    .dependOnClassesThat()
                    .resideInAPackage(LAYERS.get(layer))
                    .check(classes);
        }
    }
}
