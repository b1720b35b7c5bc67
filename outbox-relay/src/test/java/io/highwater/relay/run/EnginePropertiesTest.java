package io.highwater.relay.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.relay.source.RelaySettings;
import io.highwater.relay.source.Table;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

class EnginePropertiesTest {
    @Test
    void aSnapshotFetchesNoMoreOfTheWidestRowsThanFitIntoTheMemoryOfItsSource() {
        var settings = new Binder(new MapConfigurationPropertySource(Map.of(
                        "highwater.relay.engine-memory", "3MB", "highwater.relay.sources.shop.database", "shop")))
                .bindOrCreate("highwater.relay", RelaySettings.class);

        var engine = EngineProperties.of(
                settings.enabledSources().getFirst(), settings, new Table(1, "s", "t", "s.t", true), "SELECT");

        assertThat(engine).containsEntry("snapshot.fetch.size", "2");
    }
}
