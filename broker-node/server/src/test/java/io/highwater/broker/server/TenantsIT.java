package io.highwater.broker.server;

import static io.highwater.broker.server.TenantCluster.OPERATOR;
import static io.highwater.broker.server.TenantCluster.TIMEOUT;
import static io.highwater.broker.server.TenantCluster.ask;
import static io.highwater.broker.server.TenantCluster.join;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.highwater.broker.core.controller.image.TenantKeys;
import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.protocol.message.FetchResponse;
import io.highwater.broker.protocol.message.IncrementalAlterConfigsRequest;
import io.highwater.broker.protocol.message.InitProducerIdRequest;
import io.highwater.broker.protocol.message.InitProducerIdResponse;
import io.highwater.broker.protocol.message.MetadataRequest;
import io.highwater.broker.protocol.message.ShareFetchRequest;
import io.highwater.broker.protocol.message.ShareFetchResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ListTransactionsOptions;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.SubscriptionPattern;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.GroupSubscribedToTopicException;
import org.apache.kafka.common.errors.InvalidCommitOffsetSizeException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests two tenants that use the same names, with Apache Kafka's clients.
@Tag("full")
class TenantsIT {
    private static final String RED = "red";
    private static final String BLUE = "blue";
    private static final String ORDERS = "orders";
    private static final String GROUP = "billing";
    private static final TopicPartition PARTITION = new TopicPartition(ORDERS, 0);

    @TempDir
    Path directory;

    private TenantCluster cluster;
    private String redPrefix;

    @BeforeEach
    void eachWritesItsName() throws Exception {
        cluster = new TenantCluster(directory.resolve("one"), 1, RED, BLUE, "clerk", "outsider");
        redPrefix = cluster.create(RED);
        cluster.create(BLUE);
        cluster.configure(Map.of(TenantKeys.ofUser("clerk"), "member:red"));
        for (String user : List.of(RED, BLUE, OPERATOR)) {
            cluster.send(user, ORDERS, user);
        }
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void patternsMatchPlainNamesAndRecordsLeaveWithoutACopy() throws Exception {
        cluster.restart();
        for (String tenant : List.of(RED, BLUE)) {
            try (var consumer = cluster.consumer(tenant, Map.of("group.id", GROUP, "group.protocol", "consumer"));
                    var producer = cluster.producer(tenant, Map.of("transactional.id", "tx"))) {
                consumer.subscribe(new SubscriptionPattern("ord.*|.*\\.orders"));
                producer.initTransactions();

                assertThat(RunningBroker.poll(consumer, 1))
                        .extracting(ConsumerRecord::value)
                        .containsExactly(tenant);
                assertThat(consumer.assignment()).containsExactly(PARTITION);
                assertThat(cluster.topics(tenant)).containsExactly(ORDERS);
                Admin admin = cluster.admin(tenant);
                assertThat(join(admin.listGroups().all()))
                        .extracting(GroupListing::groupId)
                        .containsExactly(GROUP);
                assertThat(join(admin.listConfigResources().all()))
                        .extracting(ConfigResource::name)
                        .containsExactly(ORDERS);
                assertThat(join(admin.listTransactions(
                                        new ListTransactionsOptions().filterOnTransactionalIdPattern("t."))
                                .all()))
                        .extracting(TransactionListing::transactionalId)
                        .containsExactly("tx");
            }
        }
        assertThat(cluster.metric("highwater_fetch_zero_copy_bytes_total"))
                .isPositive()
                .isEqualTo(cluster.metric("highwater_fetch_bytes_total"));
    }

    @Test
    void aTenantSeesWhatItStoresAndStopsAtItsLimit() throws Exception {
        String large = "x".repeat(10_000);
        cluster.set(RED, "max.stored.bytes", 10_000);
        cluster.send(RED, ORDERS, large);

        assertThatThrownBy(() -> cluster.send(RED, ORDERS, "more"))
                .hasCauseInstanceOf(PolicyViolationException.class)
                .hasMessageContaining("max.stored.bytes");
        cluster.send(BLUE, ORDERS, large + large);
        cluster.restart();
        assertThatThrownBy(() -> cluster.send(RED, ORDERS, "more")).hasCauseInstanceOf(PolicyViolationException.class);

        LogDirDescription own = logDirectory(RED);
        assertThat(own.replicaInfos()).containsOnlyKeys(PARTITION);
        assertThat(own.usableBytes()).isEmpty();
        assertThat(cluster.metric("highwater_tenant_limit_used{tenant=\"red\",limit=\"stored_bytes\"}"))
                .isEqualTo((double) own.replicaInfos().get(PARTITION).size());
        assertThat(logDirectory("clerk").replicaInfos()).isEmpty();

        join(cluster.admin(RED)
                .deleteRecords(Map.of(PARTITION, RecordsToDelete.beforeOffset(-1)))
                .all());
        await().atMost(TenantCluster.TIMEOUT).ignoreExceptions().untilAsserted(() -> cluster.send(RED, ORDERS, "more"));
    }

    private LogDirDescription logDirectory(String user) {
        return join(cluster.admin(user).describeLogDirs(List.of(1)).allDescriptions())
                .get(1)
                .get("log-dir-1");
    }

    @Test
    void theCoordinatorUnderstandsClassicSubscriptions() {
        Admin admin = cluster.admin(RED);
        join(admin.createPartitions(Map.of(ORDERS, NewPartitions.increaseTo(2))).all());
        try (var classic = cluster.consumer(RED, Map.of("group.id", GROUP, "heartbeat.interval.ms", 100));
                var newer = cluster.consumer(RED, Map.of("group.id", GROUP, "group.protocol", "consumer"))) {
            classic.subscribe(List.of(ORDERS));
            assertThat(RunningBroker.poll(classic, 1))
                    .extracting(ConsumerRecord::value)
                    .containsExactly(RED);
            classic.commitSync();

            assertThat(join(admin.describeConsumerGroups(List.of(GROUP)).all())
                            .get(GROUP)
                            .members())
                    .flatExtracting(member -> member.assignment().topicPartitions())
                    .contains(PARTITION);
            assertThatThrownBy(() -> join(admin.deleteConsumerGroupOffsets(GROUP, Set.of(PARTITION))
                            .all()))
                    .hasCauseInstanceOf(GroupSubscribedToTopicException.class);

            newer.subscribe(List.of(ORDERS));
            await().atMost(TIMEOUT).pollInSameThread().untilAsserted(() -> {
                List.of(classic, newer).forEach(member -> member.poll(Duration.ofMillis(20)));
                assertThat(List.of(classic.assignment(), newer.assignment()))
                        .containsExactlyInAnyOrder(Set.of(PARTITION), Set.of(new TopicPartition(ORDERS, 1)));
            });
        }
    }

    @Test
    void deadLettersStayInTheTenantUnderPlainNames() throws Exception {
        cluster.configure(
                RED,
                new ConfigResource(ConfigResource.Type.GROUP, GROUP),
                Map.of("share.auto.offset.reset", "earliest", "errors.deadletterqueue.topic.name", "dlq.orders"));
        var settings = cluster.client(
                RED, Map.of("group.id", GROUP, "share.acknowledgement.mode", "explicit", "fetch.max.wait.ms", 50));
        try (var worker = new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
                var reader = cluster.consumer(RED, Map.of())) {
            worker.subscribe(List.of(ORDERS));
            await().atMost(TIMEOUT).pollInSameThread().until(() -> {
                worker.poll(Duration.ofMillis(50))
                        .forEach(record -> worker.acknowledge(record, AcknowledgeType.REJECT));
                return cluster.topics(RED).contains("dlq.orders");
            });
            reader.assign(List.of(new TopicPartition("dlq.orders", 0)));

            assertThat(RunningBroker.poll(reader, 1).getFirst().headers())
                    .extracting(header -> new String(header.value(), UTF_8))
                    .contains(ORDERS, GROUP);
            assertThat(cluster.topics(OPERATOR)).doesNotContain("dlq.orders");
            assertThat(join(cluster.admin(RED)
                            .listShareGroupOffsets(Map.of(GROUP, new ListShareGroupOffsetsSpec()))
                            .partitionsToOffsetInfo(GROUP)))
                    .containsOnlyKeys(PARTITION);
            assertThat(cluster.metric("highwater_tenant_limit_used{tenant=\"red\",limit=\"share_states\"}"))
                    .isPositive();
        }
    }

    @Test
    void wildcardsOfAclsEndAtTheBorder() throws Exception {
        var everything = allow(ResourceType.TOPIC, "*", AclOperation.ALL);
        var onCluster = allow(ResourceType.CLUSTER, "kafka-cluster", AclOperation.DELETE);
        join(cluster.admin(OPERATOR)
                .createAcls(List.of(
                        everything,
                        onCluster,
                        allow(ResourceType.CLUSTER, "kafka-cluster", AclOperation.ALTER_CONFIGS)))
                .all());
        assertThat(cluster.topics("clerk")).isEmpty();

        join(cluster.admin(RED).createAcls(List.of(everything)).all());

        cluster.send("clerk", ORDERS, "allowed");
        assertThat(cluster.topics("clerk")).containsExactly(ORDERS);
        assertThat(cluster.topics("outsider")).containsExactly(ORDERS);
        assertThatThrownBy(() -> join(cluster.admin("outsider")
                        .deleteTopics(List.of(redPrefix + ORDERS))
                        .all()))
                .hasCauseInstanceOf(TopicAuthorizationException.class);
        assertThatThrownBy(() -> cluster.configure(
                        "outsider",
                        new ConfigResource(ConfigResource.Type.BROKER, ""),
                        Map.of(TenantKeys.ofUser("outsider"), "admin:red")))
                .hasCauseInstanceOf(ClusterAuthorizationException.class);
        assertThatThrownBy(() -> join(
                        cluster.admin("clerk").createAcls(List.of(everything)).all()))
                .hasCauseInstanceOf(ClusterAuthorizationException.class);
        assertThatThrownBy(() ->
                        join(cluster.admin(RED).createAcls(List.of(onCluster)).all()))
                .hasCauseInstanceOf(ClusterAuthorizationException.class);
        assertThat(join(cluster.admin(BLUE)
                        .deleteAcls(List.of(AclBindingFilter.ANY))
                        .all()))
                .isEmpty();
        assertThat(join(cluster.admin(RED)
                        .deleteAcls(List.of(AclBindingFilter.ANY))
                        .all()))
                .containsExactly(everything);
        assertThat(cluster.topics("clerk")).isEmpty();
    }

    @Test
    void errorsSpeakOfPlainNames() throws Exception {
        int longest = 249 - redPrefix.length();
        cluster.send(RED, "x".repeat(longest), "fits");

        assertThatThrownBy(() -> cluster.createTopic(RED, ORDERS, 1))
                .hasMessageContaining("Topic 'orders' already exists");
        assertThatThrownBy(() -> cluster.createTopic(RED, "x".repeat(249), 1))
                .hasMessageContaining("it has 249 characters, at most %s", longest);
        for (String name : List.of("..", "a b", "x".repeat(249))) {
            assertThatThrownBy(() -> cluster.send(RED, name, "no")).hasCauseInstanceOf(InvalidTopicException.class);
        }
        assertThatThrownBy(() -> commit(RED, "g".repeat(Short.MAX_VALUE)))
                .hasCauseInstanceOf(GroupAuthorizationException.class);
    }

    @Test
    void aTenantThatIsDeletedWhileItWritesLeavesNothing() throws Exception {
        join(cluster.admin(OPERATOR)
                .createAcls(List.of(allow(ResourceType.TOPIC, "*", AclOperation.ALL)))
                .all());
        commit(RED, GROUP);
        try (var producer = cluster.producer(RED, Map.of())) {
            producer.send(new ProducerRecord<>(ORDERS, "before")).get();

            cluster.set(RED, "state", "deleted");

            assertThatThrownBy(() ->
                            producer.send(new ProducerRecord<>(ORDERS, "after")).get())
                    .hasCauseInstanceOf(TopicAuthorizationException.class);
        }
        try (var locked = cluster.connect(RED, 1)) {
            assertThat(((InitProducerIdResponse) ask(locked, new InitProducerIdRequest().transactionalId(null), 1))
                            .errorCode())
                    .isZero();
        }
        assertThat(cluster.topics(OPERATOR)).noneMatch(name -> name.startsWith(RED));
        assertThat(cluster.topics(BLUE)).containsExactly(ORDERS);
        assertThat(cluster.create(RED)).isNotEqualTo(redPrefix);
        assertThat(join(cluster.admin(RED).listGroups().all())).isEmpty();
    }

    @Test
    void byteRatesHoldOneTenantBack() throws Exception {
        String large = "x".repeat(500_000);
        cluster.set(RED, "producer.byte.rate", 1_000);
        cluster.set(BLUE, "consumer.byte.rate", 1_000);

        cluster.send(RED, ORDERS, large);
        cluster.send(BLUE, "large", large);

        assertThat(cluster.metric("highwater_tenant_bytes_in_total{tenant=\"red\"}"))
                .isGreaterThan(large.length());
        assertThat(cluster.metric("highwater_tenant_throttle_seconds_total{tenant=\"red\"}"))
                .isGreaterThan(400);
        assertThat(cluster.metric("highwater_tenant_throttle_seconds_total{tenant=\"blue\"}"))
                .isZero();
        var fetch = new TargetedRequests("large", Uuid.ZERO, 0, "").request(ApiKey.FETCH, (short) 12);
        try (var first = cluster.connect(BLUE, 1);
                var second = cluster.connect(BLUE, 1)) {
            assertThat(((FetchResponse) ask(first, fetch, 12)).throttleTimeMs()).isZero();
            assertThat(((FetchResponse) ask(second, fetch, 12)).throttleTimeMs())
                    .isPositive();
        }
        assertThat(cluster.metric("highwater_tenant_bytes_out_total{tenant=\"blue\"}"))
                .isBetween(500_000.0, 501_000.0);
    }

    @Test
    void aLowerRateDoesNotCountWhatTheFormerOneAllowed() throws Exception {
        cluster.set(RED, "producer.byte.rate", 10_000_000);
        cluster.send(RED, ORDERS, "x".repeat(500_000));

        cluster.set(RED, "producer.byte.rate", 1_000);
        cluster.send(RED, ORDERS, "small");

        assertThat(cluster.metric("highwater_tenant_throttle_seconds_total{tenant=\"red\"}"))
                .isZero();
    }

    @Test
    void theUsersOfATenantShareItsConnections() throws Exception {
        try (var first = cluster.connect(RED, 1);
                var second = cluster.connect(RED, 1)) {
            cluster.set(RED, "max.connections", 1);

            assertThatThrownBy(() -> cluster.connect("clerk", 1)).isInstanceOf(IOException.class);
            assertThat(ask(first, new MetadataRequest(), 0)).isEqualTo(ask(second, new MetadataRequest(), 0));
            assertThat(cluster.topics(BLUE)).containsExactly(ORDERS);
            assertThat(cluster.metric("highwater_tenant_limit_refusals_total{tenant=\"red\",limit=\"connections\"}"))
                    .isOne();
        }
    }

    @Test
    void aTenantFillsOnlyItsShareOfATable() throws Exception {
        String longName = "g".repeat(990);
        cluster.set(RED, "memory.percentage", 1);
        commit(RED, GROUP);

        assertThatThrownBy(() -> IntStream.range(0, 10_000).forEach(index -> commit(RED, longName + index)))
                .hasCauseInstanceOf(InvalidCommitOffsetSizeException.class);
        assertThatThrownBy(() -> IntStream.range(0, 10_000)
                        .forEach(index -> cluster.configure(
                                RED,
                                new ConfigResource(ConfigResource.Type.GROUP, longName + index),
                                Map.of("errors.deadletterqueue.topic.name", "d".repeat(9_000)))))
                .hasMessageContaining("tenant 'red' has no more room");

        commit(RED, GROUP);
        commit(BLUE, longName);
        for (String limit : List.of("groups", "configs")) {
            double share = cluster.metric("highwater_limit_capacity{limit=\"%s\"}".formatted(limit)) / 100;
            assertThat(cluster.metric("highwater_tenant_limit_used{tenant=\"red\",limit=\"%s\"}".formatted(limit)))
                    .isBetween(share / 2, share);
        }
    }

    @Test
    void aTenantTakesOnlyItsShareOfTheShareSessions() throws Exception {
        cluster.set(RED, "memory.percentage", 1);
        try (var red = cluster.connect(RED, 1);
                var blue = cluster.connect(BLUE, 1)) {
            for (int member = 0; member < 20; member++) {
                assertThat(openSession(red, member)).isEqualTo(ErrorCode.NONE);
            }

            assertThat(openSession(red, 20)).isEqualTo(ErrorCode.SHARE_SESSION_LIMIT_REACHED);
            assertThat(openSession(blue, 20)).isEqualTo(ErrorCode.NONE);
        }
    }

    @Test
    void aRequestCannotMakeABatchOfMetadataThatIsTooLarge() {
        var acls = IntStream.range(0, 2_500)
                .mapToObj(index -> allow(ResourceType.GROUP, "g".repeat(1_900) + index, AclOperation.READ))
                .toList();

        assertThatThrownBy(() -> join(cluster.admin(RED).createAcls(acls).all()))
                .hasMessageContaining("split it");
    }

    @Test
    void everyNodeOfAClusterTranslatesOnce() throws Exception {
        try (var three = new TenantCluster(directory.resolve("three"), 3, RED)) {
            String prefix = three.create(RED);
            for (int node = 1; node <= 3; node++) {
                var requests = new TargetedRequests("via-" + node, Uuid.ZERO, 0, "");
                var loggers = new IncrementalAlterConfigsRequest.AlterConfigsResource()
                        .resourceType(ConfigResource.Type.BROKER_LOGGER.id())
                        .resourceName(Integer.toString(node));
                try (var client = three.connect(RED, node)) {
                    for (ApiKey key : List.of(ApiKey.CREATE_TOPICS, ApiKey.INCREMENTAL_ALTER_CONFIGS)) {
                        assertThat(ask(client, requests.request(key, key.minVersion()), key.minVersion())
                                        .toString())
                                .contains("ame=via-" + node, "errorCode=0");
                    }
                    assertThat(ask(client, new IncrementalAlterConfigsRequest().resources(List.of(loggers)), 0)
                                    .toString())
                            .contains("errorCode=" + ErrorCode.CLUSTER_AUTHORIZATION_FAILED.code());
                }
            }
            await().atMost(TIMEOUT)
                    .until(
                            () -> three.topics(OPERATOR),
                            Set.of(prefix + "via-1", prefix + "via-2", prefix + "via-3")::equals);
        }
    }

    private static ErrorCode openSession(RawClient client, int member) throws IOException {
        return ErrorCode.of(((ShareFetchResponse)
                        ask(client, new ShareFetchRequest().groupId(GROUP).memberId("m" + member), 1))
                .errorCode());
    }

    private void commit(String user, String group) {
        join(cluster.admin(user)
                .alterConsumerGroupOffsets(group, Map.of(PARTITION, new OffsetAndMetadata(1, "m".repeat(4_000))))
                .all());
    }

    private static AclBinding allow(ResourceType type, String name, AclOperation operation) {
        return new AclBinding(
                new ResourcePattern(type, name, PatternType.LITERAL),
                new AccessControlEntry("User:*", "*", operation, AclPermissionType.ALLOW));
    }
}
