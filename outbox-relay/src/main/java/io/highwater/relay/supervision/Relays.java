package io.highwater.relay.supervision;

import io.highwater.relay.source.RelaySettings;
import io.highwater.relay.source.SourceStatus;
import io.micrometer.core.instrument.MeterRegistry;
import io.opentelemetry.api.OpenTelemetry;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.SmartLifecycle;
import org.springframework.stereotype.Component;

/// Starts and stops the relays of all sources with the application.
@Component
public class Relays implements SmartLifecycle {
    private static final Logger LOG = LoggerFactory.getLogger(Relays.class);
    private static final Duration STOP_WITHIN = Duration.ofSeconds(10);

    private final Map<String, SourceRelay> relays = new LinkedHashMap<>();
    private volatile boolean running;

    /// Creates the relays without tracing, for the test kit.
    ///
    /// @param onSent receives the id of each acknowledged row, on its source's thread
    public Relays(RelaySettings settings, MeterRegistry meters, Consumer<String> onSent) {
        this(settings, meters, OpenTelemetry.noop(), onSent);
    }

    @Autowired
    Relays(RelaySettings settings, MeterRegistry meters, Optional<OpenTelemetry> telemetry) {
        this(settings, meters, telemetry.orElseGet(OpenTelemetry::noop), _ -> {});
    }

    private Relays(RelaySettings settings, MeterRegistry meters, OpenTelemetry telemetry, Consumer<String> onSent) {
        for (var source : settings.enabledSources()) {
            relays.put(source.name(), new SourceRelay(source, settings, Clock.systemUTC(), meters, telemetry, onSent));
        }
    }

    @Override
    public void start() {
        running = true;
        LOG.atInfo().addKeyValue("sources", names()).log("relay starting for {}", String.join(", ", names()));
        relays.values().forEach(SourceRelay::begin);
    }

    /// Stops all sources in parallel, because each waits for its own engine.
    @Override
    public void stop() {
        var halts = new ArrayList<Thread>();
        for (var relay : relays.values()) {
            halts.add(Thread.ofPlatform().daemon().start(() -> relay.shutDown(STOP_WITHIN)));
        }
        for (var halt : halts) {
            try {
                halt.join();
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        }
        running = false;
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    /// Returns every source's status by name.
    public Map<String, SourceStatus> statuses() {
        var statuses = new TreeMap<String, SourceStatus>();
        relays.forEach((name, relay) -> statuses.put(name, relay.status()));
        return statuses;
    }

    /// Returns one source's status, or empty if there is no such source.
    public Optional<SourceStatus> status(String source) {
        return Optional.ofNullable(relays.get(source)).map(SourceRelay::status);
    }

    /// Returns the names of all sources.
    public List<String> names() {
        return List.copyOf(relays.keySet());
    }

    /// An operator's action on a source.
    public enum Action {
        /// Stops reading. The slot retains the rows that are written meanwhile.
        PAUSE,
        /// Continues after a pause.
        RESUME,
        /// Resends every retained row.
        RESNAPSHOT
    }

    /// Starts the action asynchronously. Returns false if there is no such source.
    ///
    /// @throws java.io.UncheckedIOException if a pause or its end cannot be stored
    public boolean act(String source, Action action) {
        var relay = relays.get(source);
        if (relay == null) {
            return false;
        }
        switch (action) {
            case PAUSE -> relay.pause();
            case RESUME -> relay.resume();
            case RESNAPSHOT -> relay.resnapshot();
        }
        return true;
    }
}
