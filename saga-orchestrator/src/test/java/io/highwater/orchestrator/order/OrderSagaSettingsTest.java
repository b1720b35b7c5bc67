package io.highwater.orchestrator.order;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.saga.engine.Timing;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

class OrderSagaSettingsTest {
    @Test
    void withoutSettingsTheSagasHaveTheLibrarysTiming() {
        assertThat(timingOf(Map.of())).isEqualTo(Timing.DEFAULT);
    }

    @Test
    void aDeadlineThatIsSetIsStrict() {
        assertThat(timingOf(Map.of("order.deadline", "5m")))
                .isEqualTo(Timing.DEFAULT.withDeadline(Duration.ofMinutes(5)));
    }

    private static Timing timingOf(Map<String, String> properties) {
        return new Binder(new MapConfigurationPropertySource(properties))
                .bindOrCreate("order", OrderSagaSettings.class)
                .timing();
    }
}
