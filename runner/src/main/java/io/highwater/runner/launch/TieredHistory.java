package io.highwater.runner.launch;

import io.highwater.runner.PlatformException;
import io.highwater.runner.directory.RunDirectory;
import io.highwater.runner.topology.PlatformExtension;
import io.highwater.runner.topology.Ports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;

/// Implements `up --tiered`: the bundled brokers move old segments to a folder that simulates an object store. A data
/// directory with that folder stays tiered, because the brokers' local logs are incomplete.
public record TieredHistory(RunDirectory directory) {
    private static final String FOLDER = "object-store";
    private static final String SWITCH = TopicConfig.REMOTE_LOG_STORAGE_ENABLE_CONFIG;
    private static final Duration RETRY = Duration.ofSeconds(5);

    /// Topic settings with short local retention, so that tiering can be observed.
    private static final Map<String, String> TOPIC_SETTINGS = Map.of(
            SWITCH,
            "true",
            TopicConfig.RETENTION_MS_CONFIG,
            "-1",
            TopicConfig.RETENTION_BYTES_CONFIG,
            "-1",
            TopicConfig.LOCAL_LOG_RETENTION_MS_CONFIG,
            "60000",
            TopicConfig.SEGMENT_MS_CONFIG,
            "3600000",
            TopicConfig.SEGMENT_BYTES_CONFIG,
            "67108864");

    /// Enables tiered storage from the next start on.
    public void switchOn(Ports ports) {
        if (!ports.isBrokerBundled()) {
            throw new PlatformException(
                    "--tiered is for the bundled brokers; in your own cluster, set %s=true and retention.ms=-1 for %s"
                            .formatted(SWITCH, topics().isEmpty() ? "a topic" : String.join(", ", topics())));
        }
        directory.folder(FOLDER);
    }

    private Path folder() {
        return directory.root().resolve(FOLDER);
    }

    Map<String, Object> brokerSettings() {
        if (!Files.isDirectory(folder())) {
            return Map.of();
        }
        return Map.of(
                "remote.log.storage.system.enable",
                true,
                "highwater.remote.directory",
                folder(),
                "remote.log.manager.task.interval.ms",
                5_000,
                // A service whose offsets expired would reprocess events whose inbox rows were deleted long ago.
                "offsets.retention.minutes",
                Integer.MAX_VALUE);
    }

    /// Enables tiering for the topics. Failures are retried in the background, as a topic's owner may be left out.
    ///
    /// @param sayLater receives the messages of the background thread
    public void apply(Ports ports, Consumer<String> say, Consumer<String> sayLater) throws InterruptedException {
        if (!ports.isBrokerBundled() || !Files.isDirectory(folder())) {
            return;
        }
        if (topics().isEmpty()) {
            say.accept("a topic with %s=true keeps its history in %s".formatted(SWITCH, folder()));
        }
        for (String topic : topics()) {
            Optional<String> obstacle = tier(topic, ports, say);
            if (obstacle.isPresent()) {
                say.accept("%s is not tiered yet: %s".formatted(topic, obstacle.get()));
                Thread.ofPlatform().daemon().name("tiering").start(() -> keepTrying(topic, ports, sayLater));
            }
        }
    }

    private static List<String> topics() {
        return PlatformExtension.ALL.stream()
                .flatMap(extension -> extension.tieredTopics().stream())
                .toList();
    }

    private void keepTrying(String topic, Ports ports, Consumer<String> say) {
        try {
            do {
                Thread.sleep(RETRY);
            } while (tier(topic, ports, say).isPresent());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// Tiers a topic unless it sets `remote.storage.enable` explicitly. Returns the error, if any.
    private Optional<String> tier(String name, Ports ports, Consumer<String> say) throws InterruptedException {
        var topic = new ConfigResource(ConfigResource.Type.TOPIC, name);
        try (var admin = Admin.create(directory.kafkaClient(ports))) {
            var described = admin.describeConfigs(List.of(topic)).all().get().values();
            if (described.stream().allMatch(settings -> settings.get(SWITCH).isDefault())) {
                var changes = TOPIC_SETTINGS.entrySet().stream()
                        .map(setting -> new AlterConfigOp(
                                new ConfigEntry(setting.getKey(), setting.getValue()), AlterConfigOp.OpType.SET))
                        .toList();
                admin.incrementalAlterConfigs(Map.of(topic, changes)).all().get();
                say.accept("%s is kept for ever; its history goes to %s".formatted(topic.name(), folder()));
            }
            return Optional.empty();
        } catch (ExecutionException | KafkaException e) {
            return Optional.of(
                    String.valueOf(Objects.requireNonNullElse(e.getCause(), e).getMessage()));
        }
    }
}
