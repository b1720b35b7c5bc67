package io.highwater.relay.source;

import io.highwater.kafka.internal.ClusterProbe;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.stereotype.Component;

/// Probes the cluster at startup until it is usable. Otherwise a problem would go unnoticed until a row is sent.
@Component
class ClusterStartupCheck implements SmartLifecycle {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterStartupCheck.class);
    private static final Duration PROBE_INTERVAL = Duration.ofSeconds(5);

    private final ClusterProbe probe;
    private final Optional<String> ownTopic;
    private volatile @Nullable Thread watcher;

    ClusterStartupCheck(RelaySettings settings) {
        probe = new ClusterProbe(settings.bootstrapServers(), settings.producer());
        ownTopic = Optional.of(settings.quarantineTopic());
    }

    @Override
    public void start() {
        watcher = Thread.ofPlatform().daemon().name("cluster-watch").start(this::watch);
    }

    private void watch() {
        try {
            String said = "";
            Optional<String> complaint = probe.complaint(ownTopic);
            while (complaint.isPresent()) {
                if (!complaint.get().equals(said)) {
                    said = complaint.get();
                    LOG.atWarn().log("waiting for the cluster: {}", said);
                }
                Thread.sleep(PROBE_INTERVAL);
                complaint = probe.complaint(ownTopic);
            }
            if (!said.isEmpty()) {
                LOG.atInfo().log("the cluster can be used");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void stop() {
        Thread running = watcher;
        if (running != null) {
            running.interrupt();
            watcher = null;
        }
    }

    @Override
    public boolean isRunning() {
        return watcher != null;
    }
}
