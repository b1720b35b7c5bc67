package io.highwater.broker.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import io.highwater.broker.core.controller.image.TenantKeys;
import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.message.Messages;
import io.highwater.broker.protocol.message.SaslAuthenticateRequest;
import io.highwater.broker.protocol.message.SaslHandshakeRequest;
import io.highwater.broker.protocol.wire.ApiMessage;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/// A cluster with authentication and an authorizer, and clients for its users, which are closed with it. A user's
/// password equals its name.
final class TenantCluster implements AutoCloseable {
    static final String OPERATOR = "operator";
    static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static final ConfigResource ALL_BROKERS = new ConfigResource(ConfigResource.Type.BROKER, "");

    private final RunningCluster nodes;
    private final int size;
    private final Map<String, Admin> admins = new HashMap<>();

    TenantCluster(Path directory, int size, String... users) {
        String known = Stream.concat(Stream.of(OPERATOR), Stream.of(users))
                .map(" user_%1$s=\"%1$s\""::formatted)
                .collect(Collectors.joining());
        this.size = size;
        this.nodes = new RunningCluster(
                directory,
                size,
                Map.ofEntries(
                        Map.entry("listener.security.protocol.map", "PLAINTEXT:SASL_PLAINTEXT"),
                        Map.entry("inter.broker.listener.name", "PLAINTEXT"),
                        Map.entry("sasl.enabled.mechanisms", "PLAIN"),
                        Map.entry("sasl.mechanism.inter.broker.protocol", "PLAIN"),
                        Map.entry("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer"),
                        Map.entry("super.users", "User:operator"),
                        Map.entry("highwater.http.port", "0"),
                        Map.entry("offsets.topic.num.partitions", "1"),
                        Map.entry("transaction.state.log.num.partitions", "1"),
                        Map.entry("share.coordinator.state.topic.num.partitions", "1"),
                        Map.entry("group.initial.rebalance.delay.ms", "0"),
                        Map.entry("group.consumer.min.heartbeat.interval.ms", "100"),
                        Map.entry("group.consumer.heartbeat.interval.ms", "100"),
                        Map.entry("errors.deadletterqueue.auto.create.topics.enable", "true"),
                        Map.entry("listener.name.plaintext.plain.sasl.jaas.config", login(OPERATOR) + known + ";")));
    }

    /// Creates a tenant and an administrator of that name, waits until all nodes have it, and returns its prefix.
    String create(String tenant) {
        configure(Map.of(TenantKeys.of(tenant, "state"), "active", TenantKeys.ofUser(tenant), "admin:" + tenant));
        for (int id = 1; id <= size; id++) {
            int node = id;
            await().atMost(TIMEOUT)
                    .pollDelay(Duration.ZERO)
                    .until(() -> nodes.page(node, "metrics").contains("tenant=\"" + tenant + "\""));
        }
        return join(admin(OPERATOR).describeConfigs(List.of(ALL_BROKERS)).all())
                .get(ALL_BROKERS)
                .get(TenantKeys.of(tenant, "prefix"))
                .value();
    }

    void set(String tenant, String property, Object value) {
        configure(Map.of(TenantKeys.of(tenant, property), value.toString()));
    }

    void configure(Map<String, String> settings) {
        configure(OPERATOR, ALL_BROKERS, settings);
    }

    void configure(String user, ConfigResource resource, Map<String, String> settings) {
        var changes = settings.entrySet().stream()
                .map(one -> new AlterConfigOp(new ConfigEntry(one.getKey(), one.getValue()), AlterConfigOp.OpType.SET))
                .toList();
        join(admin(user).incrementalAlterConfigs(Map.of(resource, changes)).all());
    }

    Admin admin(String user) {
        return admins.computeIfAbsent(user, _ -> Admin.create(client(user, Map.of())));
    }

    void createTopic(String user, String name, int partitions) {
        join(admin(user)
                .createTopics(List.of(new NewTopic(name, partitions, (short) size)))
                .all());
    }

    Set<String> topics(String user) {
        return join(admin(user)
                .listTopics(new ListTopicsOptions().listInternal(true))
                .names());
    }

    KafkaProducer<String, String> producer(String user, Map<String, Object> settings) {
        return new KafkaProducer<>(client(user, settings), new StringSerializer(), new StringSerializer());
    }

    KafkaConsumer<String, String> consumer(String user, Map<String, Object> settings) {
        var all = client(user, settings);
        all.putAll(Map.of("auto.offset.reset", "earliest", "fetch.max.wait.ms", 50));
        return new KafkaConsumer<>(all, new StringDeserializer(), new StringDeserializer());
    }

    void send(String user, String topic, String value) throws InterruptedException, ExecutionException {
        try (var producer = producer(user, Map.of())) {
            producer.send(new ProducerRecord<>(topic, value)).get();
        }
    }

    Map<String, Object> client(String user, Map<String, Object> settings) {
        var all = new HashMap<>(settings);
        all.putAll(Map.of(
                "bootstrap.servers",
                nodes.bootstrapServers(),
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "PLAIN",
                "sasl.jaas.config",
                login(user) + ";"));
        return all;
    }

    /// Returns a connection that is authenticated as the user.
    RawClient connect(String user, int node) throws IOException {
        var client = new RawClient(nodes.port(node));
        ask(client, new SaslHandshakeRequest().mechanism("PLAIN"), 1);
        ask(
                client,
                new SaslAuthenticateRequest()
                        .authBytes("\0%1$s\0%1$s".formatted(user).getBytes(UTF_8)),
                1);
        return client;
    }

    static ApiMessage ask(RawClient client, ApiMessage request, int version) throws IOException {
        ApiKey key = ApiKey.of(request.apiKey()).orElseThrow();
        client.send(key, (short) version, 1, request);
        return Messages.readResponse(
                key.id(), client.receive(1, key.responseHeaderVersion((short) version)), (short) version);
    }

    /// Returns the value of a metric series of node 1, given its name and labels.
    double metric(String series) throws IOException, InterruptedException {
        return nodes.page(1, "metrics")
                .lines()
                .filter(line -> line.startsWith(series + " "))
                .mapToDouble(line -> Double.parseDouble(line.substring(series.length())))
                .findFirst()
                .orElseThrow();
    }

    void restart() {
        close();
        nodes.startAll();
    }

    static <T> T join(KafkaFuture<T> answer) {
        return answer.toCompletionStage().toCompletableFuture().join();
    }

    private static String login(String user) {
        return "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"%1$s\" password=\"%1$s\""
                .formatted(user);
    }

    @Override
    public void close() {
        admins.values().forEach(Admin::close);
        admins.clear();
        nodes.close();
    }
}
