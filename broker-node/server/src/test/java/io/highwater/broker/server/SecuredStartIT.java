package io.highwater.broker.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.message.FetchRequest;
import io.highwater.broker.protocol.message.MetadataRequest;
import io.highwater.broker.protocol.message.MetadataResponse;
import io.highwater.broker.protocol.message.ProduceRequest;
import io.highwater.broker.protocol.message.SaslHandshakeRequest;
import io.highwater.broker.protocol.metadata.UserScramCredentialRecord;
import io.highwater.broker.protocol.wire.Message;
import io.highwater.broker.protocol.wire.UnsupportedFieldException;
import io.highwater.broker.server.config.InvalidConfigurationException;
import io.highwater.broker.server.security.sasl.FirstUsers;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the start and restart of a node with authentication, and its errors when it cannot start.
@Tag("full")
class SecuredStartIT {
    private static final Map<String, String> SECURED = Map.of(
            "listeners",
            "SASL_PLAINTEXT://127.0.0.1:0",
            "sasl.enabled.mechanisms",
            "SCRAM-SHA-256,PLAIN",
            "sasl.jaas.config",
            "PlainLoginModule /* a comment */ required user_plain='a \\'b';",
            "authorizer.class.name",
            "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
            "allow.everyone.if.no.acl.found",
            "true",
            "highwater.scram.users",
            "SCRAM-SHA-256=[name=a,password=\"se,cret\"];SCRAM-SHA-256=[name=b,password=\"se,cret\"]");

    @TempDir
    Path directory;

    private static Admin admin(RunningBroker broker, String user) {
        return Admin.create(Map.of(
                "bootstrap.servers",
                broker.broker().bootstrapServers(),
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "SCRAM-SHA-256",
                "sasl.jaas.config",
                "org.apache.kafka.common.security.scram.ScramLoginModule required username=%s password=\"se,cret\";"
                        .formatted(user)));
    }

    @Test
    void usersAndAclsOutliveARestartAndFirstUsersDoNotComeBack() throws Exception {
        try (var broker = new RunningBroker(directory, SECURED)) {
            try (var admin = admin(broker, "b")) {
                admin.createTopics(Stream.of("open", "taken")
                                .map(name -> new NewTopic(name, 1, (short) 1))
                                .toList())
                        .all()
                        .get();
                admin.createAcls(List.of(new AclBinding(
                                new ResourcePattern(ResourceType.TOPIC, "ta", PatternType.PREFIXED),
                                new AccessControlEntry("User:other", "*", AclOperation.READ, AclPermissionType.ALLOW))))
                        .all()
                        .get();
                admin.alterUserScramCredentials(List.of(new UserScramCredentialDeletion(
                                "b", org.apache.kafka.clients.admin.ScramMechanism.SCRAM_SHA_256)))
                        .all()
                        .get();
            }
            broker.restart();
            try (var kept = admin(broker, "a");
                    var removed = admin(broker, "b")) {
                assertThat(kept.listTopics().names().get()).containsExactly("open");
                assertThatThrownBy(() -> removed.listTopics().names().get())
                        .hasCauseInstanceOf(SaslAuthenticationException.class);
            }
        }
    }

    @Test
    void credentialsAreStoredAsApacheKafkaStoresThem() throws Exception {
        var ours =
                (UserScramCredentialRecord) FirstUsers.parse("SCRAM-SHA-512=[name=a,password=pässword,iterations=5000]")
                        .getFirst()
                        .message();
        var formatter = new ScramFormatter(ScramMechanism.SCRAM_SHA_512);
        var kafkas = formatter.generateCredential(
                ours.salt(), formatter.saltedPassword("pässword", ours.salt(), 5000), 5000);
        assertThat(ours.storedKey()).isEqualTo(kafkas.storedKey());
        assertThat(ours.serverKey()).isEqualTo(kafkas.serverKey());
    }

    /// An authorization error must be serializable in every version of its response.
    @Test
    void everyRequestOfAUserWithoutRightsIsAnswered() throws Exception {
        var messages = new RandomMessages(new Random(1), List.of("a", "b"));
        try (var broker = new RunningBroker(
                        directory, Map.of("authorizer.class.name", SECURED.get("authorizer.class.name")));
                var client = new RawClient(broker.port())) {
            for (var api : HostileRequestsIT.apis(broker)) {
                ApiKey key = ApiKey.of(api.apiKey()).orElseThrow();
                for (int number = 0; number < 200; number++) {
                    short version = (short) Math.max(
                            key.minVersion(), api.minVersion() + number % (api.maxVersion() - api.minVersion() + 1));
                    Message request = switch (messages.request(key)) {
                        case ProduceRequest produce -> produce.acks((short) 1);
                        case FetchRequest fetch -> fetch.maxWaitMs(0);
                        // A topic requested by id has a null name, which these response versions cannot represent.
                        case MetadataRequest _ when version == 10 || version == 11 -> new MetadataRequest();
                        case Message other -> other;
                    };
                    try {
                        client.send(key, version, 1, request);
                    } catch (UnsupportedFieldException _) {
                        continue;
                    }
                    assertThatNoException()
                            .as("%s in version %s", request, version)
                            .isThrownBy(() -> client.receive(1, (short) 0));
                }
            }
        }
    }

    /// Requests that are pipelined after the SASL message wait for the result of the authentication.
    @ParameterizedTest
    @ValueSource(strings = {"a 'b", "wrong"})
    void anOldClientSendsItsLoginWithoutHeaders(String password) throws Exception {
        try (var broker = new RunningBroker(directory, SECURED);
                var client = new RawClient(broker.port())) {
            byte[] login = ("\0plain\0" + password).getBytes(UTF_8);
            client.write(
                    RawClient.frame(ApiKey.SASL_HANDSHAKE, (short) 0, 1, new SaslHandshakeRequest().mechanism("PLAIN"))
                            .writeInt(login.length)
                            .writeBytes(login)
                            .writeBytes(RawClient.frame(ApiKey.METADATA, (short) 1, 2, new MetadataRequest())));
            assertThat(client.receive(1, (short) 0).readShort()).isZero();
            if (password.equals("wrong")) {
                assertThat(client.input.readAllBytes()).isEmpty();
            } else {
                assertThat(client.input.readInt()).isZero();
                assertThat(MetadataResponse.read(client.receive(2, (short) 0), (short) 1)
                                .brokers())
                        .hasSize(1);
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        SSL | ssl.key.password=hush | needs ssl.keystore.location
        SSL | ssl.keystore.location=/no/such.jks | /no/such.jks (
        SSL | ssl.keystore.key=hush | there is no certificate in PEM
        SSL | ssl.principal.mapping.rules=RULE:a | neither DEFAULT nor RULE
        SASL_PLAINTEXT | sasl.enabled.mechanisms=MD5 | there is no mechanism MD5
        SASL_PLAINTEXT | sasl.enabled.mechanisms=OAUTHBEARER | needs sasl.oauthbearer.jwks.endpoint.url
        SASL_PLAINTEXT | sasl.enabled.mechanisms=GSSAPI | with a Krb5LoginModule
        SASL_PLAINTEXT | sasl.jaas.config=Module required hush | must have the form
        SASL_PLAINTEXT | sasl.server.callback.handler.class=my.Check | loads no plug-ins
        PLAINTEXT | highwater.scram.users=SCRAM-SHA-1=[name=a,password=hush] | a user must be
        PLAINTEXT | authorizer.class.name=my.Authorizer | StandardAuthorizer
        PLAINTEXT | security.inter.broker.protocol=SSL | has another protocol
        """)
    void aSettingThatCannotWorkIsNamedWithoutItsSecret(String protocol, String setting, String advice) {
        String[] parts = setting.split("=", 2);
        assertThatThrownBy(() -> new RunningBroker(
                                directory, Map.of("listeners", protocol + "://127.0.0.1:0", parts[0], parts[1]))
                        .close())
                .isInstanceOf(InvalidConfigurationException.class)
                .hasMessageContaining(advice)
                .hasMessageNotContaining("hush");
    }
}
