package io.highwater.broker.compatibility.security;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/// The CA, KDC and OAuth provider of a secured broker, with the matching settings for brokers and Java clients.
record Site(Authority authority, Realm realm, Issuer issuer) implements AutoCloseable {
    static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";
    static final String SCRAM = "org.apache.kafka.common.security.scram.ScramLoginModule required ";
    static final String OAUTH = "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required ";
    static final String ALLOWED_URLS = "org.apache.kafka.sasl.oauthbearer.allowed.urls";
    static final String FIRST_USER = "SCRAM-SHA-512=[name=admin,password=admin-secret]";

    static Site create(Path directory) throws Exception {
        var authority = Authority.create(directory.resolve("authority"));
        authority.issue("broker", "broker", 1);
        var site = new Site(authority, Realm.start(directory.resolve("realm")), new Issuer(authority));
        System.setProperty(ALLOWED_URLS, site.issuer.tokenUrl());
        return site;
    }

    /// Returns settings, also valid for Apache Kafka, for ACLs and a listener `SECURE` with every SASL mechanism.
    Map<String, String> brokerSettings() {
        return settings("""
            authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
            super.users=User:admin
            offsets.topic.num.partitions=1
            transaction.state.log.num.partitions=1
            group.initial.rebalance.delay.ms=0
            delegation.token.secret.key=token-secret
            ssl.keystore.type=PEM
            ssl.keystore.location=%1$s
            ssl.truststore.type=PEM
            ssl.truststore.location=%2$s
            sasl.kerberos.service.name=kafka
            sasl.kerberos.principal.to.local.rules=RULE:[2:$1](kafka)s/kafka/ADMIN/L,RULE:[2:$1/$2],DEFAULT
            ~sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-256,SCRAM-SHA-512,OAUTHBEARER,GSSAPI
            ~plain.sasl.jaas.config=%3$s user_alice="alice-secret" username=admin password="admin-secret" user_admin="admin-secret";
            ~scram-sha-256.sasl.jaas.config=%4$s;
            ~scram-sha-512.sasl.jaas.config=%4$s username=admin password="admin-secret";
            ~gssapi.sasl.jaas.config=%5$s
            ~oauthbearer.sasl.jaas.config=%6$s ssl.truststore.type=PEM ssl.truststore.location="%2$s" unsecuredLoginStringClaim_sub=unused;
            ~oauthbearer.sasl.server.callback.handler.class=org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallbackHandler
            ~sasl.oauthbearer.jwks.endpoint.url=%7$s
            ~sasl.oauthbearer.expected.audience=kafka
            ~sasl.oauthbearer.expected.issuer=shop
            """.replace("~", "listener.name.secure.").formatted(
                authority.file("broker.pem"),
                authority.file("root.crt"),
                PLAIN,
                SCRAM,
                realm.jaas("kafka/localhost"),
                OAUTH,
                issuer.keysUrl()));
    }

    static Map<String, String> settings(String lines) {
        var settings = new HashMap<String, String>();
        lines.lines().map(line -> line.split("=", 2)).forEach(parts -> settings.put(parts[0], parts[1]));
        return settings;
    }

    Map<String, Object> tls(String address) {
        return new HashMap<>(Map.of(
                "bootstrap.servers",
                address,
                "security.protocol",
                "SSL",
                "ssl.truststore.type",
                "PEM",
                "ssl.truststore.location",
                authority.file("root.crt")));
    }

    /// @param mechanism a SASL mechanism, or `token` for a delegation token
    Map<String, Object> client(String address, String mechanism, String user, String secret) {
        Map<String, Object> client = tls(address);
        String credentials = "username=\"%s\" password=\"%s\";".formatted(user, secret);
        client.put("security.protocol", "SASL_SSL");
        client.put("sasl.mechanism", mechanism.equals("token") ? "SCRAM-SHA-256" : mechanism);
        client.put(
                "sasl.jaas.config",
                switch (mechanism) {
                    case "PLAIN" -> PLAIN + credentials;
                    case "GSSAPI" -> realm.jaas(user);
                    case "OAUTHBEARER" -> OAUTH + "clientId=\"%s\" clientSecret=any;".formatted(user);
                    case "token" -> SCRAM + "tokenauth=true " + credentials;
                    default -> SCRAM + credentials;
                });
        if (mechanism.equals("OAUTHBEARER")) {
            client.put("sasl.oauthbearer.token.endpoint.url", issuer.tokenUrl());
            client.put(
                    "sasl.login.callback.handler.class",
                    "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginCallbackHandler");
        }
        return client;
    }

    @Override
    public void close() {
        issuer.close();
        realm.close();
    }
}
