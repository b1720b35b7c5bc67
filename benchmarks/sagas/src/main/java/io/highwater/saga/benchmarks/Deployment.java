package io.highwater.saga.benchmarks;

import io.highwater.broker.benchmarks.ProcessUsage;
import io.highwater.broker.benchmarks.ScratchFolder;
import io.highwater.broker.benchmarks.Setup;
import io.highwater.broker.benchmarks.failover.Cluster;
import io.highwater.relay.benchmarks.Database;
import io.highwater.relay.benchmarks.JavaProcess;
import io.highwater.relay.benchmarks.Startup;
import io.highwater.saga.benchmarks.shop.ShopApplication;
import io.highwater.testing.ports.ReservedPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.springframework.core.io.ClassPathResource;

/// The processes of one contestant.
///
/// @param relay the outbox relay, or Eventuate's CDC service
record Deployment(
        Database database, Optional<Cluster> broker, JavaProcess application, int port, Optional<JavaProcess> relay)
        implements AutoCloseable {
    /// All contestants get the same PostgreSQL, and Eventuate needs the plug-in wal2json in it.
    private static final Path POSTGRES = Path.of(System.getProperty("postgres.home", "/usr/lib/postgresql/18"));

    static Deployment start(Contestant contestant) throws IOException, InterruptedException, ExecutionException {
        if (!Files.isExecutable(POSTGRES.resolve("bin/postgres"))) {
            throw new IOException(
                    "%s has no bin/postgres: install PostgreSQL 17 or newer with wal2json, and set -Dpostgres.home"
                            .formatted(POSTGRES));
        }
        var database = new Database(Optional.of(POSTGRES));
        if (contestant == Contestant.EVENTUATE) {
            var schema = new ClassPathResource("eventuate.sql").getContentAsString(StandardCharsets.UTF_8);
            database.jdbc().sql(schema).update();
            database.jdbc()
                    .sql("SELECT pg_create_logical_replication_slot('eventuate_slot', 'wal2json')")
                    .query()
                    .singleValue();
        }
        Optional<Cluster> broker = switch (contestant) {
            case NO_ENGINE -> Optional.empty();
            case EVENTUATE -> Optional.of(startBroker("apache-kafka"));
            case HIGHWATER, HIGHWATER_BATCHES -> Optional.of(startBroker(System.getProperty("broker", "highwater")));
        };
        String servers = broker.map(Cluster::bootstrapServers).orElse("");
        if (contestant == Contestant.EVENTUATE) {
            createEventuateTopics(servers);
        }
        int port = ReservedPorts.take();
        var application = new JavaProcess(
                contestant.profile(),
                false,
                List.of(
                        "-cp",
                        contestant.classPath(),
                        ShopApplication.class.getName(),
                        "--spring.config.name=shop",
                        "--spring.profiles.active=" + contestant.profile(),
                        "--batches=" + (contestant == Contestant.HIGHWATER_BATCHES),
                        "--server.port=" + port,
                        "--spring.datasource.url=" + database.url(),
                        "--broker=" + servers));
        Startup.await("The application", () -> {
            new Socket(InetAddress.getLoopbackAddress(), port).close();
            return true;
        });
        Optional<JavaProcess> relay = switch (contestant) {
            case NO_ENGINE -> Optional.empty();
            case EVENTUATE -> Optional.of(startCdc(database, servers));
            case HIGHWATER, HIGHWATER_BATCHES -> Optional.of(startRelay(database, servers));
        };
        return new Deployment(database, broker, application, port, relay);
    }

    private static Cluster startBroker(String name) throws IOException, InterruptedException {
        return new Setup(List.of(), 1, Optional.empty()).start(name);
    }

    /// Creates Eventuate's topics with Highwater's partition count. Eventuate uses one thread per partition.
    private static void createEventuateTopics(String servers) throws InterruptedException, ExecutionException {
        try (var admin = Admin.create(Map.of("bootstrap.servers", servers))) {
            var topics = Stream.of("inventory", "payments", "orders", "order-reply")
                    .map(name -> new NewTopic(name, 6, (short) 1))
                    .toList();
            admin.createTopics(topics).all().get();
        }
    }

    private static JavaProcess startCdc(Database database, String servers) throws IOException {
        return new JavaProcess(
                "eventuate-cdc",
                false,
                List.of(
                        "-jar",
                        "eventuate-cdc/target/eventuate-cdc.jar",
                        "--server.port=0",
                        "--eventuatelocal.kafka.bootstrap.servers=" + servers,
                        "--database.url=" + database.url()));
    }

    private static JavaProcess startRelay(Database database, String servers) throws IOException {
        return new JavaProcess(
                "relay",
                false,
                List.of(
                        "-jar",
                        "../../outbox-relay/target/outbox-relay.jar",
                        "--server.port=0",
                        "--highwater.relay.delivery=" + System.getProperty("relay.delivery", "exactly-once"),
                        "--highwater.relay.bootstrap-servers=" + servers,
                        "--highwater.relay.data-directory=" + ScratchFolder.create("relay"),
                        "--highwater.relay.sources.shop.url=" + database.url()));
    }

    URI orders() {
        return URI.create("http://127.0.0.1:%s/orders".formatted(port));
    }

    /// Returns the CPU seconds that each component has used since it started, and their sum under `all`.
    Map<String, Double> cpuSeconds() {
        var parts = new LinkedHashMap<String, Double>();
        parts.put("application", ProcessUsage.cpuSecondsOfTree(application.pid()));
        parts.put("PostgreSQL", ProcessUsage.cpuSecondsOfTree(database.pid()));
        relay.ifPresent(each -> parts.put("relay", ProcessUsage.cpuSecondsOfTree(each.pid())));
        broker.ifPresent(each -> parts.put("broker", ProcessUsage.cpuSecondsOfTree(each.pid(1))));
        parts.put("all", parts.values().stream().reduce(0.0, Double::sum));
        return parts;
    }

    @Override
    public void close() throws IOException, InterruptedException {
        relay.ifPresent(JavaProcess::close);
        application.close();
        broker.ifPresent(Cluster::close);
        database.close();
    }
}
