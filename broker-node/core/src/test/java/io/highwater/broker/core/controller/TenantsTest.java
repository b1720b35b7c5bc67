package io.highwater.broker.core.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.core.controller.config.ControllerSettings;
import io.highwater.broker.core.controller.image.ConfigResource;
import io.highwater.broker.core.controller.image.Features;
import io.highwater.broker.core.controller.image.ImageWriter;
import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.core.controller.image.MetadataRecord;
import io.highwater.broker.core.controller.image.Tenant;
import io.highwater.broker.core.controller.image.TenantKeys;
import io.highwater.broker.core.controller.image.TopicImage;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.protocol.message.AlterConfigsRequest;
import io.highwater.broker.protocol.message.CreatePartitionsRequest;
import io.highwater.broker.protocol.message.IncrementalAlterConfigsRequest;
import io.highwater.broker.protocol.metadata.TopicRecord;
import io.highwater.broker.protocol.wire.Namespace;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TenantsTest {
    private final Cluster cluster = new Cluster(
            1,
            new ControllerSettings(
                    1,
                    (short) 1,
                    true,
                    Map.of(
                            "authorizer.class.name",
                            "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                            "super.users",
                            "User:a; User:node"),
                    1_500,
                    100,
                    0,
                    100));

    @Test
    void nothingFallsIntoATenantByItsName() {
        cluster.create(Cluster.topic("red.orders", 1, 1));

        Tenant red = create("red");

        assertThat(cluster.image.withTopicsOf(red.namespace()).topics()).isEmpty();
        assertThat(cluster.image.tenants().member("red")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        tenant.Red.state             | active        | lower-case
        tenant.red.state             | off           | active or deleted
        tenant.red.state             |               | set its state to deleted
        tenant.red.prefix            | red.00000000. | cannot be changed
        tenant.red.max.partitions    | -1            | from 0
        tenant.red.memory.percentage | half          | from 1 to 100
        tenant.red.colour            | 1             | no setting
        tenant.none.max.partitions   | 1             | no tenant
        tenant.none.state            | deleted       | no tenant
        tenant-user.node             | admin:red     | super users
        tenant-user.ANONYMOUS        | locked        | super users
        tenant-user.bob              | red           | member:TENANT
        tenant-user.bob              | member:none   | no tenant
        tenant-user.red-admin        | member:blue   | Remove it there first
        """)
    void aWrongChangeIsRefused(String key, @Nullable String value, String reason) {
        create("red");
        create("blue");
        MetadataImage before = cluster.image;

        assertThat(set(cluster, "highwater." + key, value)).contains(reason);
        assertThat(cluster.image).isEqualTo(before);
    }

    @Test
    void tenantsNeedAnAuthorizerAndBrokersThatKnowThem() {
        assertThat(set(new Cluster(1), TenantKeys.of("red", "state"), "active")).contains("authorizer.class.name");
        var older = cluster.registration(9);
        older.features().removeIf(feature -> feature.name().equals(Features.TENANTS));

        create("red");
        assertThat(cluster.controller
                        .registerBroker(cluster.image, older, 99)
                        .response()
                        .errorCode())
                .isEqualTo(ErrorCode.UNSUPPORTED_VERSION.code());

        set(cluster, TenantKeys.of("red", "state"), "deleted");
        cluster.commit(
                cluster.controller.registerBroker(cluster.image, older, 99).records());
        assertThat(set(cluster, TenantKeys.of("red", "state"), "active")).contains("Broker 9");
    }

    @Test
    void tenantsSurviveReplacedDefaultsAndASnapshot() {
        Tenant red = create("red");
        var nothing = new AlterConfigsRequest.AlterConfigsResource().resourceType(ConfigResource.Type.BROKER.id());

        cluster.commit(cluster.controller
                .alterConfigs(cluster.image, new AlterConfigsRequest().resources(List.of(nothing)))
                .records());

        assertThat(MetadataImage.EMPTY
                        .apply(ImageWriter.recordsOf(cluster.image))
                        .tenants()
                        .member("red-admin"))
                .contains(new Tenant.Member(red, true));
    }

    @Test
    void partitionsCountWithinOneRequestAndStayUnderALowerLimit() {
        Namespace red = create("red").namespace();
        set(cluster, TenantKeys.of("red", "max.partitions"), "3");

        cluster.commit(cluster.controller
                .createTopics(
                        cluster.image,
                        Cluster.request(
                                Cluster.topic(red.qualify("a"), 2, 1),
                                Cluster.topic(red.qualify("b"), 2, 1),
                                Cluster.topic("other", 5, 1)),
                        (short) 7)
                .records());
        set(cluster, TenantKeys.of("red", "max.partitions"), "1");

        var more = new CreatePartitionsRequest.CreatePartitionsTopic()
                .name(red.qualify("a"))
                .count(3)
                .assignments(null);
        assertThat(cluster.controller
                        .createPartitions(cluster.image, new CreatePartitionsRequest().topics(List.of(more)))
                        .response()
                        .results()
                        .getFirst()
                        .errorMessage())
                .contains("it may have 1");
        assertThat(cluster.image.topics()).extracting(TopicImage::name).containsExactly("other", red.qualify("a"));
    }

    @Test
    void aTenantWithoutALimitLeavesReplicasForOthers() {
        Namespace red = create("red").namespace();

        assertThat(cluster.create(Cluster.topic(red.qualify("a"), 81, 1)).errorMessage())
                .contains("too few replicas");
        assertThat(cluster.create(Cluster.topic(red.qualify("a"), 80, 1)).errorCode())
                .isZero();
        assertThat(cluster.create(Cluster.topic("other", 20, 1)).errorCode()).isZero();
    }

    @Test
    void aLargeTenantIsDeletedInStepsAndTakesNoMoreTopics() {
        Namespace red = create("red").namespace();
        cluster.commit(IntStream.range(0, 6_000)
                .mapToObj(index -> MetadataRecord.of(
                        new TopicRecord().name(red.qualify("t" + index)).topicId(new Uuid(1, index))))
                .toList());
        String state = TenantKeys.of("red", "state");

        set(cluster, state, "deleted");
        assertThat(set(cluster, state, "active")).contains("partly deleted");
        set(cluster, state, "deleted");

        assertThat(cluster.error(cluster.create(Cluster.topic(red.qualify("late"), 1, 1))))
                .isEqualTo(ErrorCode.TOPIC_AUTHORIZATION_FAILED);
        assertThat(cluster.image.topics()).isEmpty();
        assertThat(set(cluster, state, "active")).isNull();
        assertThat(cluster.error(cluster.create(Cluster.topic(red.qualify("later"), 1, 1))))
                .isEqualTo(ErrorCode.TOPIC_AUTHORIZATION_FAILED);
        assertThat(cluster.image
                        .tenants()
                        .member("red-admin")
                        .orElseThrow()
                        .tenant()
                        .isActive())
                .isFalse();
    }

    private Tenant create(String name) {
        assertThat(set(cluster, TenantKeys.of(name, "state"), "active")).isNull();
        assertThat(set(cluster, TenantKeys.ofUser(name + "-admin"), "admin:" + name))
                .isNull();
        return cluster.image.tenants().named(name).orElseThrow();
    }

    /// Sets the key, or removes it if the value is null, and returns the error message.
    private static @Nullable String set(Cluster cluster, String key, @Nullable String value) {
        var change = new IncrementalAlterConfigsRequest.AlterableConfig()
                .name(key)
                .value(value)
                .configOperation((byte) (value == null ? 1 : 0));
        var resource = new IncrementalAlterConfigsRequest.AlterConfigsResource()
                .resourceType(ConfigResource.Type.BROKER.id())
                .configs(List.of(change));
        var result = cluster.controller.incrementalAlterConfigs(
                cluster.image, new IncrementalAlterConfigsRequest().resources(List.of(resource)));
        cluster.commit(result.records());
        return result.response().responses().getFirst().errorMessage();
    }
}
