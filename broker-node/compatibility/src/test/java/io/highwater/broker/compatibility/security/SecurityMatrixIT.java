package io.highwater.broker.compatibility.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.highwater.broker.compatibility.Command;
import io.highwater.broker.compatibility.KafkaJs;
import io.highwater.broker.compatibility.RawConnection;
import io.highwater.broker.compatibility.matrix.RawRequests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreateDelegationTokenOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ApiVersionsResponse;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.token.delegation.DelegationToken;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/// Checks that authentication, authorization and their administration match Apache Kafka, including the errors.
@Tag("full")
class SecurityMatrixIT {
    @TempDir
    static Path directory;

    private static Site site;
    private static SecuredNode node;
    private static Admin admin;

    private final Transcript transcript = new Transcript();

    @BeforeAll
    static void start() throws Exception {
        site = Site.create(directory);
        site.authority().issue("alice", "Alice", 1);
        site.authority().issue("expired", "Alice", 0);
        node = SecuredNode.start(site, directory);
        admin = Admin.create(site.client(node.secure(), "SCRAM-SHA-512", "admin", "admin-secret"));
        admin.createTopics(Stream.of("t", "hidden")
                        .map(name -> new NewTopic(name, 1, (short) 1))
                        .toList())
                .all()
                .get();
        setPassword("alice", ScramMechanism.SCRAM_SHA_256, 4096);
        setPassword("alice", ScramMechanism.SCRAM_SHA_512, 8192);
        setPassword("a=,", ScramMechanism.SCRAM_SHA_256, 4096);
        RightsTable.grant(admin, List.of(RightsTable.acl("alice", "READ TOPIC t")));
    }

    @AfterAll
    static void stop() throws Exception {
        for (AutoCloseable part : new AutoCloseable[] {admin, node, site}) {
            if (part != null) {
                part.close();
            }
        }
    }

    private static Void setPassword(String user, ScramMechanism mechanism, int iterations) throws Exception {
        return admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                        user, new ScramCredentialInfo(mechanism, iterations), user + "-secret")))
                .all()
                .get();
    }

    private static Set<String> topics(Map<String, Object> client) throws Exception {
        try (var user = Admin.create(client)) {
            return user.listTopics().names().get();
        }
    }

    @Test
    void everyApiTakesItsRights() throws Exception {
        Map<String, Object> client = node.as("admin");
        client.put("transactional.id", "x");
        try (var producer = new KafkaProducer<>(client, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            for (String topic : List.of("t", "hidden")) {
                producer.send(new ProducerRecord<>(topic, "a")).get();
                admin.alterConsumerGroupOffsets("g", Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(0)))
                        .all()
                        .get();
            }
            Set<String> asked = new RightsTable(node, admin).play(transcript);
            transcript.isThatOfApacheKafka("rights");
            if (!Transcript.IS_RECORDING) {
                assertThat(served(node.open())).isSubsetOf(asked);
                assertThat(served(node.controller())).isSubsetOf(asked);
            }
        }
    }

    private static List<String> served(String address) throws IOException {
        try (var connection = new RawConnection(address)) {
            var versions = (ApiVersionsResponse) RawRequests.ask(connection, List.of("api-versions", "0"), "{}");
            return versions.data().apiKeys().stream()
                    .map(api -> ApiKeys.forId(api.apiKey())
                            .name()
                            .toLowerCase(Locale.ROOT)
                            .replace('_', '-'))
                    .toList();
        }
    }

    @Test
    void clientsLogInByEveryMechanism() throws Exception {
        for (String mechanism : List.of("PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512")) {
            for (String login : List.of("alice alice-secret", "alice wrong-secret", "stranger wrong-secret")) {
                String[] parts = login.split(" ");
                transcript.note(
                        "java %s %s".formatted(mechanism, login),
                        () -> topics(site.client(node.secure(), mechanism, parts[0], parts[1])));
                transcript.note(
                        "kafkajs %s %s".formatted(mechanism, login),
                        () -> kafkaJs(node.secure(), mechanism, parts[0], parts[1]));
            }
        }
        transcript.note(
                "java, an odd name", () -> topics(site.client(node.secure(), "SCRAM-SHA-256", "a=,", "a=,-secret")));
        for (String user : List.of("alice", "expired", "forged", "other-issuer", "other-audience")) {
            transcript.note(
                    "java OAUTHBEARER " + user, () -> topics(site.client(node.secure(), "OAUTHBEARER", user, "")));
        }
        Map<String, Object> unsigned = node.as("admin");
        unsigned.putAll(site.tls(node.secure()));
        unsigned.put("security.protocol", "SASL_SSL");
        transcript.note("java OAUTHBEARER unsigned", () -> topics(unsigned));
        transcript.note(
                "kafkajs OAUTHBEARER",
                () -> kafkaJs(
                        node.secure(), "oauthbearer", "alice", site.issuer().token("alice")));
        transcript.note("java GSSAPI", () -> topics(site.client(node.secure(), "GSSAPI", "alice", "")));
        transcript.note("kcat GSSAPI", () -> kcat("GSSAPI", "sasl.kerberos.min.time.before.relogin=0"));
        transcript.note("kcat PLAIN", () -> kcat("PLAIN", "sasl.username=alice", "sasl.password=alice-secret"));
        transcript.note(
                "kcat OAUTHBEARER",
                () -> kcatAt(
                        node.open(),
                        List.of(
                                "security.protocol=SASL_PLAINTEXT",
                                "sasl.mechanism=OAUTHBEARER",
                                "enable.sasl.oauthbearer.unsecure.jwt=true",
                                "sasl.oauthbearer.config=principal=alice")));
        transcript.isThatOfApacheKafka("logins");
    }

    /// Apache Kafka 4 refuses the nonce of librdkafka before 2.6.1, which Debian's kcat has.
    @Test
    @DisabledIfSystemProperty(named = "kafka.record", matches = "true")
    void kcatLogsInByScram() throws Exception {
        for (String mechanism : List.of("SCRAM-SHA-256", "SCRAM-SHA-512")) {
            assertThat(kcat(mechanism, "sasl.username=alice", "sasl.password=alice-secret"))
                    .containsExactly("topic \"t\"");
        }
    }

    @Test
    void certificatesNameUsers() throws Exception {
        Authority authority = site.authority();
        String alice = authority.file("alice.pem");
        transcript.note("java", () -> topics(certified(alice)));
        transcript.note("kafkajs", () -> kafkaJs(node.mutual(), "certificate", "", alice));
        transcript.note(
                "kcat",
                () -> kcatAt(
                        node.mutual(),
                        List.of(
                                "security.protocol=SSL",
                                "ssl.certificate.location=" + alice,
                                "ssl.key.location=" + alice)));
        // The client's second connection resumes the TLS session of its first.
        Map<String, Object> resuming = certified(alice);
        resuming.put("ssl.enabled.protocols", "TLSv1.2");
        assertThat(topics(resuming)).containsExactly("t");
        String foreign = Authority.create(directory.resolve("foreign")).issue("alice", "Alice", 1);
        for (var refused : List.of(
                certified(authority.file("expired.pem")),
                certified(foreign),
                certified(authority.join("short.pem", "alice.key", "alice.crt")),
                site.tls(node.mutual()))) {
            assertThatThrownBy(() -> topics(refused)).hasCauseInstanceOf(SslAuthenticationException.class);
        }
        assertThat(authority.inspect(node.secure(), "-tls1_3"))
                .containsPattern("CN ?= ?broker")
                .containsPattern("1 s:CN ?= ?intermediate")
                .contains("New, TLSv1.3", "Verification: OK");
        assertThat(authority.inspect(node.mutual(), "-tls1_2 -cert @alice.pem -cert_chain @intermediate.crt"))
                .containsPattern("CN ?= ?mutual")
                .contains("New, TLSv1.2", "Verification: OK");
        assertThat(authority.inspect(node.secure(), "-tls1_1 -cipher DEFAULT:@SECLEVEL=0"))
                .contains("no peer certificate");
        transcript.isThatOfApacheKafka("certificates");
    }

    private static Map<String, Object> certified(String pem) {
        Map<String, Object> client = site.tls(node.mutual());
        client.putAll(Map.of("ssl.keystore.type", "PEM", "ssl.keystore.location", pem));
        return client;
    }

    @Test
    void sessionsFollowTheProtocol() throws Exception {
        raw("a request before the login", connection -> listGroups(connection));
        raw(
                "an unknown mechanism",
                connection -> RawRequests.ask(connection, List.of("sasl-handshake"), "{\"mechanism\": \"MD5\"}")
                        .errorCounts());
        for (String message :
                List.of("alice", "\0alice\0", "admin\0alice\0alice-secret", "alice\0alice\0alice-secret")) {
            raw("PLAIN " + message.replace('\0', '/'), connection -> SecuredNode.logIn(connection, "PLAIN", message));
        }
        raw("an oversized message", connection -> SecuredNode.logIn(connection, "PLAIN", "a".repeat(600_000)));
        raw("a request after a failure", connection -> {
            SecuredNode.logIn(connection, "PLAIN", "\0alice\0wrong");
            return listGroups(connection);
        });
        raw("a request after the session", connection -> {
            SecuredNode.logIn(connection, "PLAIN", "\0alice\0alice-secret");
            outliveASession();
            return listGroups(connection);
        });
        for (String user : List.of("alice", "admin")) {
            raw("again as " + user, connection -> {
                SecuredNode.logIn(connection, "alice");
                return SecuredNode.logIn(connection, user);
            });
        }
        transcript.isThatOfApacheKafka("sessions");
    }

    /// Waits until a SASL session that starts now has expired. It lasts 500 ms, and requests do not extend it.
    private void outliveASession() throws Exception {
        try (var other = new RawConnection(node.open())) {
            SecuredNode.logIn(other, "PLAIN", "\0alice\0alice-secret");
            long overNs = System.nanoTime() + Duration.ofMillis(700).toNanos();
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> System.nanoTime() - overNs > 0 || catchThrowable(() -> listGroups(other)) != null);
        }
    }

    private interface Conversation {
        Object with(RawConnection connection) throws Exception;
    }

    private void raw(String name, Conversation conversation) throws Exception {
        try (var connection = new RawConnection(node.open())) {
            transcript.note(name, () -> conversation.with(connection));
        }
    }

    private static AbstractResponse listGroups(RawConnection connection) throws IOException {
        return RawRequests.ask(connection, List.of("list-groups"), "{}");
    }

    @Test
    void aDelegationTokenActsForItsOwnerUntilItEnds() throws Exception {
        try (var alice = Admin.create(node.as("alice"));
                var bob = Admin.create(node.as("bob"))) {
            DelegationToken token = alice.createDelegationToken(
                            new CreateDelegationTokenOptions().renewers(List.of(new KafkaPrincipal("User", "bob"))))
                    .delegationToken()
                    .get();
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> bob.describeDelegationToken()
                                    .delegationTokens()
                                    .get()
                                    .size()
                            == 1);
            var holder = site.client(node.secure(), "token", token.tokenInfo().tokenId(), token.hmacAsBase64String());
            await().atMost(Duration.ofSeconds(30))
                    .ignoreExceptions()
                    .until(() -> topics(holder).equals(Set.of("t")));
            transcript.note(
                    "valid for",
                    () -> token.tokenInfo().expiryTimestamp()
                            - token.tokenInfo().issueTimestamp());
            try (var delegate = Admin.create(holder)) {
                transcript.note(
                        "a token by a token",
                        () -> delegate.createDelegationToken().delegationToken().get());
            }
            transcript.note(
                    "renewed by a super user",
                    () -> admin.renewDelegationToken(token.hmac())
                            .expiryTimestamp()
                            .get());
            transcript.note(
                    "renewed by its renewer",
                    () -> bob.renewDelegationToken(token.hmac())
                                    .expiryTimestamp()
                                    .get()
                            > token.tokenInfo().expiryTimestamp());
            alice.expireDelegationToken(token.hmac()).expiryTimestamp().get();
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> bob.describeDelegationToken()
                            .delegationTokens()
                            .get()
                            .isEmpty());
            transcript.note("used after its end", () -> topics(holder));
            transcript.note(
                    "renewed after its end",
                    () -> bob.renewDelegationToken(token.hmac())
                            .expiryTimestamp()
                            .get());
        }
        transcript.isThatOfApacheKafka("tokens");
    }

    @Test
    void kafkasToolsManageUsersAndAcls() throws Exception {
        String acls = "org.apache.kafka.tools.AclCommand";
        String configs = "org.apache.kafka.tools.ConfigCommand";
        tool(
                configs,
                "--alter --entity-type users --entity-name carol --add-config"
                        + " SCRAM-SHA-256=[iterations=5000,password=carol-secret]");
        tool(acls, "--add --allow-principal User:carol --producer --topic car --resource-pattern-type prefixed");
        tool(acls, "--add --deny-principal User:carol --deny-host 10.0.0.0/8 --operation Write --topic cart");
        tool(acls, "--list --topic cart --resource-pattern-type match --principal User:carol");
        tool(
                acls,
                "--remove --force --allow-principal User:carol --operation Create --topic car --resource-pattern-type"
                        + " prefixed");
        tool(acls, "--list --principal User:carol");
        tool(configs, "--describe --entity-type users --entity-name carol");
        tool(configs, "--alter --entity-type users --entity-name carol --delete-config SCRAM-SHA-256");
        transcript.note(
                "after the removal",
                () -> topics(site.client(node.secure(), "SCRAM-SHA-256", "carol", "carol-secret")));
        transcript.note("too few iterations", () -> setPassword("carol", ScramMechanism.SCRAM_SHA_256, 100));
        for (String rule : List.of("READ CLUSTER other", "READ TOPIC t @10.0.0.0/33")) {
            assertThatThrownBy(() -> admin.createAcls(List.of(RightsTable.acl("carol", rule)))
                            .all()
                            .get())
                    .hasCauseInstanceOf(InvalidRequestException.class);
        }
        transcript.isThatOfApacheKafka("tools");
    }

    private void tool(String main, String arguments) throws Exception {
        Path login = Files.write(
                directory.resolve("admin.properties"),
                node.as("admin").entrySet().stream().map(Object::toString).toList());
        String[] all = Stream.concat(
                        Stream.of("--bootstrap-server", node.open(), "--command-config", login.toString()),
                        Stream.of(arguments.split(" ")))
                .toArray(String[]::new);
        transcript.note(
                arguments,
                () -> Command.kafka(main, all).succeeded().lines().stream()
                        .filter(line -> !line.contains("WARN"))
                        .map(String::strip)
                        .sorted()
                        .toList());
    }

    private static String kafkaJs(String address, String mechanism, String user, String secret) throws Exception {
        Path folder = KafkaJs.install(Path.of(System.getProperty("work.directory"), "kafkajs-logins"));
        return Command.installed(
                        "",
                        Map.of(),
                        List.of(
                                "node",
                                "--no-warnings",
                                folder.resolve("login.js").toString(),
                                address,
                                site.authority().file("root.crt"),
                                mechanism,
                                user,
                                secret))
                .output();
    }

    private static List<String> kcat(String mechanism, String... settings) throws Exception {
        return kcatAt(
                node.secure(),
                Stream.concat(
                                Stream.of("security.protocol=SASL_SSL", "sasl.mechanism=" + mechanism),
                                Stream.of(settings))
                        .toList());
    }

    private static List<String> kcatAt(String address, List<String> settings) throws Exception {
        var command = new ArrayList<>(List.of(
                "kcat",
                "-L",
                "-m",
                "20",
                "-b",
                address,
                "-X",
                "broker.address.family=v4",
                "-X",
                "ssl.ca.location=" + site.authority().file("root.crt")));
        settings.forEach(setting -> command.addAll(List.of("-X", setting)));
        return Pattern.compile("topic \"\\w+\"")
                .matcher(Command.installed("", site.realm().environment(), command)
                        .succeeded()
                        .output())
                .results()
                .map(MatchResult::group)
                .toList();
    }
}
