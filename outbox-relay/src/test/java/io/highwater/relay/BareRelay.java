package io.highwater.relay;

import io.highwater.relay.source.RelaySettings;
import io.highwater.relay.source.SourceStatus;
import io.highwater.relay.supervision.Relays;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

/// A relay with one source but without the Spring application, which takes seconds to start.
record BareRelay(Relays relays, MeterRegistry meters) implements AutoCloseable {
    /// Starts a relay with the source `orders`.
    ///
    /// @param more additional settings, without the prefix `highwater.`
    static BareRelay start(OutboxDatabase database, String bootstrapServers, Path directory, Map<String, String> more) {
        var values = new HashMap<>(more);
        values.put("relay.sources.orders.url", database.url());
        return start(bootstrapServers, directory, values);
    }

    static BareRelay start(String bootstrapServers, Path directory, Map<String, String> more) {
        return start(bootstrapServers, directory, more, _ -> {});
    }

    static BareRelay start(String bootstrapServers, Path directory, Map<String, String> more, Consumer<String> onSent) {
        var values = new HashMap<>(more);
        values.put("relay.bootstrap-servers", bootstrapServers);
        values.put("relay.data-directory", directory.toString());
        var settings =
                new Binder(new MapConfigurationPropertySource(values)).bindOrCreate("relay", RelaySettings.class);
        var meters = new SimpleMeterRegistry();
        var relays = new Relays(settings, meters, onSent);
        relays.start();
        return new BareRelay(relays, meters);
    }

    SourceStatus status() {
        return relays.status(relays.names().getFirst()).orElseThrow();
    }

    void act(Relays.Action action) {
        relays.act(relays.names().getFirst(), action);
    }

    @Override
    public void close() {
        relays.stop();
    }
}
