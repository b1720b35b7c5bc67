package io.highwater.platform.internal;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;

class RemovedSettingsTest {
    @Test
    void aRemovedSettingStopsTheStartAndNamesItsSuccessor() {
        assertThatThrownBy(() -> SpringApplication.run(Object.class, "--highwater.jdbc.pipeline=true"))
                .hasMessageContainingAll("highwater.jdbc.pipeline", "highwater.jdbc.metrics");
    }
}
