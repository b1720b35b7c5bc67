package io.highwater.broker.compatibility.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.highwater.broker.compatibility.BrokerProcess;
import io.highwater.broker.compatibility.RawConnection;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Three nodes with one listener, SASL over TLS. Each logs in to the others by another mechanism, again and again.
@Tag("full")
class SecuredClusterIT {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final String STORE = "listener.name.secure.ssl.keystore.location";

    @TempDir
    static Path directory;

    private static Site site;
    private static List<BrokerProcess> nodes = List.of();
    private static Admin admin;

    @BeforeAll
    static void start() throws Exception {
        site = Site.create(directory);
        nodes = BrokerProcess.startCluster(directory, 3, "localhost", id -> {
            Map<String, String> settings = site.brokerSettings();
            settings.putAll(Site.settings("""
                listeners=SECURE://localhost:{port}
                listener.security.protocol.map=SECURE:SASL_SSL
                connections.max.reauth.ms=4000
                ssl.key.password=key-secret
                highwater.login.timeout.ms=6000
                broker.session.timeout.ms=9000
                highwater.authorizer.log.file=denied.log
                highwater.scram.users=%s
                sasl.mechanism.inter.broker.protocol=%s
                sasl.oauthbearer.token.endpoint.url=%s
                sasl.oauthbearer.client.credentials.client.id=admin
                sasl.oauthbearer.client.credentials.client.secret=client-secret
                ssl.provider=%s
                """.formatted(
                            Site.FIRST_USER,
                            List.of("SCRAM-SHA-512", "OAUTHBEARER", "GSSAPI").get(id - 1),
                            site.issuer().tokenUrl(),
                            id == 3 ? "SunJSSE" : "")));
            return settings;
        });
        admin = Admin.create(as("admin"));
    }

    @AfterAll
    static void stop() throws Exception {
        if (admin != null) {
            admin.close();
        }
        for (BrokerProcess node : nodes) {
            node.kill();
        }
        if (site != null) {
            site.close();
        }
    }

    @AfterEach
    void noSecretAndNoStackTraceIsLogged() {
        assertThat(nodes).allSatisfy(node -> assertThat(node.output()).doesNotContain("-secret", "eyJ", "\tat "));
    }

    private static Map<String, Object> as(String user) {
        return site.client(nodes.getFirst().bootstrapServers(), "OAUTHBEARER", user, "");
    }

    private static boolean shows(BrokerProcess node, String certificate) throws Exception {
        return site.authority()
                .inspect(node.bootstrapServers(), "-showcerts")
                .contains(Files.readString(Path.of(site.authority().file(certificate + ".crt"))));
    }

    private static void setStore(String file) throws Exception {
        admin.incrementalAlterConfigs(Map.of(
                        new ConfigResource(ConfigResource.Type.BROKER, "2"),
                        List.of(new AlterConfigOp(new ConfigEntry(STORE, file), AlterConfigOp.OpType.SET))))
                .all()
                .get();
    }

    @Test
    void aProducerWithoutAcknowledgementsThatClosesAtOnceLosesNothing() throws Exception {
        var partition = new TopicPartition("hasty", 0);
        admin.createTopics(List.of(new NewTopic("hasty", 1, (short) 1))).all().get();
        await().atMost(PATIENCE).ignoreExceptions().until(() -> endOf(partition) == 0);
        var settings = new HashMap<>(as("admin"));
        settings.putAll(Map.of("acks", "0", "batch.size", 0, "linger.ms", 0));

        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            for (int number = 0; number < 1_000; number++) {
                var _ = producer.send(new ProducerRecord<>("hasty", "value"));
            }
        }

        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(endOf(partition)).isEqualTo(1_000));
    }

    private static long endOf(TopicPartition partition) throws Exception {
        return admin.listOffsets(Map.of(partition, OffsetSpec.latest()))
                .partitionResult(partition)
                .get()
                .offset();
    }

    @Test
    void certificatesAreRenewedUnderLoad() throws Exception {
        admin.createTopics(List.of(new NewTopic("load", 3, (short) 3))).all().get();
        String value = "0123456789".repeat(30_000);
        var isDone = new AtomicBoolean();
        int sent;
        try (var producer = new KafkaProducer<>(as("admin"), new StringSerializer(), new StringSerializer());
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<Integer> load = threads.submit(() -> {
                int count = 0;
                for (; !isDone.get(); count++) {
                    producer.send(new ProducerRecord<>("load", count % 3, "", value))
                            .get();
                    assertThat(site.authority().inspect(nodes.get(count % 3).bootstrapServers(), "-brief"))
                            .contains("Verification: OK");
                }
                return count;
            });
            try {
                renew();
                await().atMost(PATIENCE).until(() -> metric(producer, "successful-reauthentication-total") > 0);
            } finally {
                isDone.set(true);
            }
            sent = load.get();
            assertThat(metric(producer, "failed-reauthentication-total") + metric(producer, "record-error-total"))
                    .isZero();
        }
        nodes.get(1).kill();
        nodes.get(1).restart();
        await().atMost(PATIENCE)
                .until(() ->
                        shows(nodes.get(1), "third") && nodes.get(1).output().split("started in").length == 3);
        Map<String, Object> reader = as("admin");
        reader.putAll(
                Map.of("auto.offset.reset", "earliest", "group.id", "reader", "max.partition.fetch.bytes", 20_000_000));
        try (var consumer = new KafkaConsumer<>(reader, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("load"));
            var whole = new ArrayList<Boolean>();
            await().atMost(PATIENCE).pollInSameThread().until(() -> {
                consumer.poll(Duration.ofMillis(200))
                        .forEach(record -> whole.add(record.value().equals(value)));
                return whole.size() >= sent;
            });
            assertThat(whole).hasSize(sent).containsOnly(true);
        }
    }

    private static void renew() throws Exception {
        Authority authority = site.authority();
        authority.issue("second", "broker", 1);
        authority.join("broker.pem", "broker.key", "second.crt", "intermediate.crt");
        await().atMost(PATIENCE).until(() -> nodes.getFirst().output().contains("the key does not belong"));
        authority.openssl("pkcs8 -topk8 -in @second.key -out @locked.key -passout pass:key-secret");
        authority.join("broker.pem", "locked.key", "second.crt", "intermediate.crt");
        for (BrokerProcess node : nodes) {
            await().atMost(PATIENCE).until(() -> shows(node, "second"));
        }
        assertThatThrownBy(() -> setStore(authority.join("short.pem", "second.key", "second.crt")))
                .hasMessageContaining("an intermediate certificate may be missing");
        assertThatThrownBy(() -> setStore(authority.issue("other", "other", 1)))
                .hasMessageContaining("ssl.allow.dn.changes");
        assertThatThrownBy(() -> setStore(authority.file("absent"))).hasMessageContaining("absent (");
        setStore(authority.issue("third", "broker", 1));
        await().atMost(PATIENCE).until(() -> shows(nodes.get(1), "third"));
    }

    private static double metric(KafkaProducer<?, ?> producer, String name) {
        return producer.metrics().values().stream()
                .filter(metric -> metric.metricName().name().equals(name))
                .mapToDouble(metric -> (double) metric.metricValue())
                .max()
                .orElseThrow();
    }

    /// A change of a broker's settings goes to that broker, and from there to the controller.
    @Test
    void aRequestThatIsPassedOnKeepsItsUser() throws Exception {
        RightsTable.grant(admin, List.of(RightsTable.acl("bob", "ALTER_CONFIGS CLUSTER")));
        try (var bob = Admin.create(as("bob"));
                var eve = Admin.create(as("eve"))) {
            for (String id : List.of("1", "2", "3")) {
                Map<ConfigResource, Collection<AlterConfigOp>> change = Map.of(
                        new ConfigResource(ConfigResource.Type.BROKER, id),
                        List.of(new AlterConfigOp(
                                new ConfigEntry("max.connections", "5000"), AlterConfigOp.OpType.SET)));
                // Each node learns of the grant in its own time.
                await().atMost(PATIENCE)
                        .ignoreExceptions()
                        .untilAsserted(
                                () -> bob.incrementalAlterConfigs(change).all().get());
                assertThatThrownBy(
                                () -> eve.incrementalAlterConfigs(change).all().get())
                        .hasCauseInstanceOf(ClusterAuthorizationException.class);
            }
        }
        assertThat(nodes)
                .anySatisfy(node -> assertThat(node.logDirectory().resolveSibling("denied.log.0"))
                        .content()
                        .contains("Principal = User:eve is Denied operation = ALTER_CONFIGS from host ="
                                + " 127.0.0.1 on resource = Cluster:LITERAL:kafka-cluster"));
    }

    @Test
    void aQuotaHoldsItsUserOnly() throws Exception {
        admin.createTopics(List.of(new NewTopic("metered", 1, (short) 3))).all().get();
        admin.alterClientQuotas(List.of(new ClientQuotaAlteration(
                        new ClientQuotaEntity(Map.of("user", "slow")),
                        List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 10_000.0)))))
                .all()
                .get();
        RightsTable.grant(admin, List.of(RightsTable.acl("*", "WRITE TOPIC metered")));
        for (String user : List.of("quick", "slow")) {
            await().atMost(PATIENCE).ignoreExceptions().untilAsserted(() -> {
                try (var producer = new KafkaProducer<>(as(user), new StringSerializer(), new StringSerializer())) {
                    producer.send(new ProducerRecord<>("metered", "a".repeat(110_000)))
                            .get();
                    assertThat(metric(producer, "produce-throttle-time-max") > 0)
                            .isEqualTo(user.equals("slow"));
                }
            });
        }
    }

    @Test
    void badClientsCostOneLineEachAndDisturbNoOther() throws Exception {
        BrokerProcess node = nodes.getFirst();
        int port = Integer.parseInt(node.bootstrapServers().split(":")[1]);
        var halfOpen = new ArrayList<Socket>();
        while (halfOpen.size() < 1_000) {
            halfOpen.add(new Socket("127.0.0.1", port));
            halfOpen.getLast().getOutputStream().write(new byte[] {0x16, 3, 1, 2, 0, 1});
        }
        try (var other = Admin.create(site.client(node.bootstrapServers(), "PLAIN", "alice", "alice-secret"))) {
            assertThat(other.describeCluster().clusterId().get()).isNotEmpty();
        }
        try (var plain = new RawConnection(node.bootstrapServers())) {
            assertThatThrownBy(() -> SecuredNode.logIn(plain, "alice")).isInstanceOf(IOException.class);
        }
        for (String mechanism : List.of("PLAIN", "GSSAPI")) {
            try (var wrong = Admin.create(site.client(
                    "localhost:" + port,
                    mechanism,
                    mechanism.equals("PLAIN") ? "alice" : "alice/unmapped",
                    "wrong-secret"))) {
                assertThatThrownBy(() -> wrong.listTopics().names().get())
                        .hasCauseInstanceOf(SaslAuthenticationException.class);
            }
        }
        for (Socket socket : halfOpen) {
            try (socket) {
                socket.setSoTimeout((int) PATIENCE.toMillis());
                assertThat(socket.getInputStream().readAllBytes()).hasSizeLessThan(20);
            }
        }
        assertThat(node.output())
                .containsOnlyOnce("speaks plain text")
                .contains("handshake timed out", "wrong password of user alice", "no simple name for alice/unmapped");
    }

    @Test
    void aNewKeyOfTheIssuerIsFetched() throws Exception {
        site.issuer().rotateKey();
        await().atMost(PATIENCE).ignoreExceptions().untilAsserted(() -> {
            try (var client = Admin.create(as("newcomer"))) {
                assertThat(client.describeCluster().clusterId().get()).isNotEmpty();
            }
        });
    }

    @Test
    void settingsAreDescribedWithoutSecrets() throws Exception {
        var broker = new ConfigResource(ConfigResource.Type.BROKER, "1");
        var entries = admin.describeConfigs(List.of(broker), new DescribeConfigsOptions().includeSynonyms(true))
                .all()
                .get()
                .get(broker)
                .entries();
        assertThat(entries.stream().map(entry -> entry.value() + entry.synonyms()))
                .noneMatch(text -> text.contains("-secret"))
                .anyMatch(text -> text.contains("PLAIN,SCRAM-SHA-256"));
    }
}
