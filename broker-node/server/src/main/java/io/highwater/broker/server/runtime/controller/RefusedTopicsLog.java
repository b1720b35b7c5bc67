package io.highwater.broker.server.runtime.controller;

import io.highwater.broker.core.controller.image.InternalTopics;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.server.runtime.shard.Shard;
import java.util.HashSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// Logs why a topic was not auto-created, because a Metadata response has no field for the reason. Clients retry
/// several times a second, so each topic is logged once a minute.
///
/// Thread-safety: any thread.
final class RefusedTopicsLog {
    private static final Logger LOG = LoggerFactory.getLogger(RefusedTopicsLog.class);
    private static final long INTERVAL_MS = 60_000;
    private static final int TOPICS_PER_INTERVAL = 100;

    private final Shard clock;
    private final Set<String> logged = new HashSet<>();
    private long intervalEndMs = Long.MIN_VALUE;

    RefusedTopicsLog(Shard clock) {
        this.clock = clock;
    }

    synchronized void log(String topic, ErrorCode error, String reason) {
        if (clock.monotonicMs() >= intervalEndMs) {
            intervalEndMs = clock.monotonicMs() + INTERVAL_MS;
            logged.clear();
        }
        String name = "%.250s".formatted(topic);
        if (logged.size() < TOPICS_PER_INTERVAL && logged.add(name)) {
            // Internal topics are rejected during every cluster start, until enough brokers have joined.
            LOG.atLevel(InternalTopics.isInternal(topic) ? Level.INFO : Level.WARN)
                    .addKeyValue("topic", name)
                    .addKeyValue("error", error)
                    .log("a topic was not created automatically: {}", "%.500s".formatted(reason));
        }
    }
}
