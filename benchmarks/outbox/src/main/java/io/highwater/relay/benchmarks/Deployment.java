package io.highwater.relay.benchmarks;

import io.highwater.broker.benchmarks.ProcessUsage;
import io.highwater.broker.benchmarks.ScratchFolder;
import io.highwater.broker.benchmarks.Setup;
import io.highwater.broker.benchmarks.failover.Cluster;
import io.highwater.relay.benchmarks.bank.BankApplication;
import io.highwater.relay.benchmarks.bank.Deposited;
import io.highwater.relay.benchmarks.bank.Load;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import tools.jackson.databind.json.JsonMapper;

/// The processes of one contestant.
///
/// @param relay the outbox relay or Kafka Connect; empty if the application sends the events itself
record Deployment(Database database, Cluster broker, JavaProcess application, Optional<JavaProcess> relay)
        implements AutoCloseable {
    private static final int PARTITIONS = 6;

    static Deployment start(Contestant contestant) throws IOException, InterruptedException, ExecutionException {
        Cluster broker = new Setup(List.of(), 1, Optional.empty()).start(System.getProperty("broker", "highwater"));
        String servers = broker.bootstrapServers();
        var database = new Database();
        try (var admin = Admin.create(Map.of("bootstrap.servers", servers))) {
            admin.createTopics(List.of(new NewTopic(Deposited.TOPIC, PARTITIONS, (short) 1)))
                    .all()
                    .get();
        }
        var application = new JavaProcess(
                "application",
                true,
                arguments(
                        contestant,
                        "-cp",
                        System.getProperty("java.class.path"),
                        BankApplication.class.getName(),
                        "--spring.profiles.active=" + contestant.library.name().toLowerCase(Locale.ROOT),
                        "--spring.datasource.url=" + database.url(),
                        "--spring.kafka.bootstrap-servers=" + servers));
        Startup.await("The application", database::committedEvents);
        return new Deployment(
                database,
                broker,
                application,
                switch (contestant.library) {
                    case HIGHWATER -> Optional.of(startRelay(contestant, database, servers));
                    case DEBEZIUM -> Optional.of(KafkaConnect.start(database, servers, contestant.settings));
                    case MODULITH -> Optional.empty();
                });
    }

    private static JavaProcess startRelay(Contestant contestant, Database database, String servers) throws IOException {
        return new JavaProcess(
                "relay",
                false,
                arguments(
                        contestant,
                        "-jar",
                        System.getProperty("relay.jar", "../../outbox-relay/target/outbox-relay.jar"),
                        "--server.port=0",
                        "--highwater.relay.bootstrap-servers=" + servers,
                        "--highwater.relay.data-directory=" + ScratchFolder.create("relay"),
                        "--highwater.relay.sources.bank.url="
                                + (contestant == Contestant.HIGHWATER_TLS ? database.enableTls() : database.url())));
    }

    private static List<String> arguments(Contestant contestant, String... first) {
        var arguments = new ArrayList<>(List.of(first));
        contestant.settings.forEach((key, value) -> arguments.add("--" + key + "=" + value));
        return arguments;
    }

    void write(Load load) throws IOException {
        beginWriting(load);
        awaitWriting();
    }

    void beginWriting(Load load) throws IOException {
        application
                .process()
                .outputWriter()
                .append(JsonMapper.shared().writeValueAsString(load))
                .append('\n')
                .flush();
    }

    void awaitWriting() throws IOException {
        if (!"done".equals(application.process().inputReader().readLine())) {
            throw new IOException("the application has failed; see target/logs");
        }
    }

    /// Returns each process's CPU time since its start.
    Map<String, Double> cpuSeconds() {
        var parts = new LinkedHashMap<String, Double>();
        parts.put("application", ProcessUsage.cpuSecondsOfTree(application.pid()));
        parts.put("PostgreSQL", ProcessUsage.cpuSecondsOfTree(database.pid()));
        relay.ifPresent(each -> parts.put("relay", ProcessUsage.cpuSecondsOfTree(each.pid())));
        parts.put("broker", ProcessUsage.cpuSecondsOfTree(broker.pid(1)));
        parts.put("all", parts.values().stream().reduce(0.0, Double::sum));
        return parts;
    }

    @Override
    public void close() throws IOException, InterruptedException {
        relay.ifPresent(JavaProcess::close);
        application.close();
        broker.close();
        database.close();
    }
}
