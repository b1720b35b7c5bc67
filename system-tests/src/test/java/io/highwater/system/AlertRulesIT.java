package io.highwater.system;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@EnabledIf(value = "io.highwater.system.Installed#hasPromtool", disabledReason = "needs the package prometheus")
@Tag("full")
class AlertRulesIT {
    @ParameterizedTest
    @ValueSource(strings = {"alerts.test.yml", "links.test.yml"})
    void theRulesPassTheirOwnCases(String file) throws Exception {
        AlertRules.assertPass(AlertRules.FOLDER.resolve(file));
    }
}
