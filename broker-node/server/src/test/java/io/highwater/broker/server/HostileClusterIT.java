package io.highwater.broker.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.message.ApiVersionsRequest;
import io.highwater.broker.protocol.message.ApiVersionsResponse;
import io.highwater.broker.protocol.message.FetchRequest;
import io.highwater.broker.protocol.message.SaslAuthenticateRequest;
import io.highwater.broker.protocol.message.SaslHandshakeRequest;
import io.highwater.testing.ports.ReservedPorts;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.serialization.StringSerializer;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/// Sends every API in every [HostileBytes.Shape] to a controller and a broker with 128 MB heaps: on both listener
/// types, before and after authentication, with and without permissions.
///
/// `-Dhostile.rounds=N` runs N rounds with different users and contents; `-Dhostile.seed=N` changes the requests.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("full")
class HostileClusterIT {
    private static final int ROUNDS = Integer.getInteger("hostile.rounds", 1);
    private static final long SEED = Long.getLong("hostile.seed", 1);
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final long AT_ONCE_MS = Long.getLong("hostile.limit.ms", 10_000);
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required"
            + " username=admin password=\"admin\" user_admin=\"admin\" user_guest=\"guest\";";
    private static final String STRANGER = "";

    /// Users in rotation. `admin` appears most often, because authorized requests reach the most code.
    private static final List<String> CALLERS = List.of("admin", "guest", "admin", STRANGER, "admin");

    /// APIs that may wait for other clients or send no response.
    private static final Set<ApiKeys> WAITING =
            EnumSet.of(ApiKeys.PRODUCE, ApiKeys.FETCH, ApiKeys.SHARE_FETCH, ApiKeys.JOIN_GROUP, ApiKeys.SYNC_GROUP);

    /// Allowed heap growth, for loaded classes and the topics that the run creates.
    private static final long MARGIN_BYTES = 12 * 1024 * 1024;

    private final List<Integer> ports = ReservedPorts.take(3);
    private final int clientPort = ports.get(0);
    private final int controllerPort = ports.get(1);
    private final SplittableRandom random = new SplittableRandom(SEED);
    private NodeProcess controller;
    private NodeProcess broker;
    private Admin admin;
    private KafkaProducer<String, String> bystander;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        controller = new NodeProcess(
                directory.resolve("controller"),
                settings(41, "controller", "CONTROLLER://127.0.0.1:" + controllerPort));
        broker = new NodeProcess(
                directory.resolve("broker"),
                settings(
                        42,
                        "broker",
                        "CLIENT://127.0.0.1:%s,INNER://127.0.0.1:%s".formatted(clientPort, ports.get(2))));
        Map<String, Object> client = Map.of(
                "bootstrap.servers",
                "127.0.0.1:" + clientPort,
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "PLAIN",
                "sasl.jaas.config",
                PLAIN,
                "linger.ms",
                0);
        admin = Admin.create(client);
        bystander = new KafkaProducer<>(client, new StringSerializer(), new StringSerializer());
        create("untouched", 1);
        bystander.send(new ProducerRecord<>("untouched", "first")).get();
    }

    private Map<String, String> settings(int id, String role, String listeners) {
        var settings = new HashMap<>(Map.of(
                "node.id", Integer.toString(id),
                "process.roles", role,
                "listeners", listeners,
                "controller.listener.names", "CONTROLLER",
                "controller.quorum.voters", "41@127.0.0.1:" + controllerPort,
                "listener.security.protocol.map",
                        "CLIENT:SASL_PLAINTEXT,INNER:SASL_PLAINTEXT,CONTROLLER:SASL_PLAINTEXT",
                "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "super.users", "User:admin",
                "offsets.topic.num.partitions", "2",
                "transaction.state.log.num.partitions", "2"));
        settings.putAll(Map.of(
                "sasl.enabled.mechanisms", "PLAIN",
                "sasl.mechanism.inter.broker.protocol", "PLAIN",
                "sasl.mechanism.controller.protocol", "PLAIN",
                "delegation.token.secret.key", "secret",
                "offsets.topic.replication.factor", "1",
                "transaction.state.log.replication.factor", "1",
                "transaction.state.log.min.isr", "1",
                "broker.session.timeout.ms", "30000",
                "highwater.shards", "2"));
        List.of("client", "inner", "controller")
                .forEach(name -> settings.put("listener.name.%s.plain.sasl.jaas.config".formatted(name), PLAIN));
        if (role.equals("broker")) {
            settings.put("inter.broker.listener.name", "INNER");
        }
        return settings;
    }

    @AfterAll
    void stop() {
        bystander.close(Duration.ZERO);
        admin.close(Duration.ZERO);
        broker.close();
        controller.close();
    }

    @Test
    void noRequestStopsANodeOrIsNoticedAndALeaderIsElectedAfterARestart() throws Exception {
        var topicIds = List.of(create("target", 20), Uuid.ZERO_UUID, Uuid.METADATA_TOPIC_ID, new Uuid(7, 7));
        List<Long> before = List.of(controller.liveBytes(), broker.liveBytes());

        int turn = 0;
        for (int round = 0; round < ROUNDS; round++, turn++) {
            for (ApiKeys api : served()) {
                for (HostileBytes.Shape shape : HostileBytes.Shape.values()) {
                    short version = (short) random.nextInt(api.oldestVersion(), api.latestVersion(false) + 1);
                    ask(
                            api,
                            HostileBytes.frame(api, version, shape, topicIds, random),
                            CALLERS.get(turn++ % CALLERS.size()),
                            "%s of %s %s".formatted(shape, api, version));
                }
                if (api == ApiKeys.END_QUORUM_EPOCH) {
                    awaitController();
                }
                othersNoticeNothing(api);
            }
        }

        memoryReturns(controller, before.getFirst());
        memoryReturns(broker, before.getLast());
        assertThat(controller.logged(" ERROR ")).isEmpty();
        assertThat(broker.logged(" ERROR ")).isEmpty();
        controller.close();
        broker.close();
        controller.start();
        broker.start();
        create("afterwards", 1);
        bystander.send(new ProducerRecord<>("untouched", "after the restart")).get();
    }

    @Test
    void manyConnectionsThatHoldMemoryLoseItAndOthersNoticeNothing() throws Exception {
        create("quiet", 200);
        var topic = new FetchRequest.FetchTopic().topic("quiet");
        IntStream.range(0, 200)
                .forEach(index -> topic.partitions().add(new FetchRequest.FetchPartition().partition(index)));
        var parks = new FetchRequest().maxWaitMs(5_000).minBytes(1).topics(List.of(topic));
        var hostile = new ArrayList<RawClient>();
        for (int number = 0; number < 40; number++) {
            hostile.add(connect(clientPort, "admin"));
            for (int fetch = 0; fetch < 64; fetch++) {
                send(hostile.getLast(), RawClient.frame(ApiKey.FETCH, (short) 4, fetch, parks));
            }
        }
        for (int number = 0; number < 1_100; number++) {
            hostile.add(connect(clientPort, STRANGER));
            send(
                    hostile.getLast(),
                    Unpooled.buffer()
                            .writeInt(number % 2 == 0 ? 60_000 : 500_000)
                            .writeZero(59_000));
        }

        othersNoticeNothing(ApiKeys.FETCH);
        connect(clientPort, "guest").close();
        assertThat(broker.metric("highwater_limit_refusals_total{limit=\"login_memory\""))
                .isPositive();
        for (RawClient client : hostile) {
            client.close();
        }
        holdsNothingForConnections(broker);
    }

    private Uuid create(String topic, int partitions) throws Exception {
        var wanted = new NewTopic(topic, partitions, (short) 1);
        return await().atMost(TIMEOUT)
                .failFast("a node has ended", () -> !controller.isAlive() || !broker.isAlive())
                .ignoreExceptions()
                .until(() -> TestTopics.createIfMissing(admin, wanted), Objects::nonNull);
    }

    /// Waits for an active controller. A user with a node's rights can start an election, which delays forwarding.
    private void awaitController() {
        await().atMost(TIMEOUT)
                .ignoreExceptions()
                .until(() -> admin.describeMetadataQuorum().quorumInfo().get(), Objects::nonNull);
    }

    private List<ApiKeys> served() throws IOException {
        var served = EnumSet.noneOf(ApiKeys.class);
        for (int port : List.of(clientPort, controllerPort)) {
            try (var client = new RawClient(port)) {
                client.send(ApiKey.API_VERSIONS, (short) 0, 1, new ApiVersionsRequest());
                ApiVersionsResponse.read(client.receive(1, (short) 0), (short) 0)
                        .apiKeys()
                        .forEach(api -> served.add(ApiKeys.forId(api.apiKey())));
            }
        }
        return List.copyOf(served);
    }

    /// Sends the frame to the client listener and to the controller listener.
    private void ask(ApiKeys api, ByteBuf frame, String user, String what) throws IOException {
        for (int port : List.of(clientPort, controllerPort)) {
            try (RawClient client = connect(port, user)) {
                client.socket.setSoTimeout(WAITING.contains(api) ? 200 : (int) AT_ONCE_MS);
                send(client, frame.duplicate());
                client.input.skipNBytes(client.input.readInt());
            } catch (SocketTimeoutException _) {
                assertThat(WAITING)
                        .as("%s by '%s' waits; hostile.seed=%s", what, user, SEED)
                        .contains(api);
            } catch (EOFException | SocketException _) {
                nodesRun("%s by '%s'".formatted(what, user));
            }
        }
    }

    private void nodesRun(String after) throws IOException {
        for (NodeProcess node : List.of(controller, broker)) {
            if (!node.isAlive()) {
                Assertions.fail(
                        "a node has ended after %s; hostile.seed=%s; %s",
                        after,
                        SEED,
                        node.logged("").reversed().stream().limit(5).toList());
            }
        }
    }

    private static void send(RawClient client, ByteBuf bytes) throws IOException {
        try {
            client.write(bytes);
        } catch (SocketException _) {
            // The node is allowed to close the connection.
        }
    }

    private static RawClient connect(int port, String user) throws IOException {
        var client = new RawClient(port);
        if (!user.equals(STRANGER)) {
            client.send(ApiKey.SASL_HANDSHAKE, (short) 1, 1, new SaslHandshakeRequest().mechanism("PLAIN"));
            client.receive(1, (short) 0);
            client.send(
                    ApiKey.SASL_AUTHENTICATE,
                    (short) 0,
                    2,
                    new SaslAuthenticateRequest()
                            .authBytes("\0%s\0%1$s".formatted(user).getBytes(UTF_8)));
            assertThat(client.receive(2, (short) 0).readShort())
                    .as("the error of the login")
                    .isZero();
        }
        return client;
    }

    private void othersNoticeNothing(ApiKeys after) {
        assertThat(bystander.send(new ProducerRecord<>("untouched", "after " + after)))
                .as("a record after %s; hostile.seed=%s", after, SEED)
                .succeedsWithin(Duration.ofMillis(AT_ONCE_MS));
    }

    private static void holdsNothingForConnections(NodeProcess node) {
        for (String limit : List.of("connection_memory", "login_memory", "large_requests", "pending_logins")) {
            await(limit).atMost(TIMEOUT).until(() -> node.metric("highwater_limit_used{limit=\"" + limit) == 0);
        }
    }

    /// Asserts that memory is released, except for the groups, ACLs and other state that valid requests created.
    private static void memoryReturns(NodeProcess node, long before) throws IOException {
        holdsNothingForConnections(node);
        assertThat(node.liveBytes()).isLessThan(before + MARGIN_BYTES + (long) node.metric("highwater_limit_used"));
    }
}
