package io.highwater.listeners;

import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.highwater.outbox.consume.Receiver;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class PackagesTest {
    @Test
    void dependenciesPointOneWay() {
        var listeners = new ClassFileImporter()
                .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                .importPackagesOf(Receiver.class);

        slices().matching("io.highwater.outbox.(**)").should().beFreeOfCycles().check(listeners);
    }
}
