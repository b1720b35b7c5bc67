package io.highwater.insights.projection;

import io.highwater.insights.topology.InsightsTopology;
import io.highwater.kafka.internal.ConnectTimeouts;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Properties;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.streams.CloseOptions;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.apache.kafka.streams.state.HostInfo;
import org.springframework.core.NestedExceptionUtils;

/// The Kafka Streams client of one generation. Not thread-safe, but any thread may query the result of [#streams].
final class Projection implements AutoCloseable {
    private static final Duration TO_CLOSE = Duration.ofSeconds(15);
    private static final Duration AFTER_FAILURE = Duration.ofSeconds(10);

    private final int generation;
    private final InsightsSettings.Own own;
    private final Properties properties = new Properties();
    private RestoreProgress restoration = new RestoreProgress();
    private KafkaStreams streams;
    private volatile String failure = "";
    private volatile Instant failedAt = Instant.EPOCH;

    Projection(int generation, InsightsSettings settings, Path folder, HostInfo self) {
        this.generation = generation;
        this.own = settings.insights();
        properties.put(
                StreamsConfig.REPLICATION_FACTOR_CONFIG, (int) settings.topics().replicationFactor());
        properties.put(StreamsConfig.ROCKSDB_CONFIG_SETTER_CLASS_CONFIG, BoundedMemoryRocksDbConfig.class);
        var client = settings.client();
        client.putAll(settings.insights().streams());
        ConnectTimeouts.addDefaults(client);
        properties.putAll(client);
        properties.put(StreamsConfig.APPLICATION_ID_CONFIG, Generation.applicationId(generation));
        properties.put(StreamsConfig.APPLICATION_SERVER_CONFIG, self.host() + ":" + self.port());
        properties.put(StreamsConfig.STATE_DIR_CONFIG, folder.toString());
        this.streams = start();
    }

    private KafkaStreams start() {
        var started = new KafkaStreams(InsightsTopology.build(own.grace(), own.remember()), properties);
        restoration = new RestoreProgress();
        started.setGlobalStateRestoreListener(restoration);
        started.setUncaughtExceptionHandler(thrown -> {
            failedAt = Instant.now();
            failure = NestedExceptionUtils.getMostSpecificCause(thrown).toString();
            return StreamThreadExceptionResponse.SHUTDOWN_CLIENT;
        });
        try {
            started.start();
        } catch (KafkaException e) {
            // A store may have failed to open. After the clean-up, the next start restores it from its changelog.
            started.close(TO_CLOSE);
            started.cleanUp();
            throw e;
        }
        return started;
    }

    /// Replaces a failed client. Restarting from the last commit recovers from more errors than replacing a thread.
    void restartIfFailed() {
        if (streams.state() == KafkaStreams.State.RUNNING) {
            failure = "";
        } else if (streams.state().hasCompletedShutdown() && Instant.now().isAfter(failedAt.plus(AFTER_FAILURE))) {
            streams = start();
        }
    }

    /// Overrides a fatal failure's message, since Kafka Streams advises a reset, which would lose the generation.
    void explainFailure(String cause) {
        if (!failure.isEmpty()) {
            failure = cause;
        }
    }

    KafkaStreams streams() {
        return streams;
    }

    Progress progress(long offsetsBehind, long offsetsInLog) {
        long percent = offsetsBehind == 0
                ? 100
                : Math.max(0, 100 - Math.ceilDiv(100 * offsetsBehind, Math.max(1, offsetsInLog)));
        return new Progress(
                generation, streams.state(), restoration.remainingOffsets(), offsetsBehind, percent, failure);
    }

    /// Closes the client and leaves the group, so that another instance takes over at once.
    @Override
    public void close() {
        streams.close(CloseOptions.timeout(TO_CLOSE)
                .withGroupMembershipOperation(CloseOptions.GroupMembershipOperation.LEAVE_GROUP));
    }
}
