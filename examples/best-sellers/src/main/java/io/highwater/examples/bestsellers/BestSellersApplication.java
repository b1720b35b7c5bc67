package io.highwater.examples.bestsellers;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.errors.LogAndContinueExceptionHandler;

/// Runs [BestSellers] on the cluster at `HIGHWATER_BOOTSTRAP_SERVERS`, until the process is stopped.
public final class BestSellersApplication {
    private BestSellersApplication() {}

    public static void main(String[] args) throws InterruptedException {
        var servers = System.getenv().getOrDefault("HIGHWATER_BOOTSTRAP_SERVERS", "localhost:9092");
        try (var admin = Admin.create(Map.of(StreamsConfig.BOOTSTRAP_SERVERS_CONFIG, servers))) {
            admin.createTopics(List.of(new NewTopic(BestSellers.TOPIC, Optional.empty(), Optional.empty())))
                    .all()
                    .get();
        } catch (ExecutionException e) {
            if (!(e.getCause() instanceof TopicExistsException)) {
                System.err.println("cannot create %s at %s: %s".formatted(BestSellers.TOPIC, servers, e.getCause()));
                System.exit(1);
            }
        }
        var streams = new KafkaStreams(BestSellers.topology(), settings(servers));
        Runtime.getRuntime().addShutdownHook(new Thread(streams::close));
        streams.start();
    }

    static Properties settings(String servers) {
        var settings = new Properties();
        settings.put(StreamsConfig.APPLICATION_ID_CONFIG, "best-sellers");
        settings.put(StreamsConfig.BOOTSTRAP_SERVERS_CONFIG, servers);
        settings.put(StreamsConfig.STATE_DIR_CONFIG, "data");
        // Commits state, output and offsets in one transaction, and skips the relay's aborted records.
        settings.put(StreamsConfig.PROCESSING_GUARANTEE_CONFIG, StreamsConfig.EXACTLY_ONCE_V2);
        settings.put(
                StreamsConfig.DESERIALIZATION_EXCEPTION_HANDLER_CLASS_CONFIG, LogAndContinueExceptionHandler.class);
        return settings;
    }
}
