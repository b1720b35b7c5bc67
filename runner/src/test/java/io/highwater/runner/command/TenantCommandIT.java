package io.highwater.runner.command;

import static io.highwater.runner.command.CommandOutput.highwater;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.server.Broker;
import io.highwater.broker.server.config.BrokerConfig;
import io.highwater.runner.Main;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class TenantCommandIT {
    @TempDir
    Path directory;

    private Broker broker;
    private Path login;

    @BeforeEach
    void start() throws IOException {
        broker = Broker.start(BrokerConfig.of(Map.of(
                "listeners",
                "SASL_PLAINTEXT://127.0.0.1:0",
                "sasl.enabled.mechanisms",
                "SCRAM-SHA-512",
                "highwater.scram.users",
                "SCRAM-SHA-512=[name=operator,password=secret]",
                "authorizer.class.name",
                "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "super.users",
                "User:operator",
                "highwater.http.port",
                "-1",
                "offsets.topic.num.partitions",
                "1",
                "share.coordinator.state.topic.num.partitions",
                "1",
                "log.dirs",
                directory.resolve("broker").toString())));
        logIn("operator", "secret");
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    @Test
    void aTenantIsCreatedUsedChangedAndDeleted() throws Exception {
        String created =
                tenant("create team-a --admin alice --user User:CN=bob,O=shop --max-connections 50 --new-passwords");
        try (var alice = Admin.create(client("alice", passwordIn(created)))) {
            alice.createTopics(List.of(new NewTopic("orders", 3, (short) 1)))
                    .all()
                    .get();
            alice.alterShareGroupOffsets("queue", Map.of(new TopicPartition("orders", 0), 0L))
                    .all()
                    .get();
        }
        assertThat(tenant("list"))
                .contains("1 topic(s) with 3 partition(s)")
                .containsPattern("user +CN=bob,O=shop")
                .containsPattern("max-connections +50");

        assertThat(tenant("update team-a --remove CN=bob,O=shop --max-partitions 2 --max-connections none"))
                .startsWith("0 ")
                .contains("They stay");
        assertThat(tenant("list")).contains("locked user: CN=bob,O=shop").doesNotContain("max-connections");

        assertThat(deleteWithoutAnAnswer()).contains("[y/N]", "It is not deleted");
        assertThat(tenant("delete team-a --yes")).startsWith("0 ");
        try (var operator = Admin.create(client("operator", "secret"))) {
            assertThat(operator.listGroups().all().get()).isEmpty();
        }
        assertThat(tenant("release alice")).startsWith("0 ");
        assertThat(tenant("list")).contains("there are no tenants").doesNotContain("alice");
    }

    @Test
    void aTeamIsCopiedIntoATenantOfTheSameCluster() throws Exception {
        var alice = client(
                "alice", passwordIn(tenant("create team-a --admin alice --new-passwords --max-stored-bytes 1000000")));
        var operator = client("operator", "secret");
        var orders = new TopicPartition("orders", 0);
        var positions = new TopicPartition("__outbox_positions", 0);
        try (var producer = new KafkaProducer<>(operator, new StringSerializer(), new StringSerializer());
                var admin = Admin.create(operator)) {
            producer.send(new ProducerRecord<>(orders.topic(), "order")).get();
            producer.send(new ProducerRecord<>(positions.topic(), "source", "position"))
                    .get();
            admin.alterConsumerGroupOffsets("billing", Map.of(orders, new OffsetAndMetadata(1)))
                    .all()
                    .get();
        }

        assertThat(copy(operator, alice)).startsWith("0 ");

        try (var admin = Admin.create(alice)) {
            var ends = admin.listOffsets(Map.of(orders, OffsetSpec.latest(), positions, OffsetSpec.latest()));
            assertThat(ends.all().get().values())
                    .extracting(ListOffsetsResultInfo::offset)
                    .containsExactly(1L, 1L);
            assertThat(admin.listConsumerGroupOffsets("billing")
                            .partitionsToOffsetAndMetadata()
                            .get())
                    .containsEntry(orders, new OffsetAndMetadata(1));
        }
        assertThat(copy(alice, alice)).contains("do not see different topics");
        assertThat(copy(operator, alice)).contains("sees topics of tenants");
    }

    @Test
    void aUserWithRightsToOneTopicCopiesItAndHearsOfTheRelay() throws Exception {
        var alice = client("alice", passwordIn(tenant("create team-a --admin alice --new-passwords")));
        try (var admin = Admin.create(client("operator", "secret"))) {
            var scram = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4_096);
            admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion("team", scram, "secret")))
                    .all()
                    .get();
            admin.createTopics(List.of(new NewTopic("parcels", 1, (short) 1)))
                    .all()
                    .get();
            admin.createAcls(List.of(new AclBinding(
                            new ResourcePattern(ResourceType.TOPIC, "parcels", PatternType.LITERAL),
                            new AccessControlEntry("User:team", "*", AclOperation.ALL, AclPermissionType.ALLOW))))
                    .all()
                    .get();
        }

        assertThat(copy(client("team", "secret"), alice))
                .startsWith("0 ")
                .contains("of 1 partitions", "may not read __outbox_positions");
    }

    private String copy(Map<String, Object> from, Map<String, Object> to) throws IOException {
        String address = broker.bootstrapServers();
        return highwater(
                "copy",
                "--from",
                address,
                "--from-config",
                write("from.properties", from).toString(),
                "--to",
                address,
                "--to-config",
                write("to.properties", to).toString());
    }

    @Test
    void aWrongCallSaysWhy() throws IOException {
        String created = tenant("create team-a --admin alice --new-passwords");

        Map.of(
                        "create team-a",
                        "exists",
                        "create Team.B",
                        "lower-case",
                        "create team-b --user alice",
                        "is in tenant 'team-a'",
                        "create team-b --admin operator",
                        "super users",
                        "update team-a --max-partitions many",
                        "whole number",
                        "update team-a --remove carol",
                        "has no user",
                        "update team-a --user bob --admin bob",
                        "twice",
                        "delete team-b --yes",
                        "no tenant",
                        "release alice",
                        "not locked")
                .forEach((call, reason) ->
                        assertThat(tenant(call)).startsWith("1 highwater: ").contains(reason));
        logIn("alice", passwordIn(created));
        assertThat(tenant("create team-b")).startsWith("1 ").contains("may not manage tenants");
    }

    private static String passwordIn(String output) {
        assertThat(output).startsWith("0 ");
        return Pattern.compile("password of alice: (\\w+)")
                .matcher(output)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    private String tenant(String call) {
        return highwater(arguments(call).toArray(String[]::new));
    }

    private String deleteWithoutAnAnswer() throws IOException {
        var java = Stream.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName());
        Process runner = new ProcessBuilder(
                        Stream.concat(java, arguments("delete team-a")).toList())
                .redirectErrorStream(true)
                .start();
        runner.getOutputStream().close();
        return new String(runner.getInputStream().readAllBytes(), UTF_8);
    }

    private Stream<String> arguments(String call) {
        return Stream.concat(
                Stream.of(("tenant " + call).split(" ")),
                Stream.of(
                        "--bootstrap-servers",
                        broker.bootstrapServers(),
                        "--command-config",
                        login.toString(),
                        "--data",
                        directory.toString()));
    }

    private void logIn(String user, String password) throws IOException {
        login = write("client.properties", client(user, password));
    }

    private Path write(String name, Map<String, Object> settings) throws IOException {
        return Files.write(
                directory.resolve(name),
                settings.entrySet().stream().map(Object::toString).toList());
    }

    private Map<String, Object> client(String user, String password) {
        return Map.of(
                "bootstrap.servers",
                broker.bootstrapServers(),
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "SCRAM-SHA-512",
                "sasl.jaas.config",
                "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"%s\" password=\"%s\";"
                        .formatted(user, password));
    }
}
