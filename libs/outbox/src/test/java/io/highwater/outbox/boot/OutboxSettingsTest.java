package io.highwater.outbox.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OutboxSettingsTest {
    @ParameterizedTest
    @CsvSource({"front-desk, /front-desk", "Front Desk, /Front%20Desk", "café?, /caf%C3%A9%3F", "100%, /100%25"})
    void theSourceOfAnyApplicationIsAUriReference(String application, String source) {
        assertThat(new OutboxSettings(null, "", "").sourceOf(application)).isEqualTo(source);
    }

    @Test
    void anotherSourceIsRefusedWithItsSetting() {
        assertThatThrownBy(() -> new OutboxSettings("Front Desk", "", "").sourceOf("desk"))
                .hasMessageContaining("highwater.outbox.source");
    }
}
