package io.highwater.runner.launch;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HealthTest {
    @Test
    void ofAHealthPageOnlyTheComponentsThatAreNotUpAreTold() {
        assertThat(Health.Http.trouble("""
            {"components": {"db": {"status": "UP"}, "relay": {"status": "DOWN"}}, "status": "DOWN"}\
            """)).isEqualTo("relay" + " {\"status\":\"DOWN\"}");
        assertThat(Health.Http.trouble("still joining\n")).isEqualTo("still joining");
    }
}
