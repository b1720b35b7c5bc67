package io.highwater.runner.launch;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HealthCheckTest {
    @Test
    void ofAHealthPageOnlyTheComponentsThatAreNotUpAreTold() {
        assertThat(HealthCheck.Http.trouble("""
            {"components": {"db": {"status": "UP"}, "relay": {"status": "DOWN"}}, "status": "DOWN"}\
            """)).isEqualTo("relay" + " {\"status\":\"DOWN\"}");
        assertThat(HealthCheck.Http.trouble("still joining\n")).isEqualTo("still joining");
    }
}
