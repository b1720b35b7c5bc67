package io.highwater.broker.server;

import static io.highwater.broker.server.TenantCluster.ask;
import static io.highwater.broker.server.TenantCluster.join;
import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.protocol.message.ApiVersionsRequest;
import io.highwater.broker.protocol.message.ApiVersionsResponse;
import io.highwater.broker.server.api.tenant.TenantApis;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Sends every version of every API with the names and ids of another tenant.
@Tag("full")
class TenantIsolationIT {
    private static final String VICTIM = "victim";

    /// The victim's topic, group and transactional id.
    private static final String NAME = "secret";

    private static final TopicPartition PARTITION = new TopicPartition(NAME, 0);
    private static final Pattern ERROR = Pattern.compile("[eE]rrorCode=(-?\\d+)");

    @TempDir
    static Path directory;

    private static TenantCluster cluster;
    private static KafkaProducer<String, String> producer;
    private static KafkaConsumer<String, String> consumer;
    private static String prefix;
    private static Uuid topicId;
    private static long producerId;
    private static List<ApiVersionsResponse.ApiVersion> apis;

    enum Naming {
        PLAIN,
        STORED,
        ID
    }

    @BeforeAll
    static void giveTheVictimAMemberAndAnOpenTransaction() throws Exception {
        cluster = new TenantCluster(directory, 1, VICTIM, "intruder", "stranger", "forger", "owner");
        prefix = cluster.create(VICTIM);
        cluster.send(VICTIM, NAME, "first");
        consumer = cluster.consumer(VICTIM, Map.of("group.id", NAME, "enable.auto.commit", false));
        consumer.subscribe(List.of(NAME));
        RunningBroker.poll(consumer, 1);
        consumer.commitSync();
        producer = cluster.producer(VICTIM, Map.of("transactional.id", NAME, "transaction.timeout.ms", 600_000));
        producer.initTransactions();
        producer.beginTransaction();
        producer.send(new ProducerRecord<>(NAME, "second")).get();
        producer.sendOffsetsToTransaction(Map.of(PARTITION, new OffsetAndMetadata(2)), consumer.groupMetadata());
        Admin admin = cluster.admin(VICTIM);
        join(admin.createAcls(List.of(new AclBinding(
                        new ResourcePattern(ResourceType.TOPIC, NAME, PatternType.LITERAL),
                        new AccessControlEntry("User:*", "*", AclOperation.ALL, AclPermissionType.ALLOW))))
                .all());
        topicId = topicIdOf(VICTIM);
        producerId = join(admin.describeTransactions(List.of(NAME)).description(NAME))
                .producerId();
        try (var client = cluster.connect(VICTIM, 1)) {
            apis = ((ApiVersionsResponse) ask(client, new ApiVersionsRequest(), 0)).apiKeys();
        }
    }

    @AfterAll
    static void theVictimCommits() {
        try {
            producer.commitTransaction();
            assertThat(RunningBroker.poll(consumer, 1))
                    .extracting(ConsumerRecord::value)
                    .containsExactly("second");
        } finally {
            consumer.close();
            producer.close();
            cluster.close();
        }
    }

    @Test
    void everyApiHasARuleOrIsNotServed() {
        var withoutRule = Stream.of(ApiKey.values())
                .filter(key -> TenantApis.rule(key) == TenantApis.Rule.NONE)
                .toList();

        assertThat(withoutRule)
                .containsExactlyInAnyOrder(
                        ApiKey.CONTROLLER_REGISTRATION,
                        ApiKey.GET_TELEMETRY_SUBSCRIPTIONS,
                        ApiKey.PUSH_TELEMETRY,
                        ApiKey.STREAMS_GROUP_HEARTBEAT,
                        ApiKey.STREAMS_GROUP_DESCRIBE,
                        ApiKey.STREAMS_GROUP_TOPOLOGY_DESCRIPTION_UPDATE,
                        ApiKey.UNREGISTER_CONTROLLER);
        assertThat(apis)
                .extracting(api -> ApiKey.of(api.apiKey()).orElseThrow())
                .doesNotContainAnyElementsOf(withoutRule);
    }

    /// Two new tenants send the same requests: one for the victim's resources, the other for nonexistent ones.
    @ParameterizedTest
    @EnumSource
    void anotherTenantsResourcesDoNotExist(Naming naming) throws Exception {
        String member = consumer.groupMetadata().memberId();
        var real = new TargetedRequests(
                naming == Naming.STORED ? prefix + NAME : NAME,
                naming == Naming.ID ? topicId : Uuid.ZERO,
                producerId,
                "member");
        var absent = new TargetedRequests(
                naming == Naming.STORED ? "nobody.00000000.absent" : "absent",
                naming == Naming.ID ? new Uuid(7, 7) : Uuid.ZERO,
                777_777,
                "member");
        String before = victimsState();

        List<String> answers = answers("intruder", real);

        assertThat(answers)
                .containsExactlyElementsOf(answers("stranger", absent))
                .noneMatch(
                        answer -> answer.contains(VICTIM) || answer.contains(member) || answer.contains("<tenant>."));
        assertThat(victimsState()).isEqualTo(before);
    }

    @Test
    void aTenantsOwnResourcesHavePlainNamesInEveryAnswer() throws Exception {
        String own = cluster.create("owner");
        cluster.send("owner", NAME, "own");

        List<String> answers = askAll(
                "owner",
                new TargetedRequests(NAME, topicIdOf("owner"), -1, "member"),
                key -> key != ApiKey.DELETE_TOPICS);

        assertThat(answers)
                .noneMatch(answer -> answer.contains(own))
                .filteredOn(answer -> answer.contains(" FetchResponse"))
                .isNotEmpty()
                .allMatch(answer -> answer.contains("highWatermark=1,"));
    }

    @Test
    void theClustersApisAreDenied() throws Exception {
        var own = new TargetedRequests(NAME, topicId, producerId, "member");
        try (var client = cluster.connect(VICTIM, 1)) {
            for (ApiKey key : ApiKey.values()) {
                if (TenantApis.rule(key) == TenantApis.Rule.DENIED) {
                    short version = apis.stream()
                            .filter(api -> api.apiKey() == key.id())
                            .map(api -> api.maxVersion())
                            .findFirst()
                            .orElse(key.minVersion());
                    String answer =
                            ask(client, own.request(key, version), version).toString();

                    assertThat(ERROR.matcher(answer)
                                    .results()
                                    .map(code -> ErrorCode.of(Short.parseShort(code.group(1)))))
                            .as(answer)
                            .containsAnyOf(
                                    ErrorCode.CLUSTER_AUTHORIZATION_FAILED,
                                    ErrorCode.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED);
                }
            }
        }
    }

    @Test
    void offsetsCannotJoinTheTransactionOfAnotherTenant() throws Exception {
        cluster.create("forger");
        cluster.createTopic("forger", NAME, 1);
        var request =
                new TargetedRequests(NAME, Uuid.ZERO, producerId, "").request(ApiKey.TXN_OFFSET_COMMIT, (short) 5);
        try (var client = cluster.connect("forger", 1);
                var own = cluster.producer("forger", Map.of("transactional.id", NAME))) {
            own.initTransactions();
            assertThat(ask(client, request, 5).toString())
                    .contains("errorCode=" + ErrorCode.INVALID_PRODUCER_ID_MAPPING.code());
        }
    }

    private static List<String> answers(String tenant, TargetedRequests target) throws Exception {
        cluster.create(tenant);
        // Prevent topic creation: the tenant's own topics would shadow the victim's names.
        cluster.set(tenant, "max.partitions", 0);
        List<String> answers = askAll(tenant, target, _ -> true);
        cluster.set(tenant, "state", "deleted");
        return answers.stream()
                .map(answer -> answer.replace(target.name(), "<name>")
                        .replace(target.topicId().toString(), "<id>")
                        .replace(tenant, "<tenant>")
                        .replaceAll("producerId=\\d+", "<producer>"))
                .toList();
    }

    private static List<String> askAll(String user, TargetedRequests target, Predicate<ApiKey> isWanted)
            throws Exception {
        var answers = new ArrayList<String>();
        try (var client = cluster.connect(user, 1)) {
            for (var api : apis) {
                ApiKey key = ApiKey.of(api.apiKey()).orElseThrow();
                int oldest = Math.max(key.minVersion(), api.minVersion());
                for (int version = oldest; isWanted.test(key) && version <= api.maxVersion(); version++) {
                    answers.add(version + " " + ask(client, target.request(key, (short) version), version));
                }
            }
        }
        return answers;
    }

    private static Uuid topicIdOf(String tenant) {
        var id = join(cluster.admin(tenant).describeTopics(List.of(NAME)).allTopicNames())
                .get(NAME)
                .topicId();
        return new Uuid(id.getMostSignificantBits(), id.getLeastSignificantBits());
    }

    private static String victimsState() {
        Admin admin = cluster.admin(VICTIM);
        return List.of(
                        join(admin.describeTopics(cluster.topics(VICTIM)).allTopicNames()),
                        join(admin.describeConsumerGroups(List.of(NAME)).all()),
                        join(admin.listConsumerGroupOffsets(NAME).all()),
                        join(admin.describeTransactions(List.of(NAME)).all()),
                        join(admin.describeAcls(AclBindingFilter.ANY).values()),
                        consumer.beginningOffsets(List.of(PARTITION)),
                        consumer.endOffsets(List.of(PARTITION)))
                .toString();
    }
}
