package io.highwater.relay.benchmarks;

import io.highwater.broker.benchmarks.ScratchFolder;
import io.highwater.testing.ports.ReservedPorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.json.JsonMapper;

/// One distributed Kafka Connect worker with Debezium's PostgreSQL connector and outbox event router. Uses
/// `connect-worker.jar` only for its libraries.
final class KafkaConnect {
    /// The worker flushes offsets about as often as the relay. The default is once a minute.
    private static final String WORKER = """
        group.id=connect
        key.converter=org.apache.kafka.connect.storage.StringConverter
        value.converter=org.apache.kafka.connect.storage.StringConverter
        config.storage.topic=connect-configs
        config.storage.replication.factor=1
        offset.storage.topic=connect-offsets
        offset.storage.replication.factor=1
        status.storage.topic=connect-status
        status.storage.replication.factor=1
        offset.flush.interval.ms=1000
        scheduled.rebalance.max.delay.ms=0
        plugin.discovery=service_load
        """;

    private static final Map<String, String> CONNECTOR = Map.of(
            "connector.class", "io.debezium.connector.postgresql.PostgresConnector",
            "plugin.name", "pgoutput",
            "database.hostname", "localhost",
            "database.user", "postgres",
            "database.dbname", "postgres",
            "topic.prefix", "bank",
            "table.include.list", "public.outbox",
            "publication.autocreate.mode", "filtered",
            "transforms", "outbox",
            "transforms.outbox.type", "io.debezium.transforms.outbox.EventRouter");

    private KafkaConnect() {}

    /// @param settings additional connector settings
    static JavaProcess start(Database database, String bootstrapServers, Map<String, String> settings)
            throws IOException {
        String address = "http://127.0.0.1:" + ReservedPorts.take();
        String exactlyOnce = "required".equals(settings.get("exactly.once.support")) ? "enabled" : "disabled";
        Path file = ScratchFolder.create("connect").resolve("worker.properties");
        Files.writeString(
                file,
                WORKER
                        + "bootstrap.servers=%s%nlisteners=%s%nexactly.once.source.support=%s%n"
                                .formatted(bootstrapServers, address, exactlyOnce));
        var worker = new JavaProcess(
                "connect",
                false,
                List.of(
                        "-Dloader.main=org.apache.kafka.connect.cli.ConnectDistributed",
                        "-cp",
                        "../../connect-worker/target/connect-worker.jar",
                        "org.springframework.boot.loader.launch.PropertiesLauncher",
                        file.toString()));
        var connector = new HashMap<>(CONNECTOR);
        connector.put("database.port", String.valueOf(database.port()));
        connector.putAll(settings);
        try (var http = HttpClient.newHttpClient()) {
            Startup.await("Kafka Connect", () -> register(http, address, connector));
        }
        return worker;
    }

    private static String register(HttpClient http, String address, Map<String, String> connector)
            throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create(address + "/connectors/outbox/config"))
                .header("Content-Type", "application/json")
                .PUT(BodyPublishers.ofString(JsonMapper.shared().writeValueAsString(connector)));
        var response = http.send(request.build(), BodyHandlers.ofString());
        if (response.statusCode() >= 300) {
            throw new IOException(response.body());
        }
        return response.body();
    }
}
