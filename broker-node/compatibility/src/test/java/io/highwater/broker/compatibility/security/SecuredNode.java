package io.highwater.broker.compatibility.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.broker.compatibility.BrokerProcess;
import io.highwater.broker.compatibility.RawConnection;
import io.highwater.testing.kafka.ApacheKafka;
import io.highwater.testing.kafka.ApacheKafkaSettings;
import io.highwater.testing.ports.ReservedPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.SaslAuthenticateRequest;
import org.apache.kafka.common.requests.SaslHandshakeRequest;

/// One node with four listeners: Highwater, or Apache Kafka with the same settings when recording.
///
/// @param open address for SASL without TLS, where an unsigned token authenticates a client as any user
/// @param controller address of the controller listener, secured like `open`
/// @param secure address for SASL over TLS with every mechanism
/// @param mutual address for TLS with client certificates and a separate key store
record SecuredNode(String open, String controller, String secure, String mutual, AutoCloseable process)
        implements AutoCloseable {
    static SecuredNode start(Site site, Path directory) throws Exception {
        Object[] addresses = Stream.generate(() -> "localhost:" + ReservedPorts.take())
                .limit(3)
                .toArray();
        site.authority().issue("mutual", "mutual", 1);
        Map<String, String> settings = site.brokerSettings();
        settings.putAll(Site.settings("""
            listeners=OPEN://127.0.0.1:{port},CONTROLLER://%1$s,SECURE://%2$s,MUTUAL://%3$s
            advertised.listeners=OPEN://127.0.0.1:{port},SECURE://%2$s,MUTUAL://%3$s
            listener.security.protocol.map=OPEN:SASL_PLAINTEXT,CONTROLLER:SASL_PLAINTEXT,SECURE:SASL_SSL,MUTUAL:SSL
            controller.quorum.voters=1@%1$s
            controller.listener.names=CONTROLLER
            inter.broker.listener.name=OPEN
            """.formatted(addresses)));
        settings.putAll(Site.settings("""
            sasl.enabled.mechanisms=OAUTHBEARER,PLAIN
            sasl.mechanism.inter.broker.protocol=OAUTHBEARER
            sasl.mechanism.controller.protocol=OAUTHBEARER
            listener.name.controller.sasl.enabled.mechanisms=OAUTHBEARER
            listener.name.controller.oauthbearer.sasl.jaas.config=%1$s
            listener.name.open.oauthbearer.sasl.jaas.config=%1$s
            listener.name.open.plain.sasl.jaas.config=%2$s user_alice="alice-secret";
            listener.name.open.plain.connections.max.reauth.ms=500
            listener.name.mutual.ssl.client.auth=required
            listener.name.mutual.ssl.keystore.type=PKCS12
            listener.name.mutual.ssl.keystore.location=%3$s
            listener.name.mutual.ssl.keystore.password=%4$s
            ssl.principal.mapping.rules=RULE:^CN=(.*?),O=shop$/$1/L,DEFAULT
            """.formatted(
                        unsigned("admin").get("sasl.jaas.config"),
                        Site.PLAIN,
                        site.authority().pkcs12("mutual"),
                        Authority.PASSWORD)));
        Map.Entry<String, AutoCloseable> node =
                Transcript.IS_RECORDING ? kafka(site, directory, settings) : ours(directory, settings);
        return new SecuredNode(
                node.getKey(), (String) addresses[0], (String) addresses[1], (String) addresses[2], node.getValue());
    }

    private static Map.Entry<String, AutoCloseable> ours(Path directory, Map<String, String> settings) {
        settings.put("highwater.scram.users", Site.FIRST_USER);
        var broker = BrokerProcess.start(directory, settings);
        return Map.entry(broker.bootstrapServers(), broker);
    }

    private static Map.Entry<String, AutoCloseable> kafka(Site site, Path directory, Map<String, String> settings)
            throws Exception {
        int port = ReservedPorts.take();
        var theirs = ApacheKafkaSettings.in(directory.resolve("kafka"))
                .withFirstPort(port)
                .withStaticVoters()
                .withFormatArguments("--add-scram", Site.FIRST_USER)
                .withJvmArguments(
                        "-Xmx384m",
                        "-XX:TieredStopAtLevel=1",
                        "-Djava.security.krb5.conf=" + System.getProperty("java.security.krb5.conf"),
                        "-D" + Site.ALLOWED_URLS + "=" + site.issuer().keysUrl());
        settings.forEach((key, value) -> theirs.withProperty(key, value.replace("{port}", Integer.toString(port))));
        unsigned("admin").forEach(theirs::withClientProperty);
        var kafka = ApacheKafka.start(theirs);
        return Map.entry(kafka.bootstrapServers(), kafka);
    }

    private static Map<String, String> unsigned(String user) {
        return Map.of(
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "OAUTHBEARER",
                "sasl.jaas.config",
                Site.OAUTH + "unsecuredLoginStringClaim_sub=\"%s\";".formatted(user));
    }

    Map<String, Object> as(String user) {
        var client = new HashMap<String, Object>(unsigned(user));
        client.put("bootstrap.servers", open);
        return client;
    }

    /// Authenticates or re-authenticates with a single SASL message.
    static AbstractResponse logIn(RawConnection connection, String mechanism, String message) throws IOException {
        connection.ask(new SaslHandshakeRequest(new SaslHandshakeRequestData().setMechanism(mechanism), (short) 1));
        return connection.ask(new SaslAuthenticateRequest(
                new SaslAuthenticateRequestData().setAuthBytes(message.getBytes(UTF_8)), (short) 0));
    }

    static AbstractResponse logIn(RawConnection connection, String user) throws IOException {
        return logIn(connection, "OAUTHBEARER", "n,,\1auth=Bearer %s\1\1".formatted(Issuer.unsigned(user)));
    }

    @Override
    public void close() throws Exception {
        process.close();
    }
}
