package io.highwater.runner.secure;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.kafka.internal.AccessSettings;
import io.highwater.runner.topology.Ports;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/// Writes each process's security configuration file at every start, so that no secret appears in a command line.
///
/// @param listeners the names of the bundled brokers' listeners; empty when the platform uses another cluster
public record ProcessSettings(Secrets secrets, List<String> listeners) {
    public static final String BROKER = "broker/broker.properties";
    public static final String REDIS = "redis/password.conf";

    /// The super user's client properties, for `--command-config` of Apache Kafka's tools.
    static final String ADMIN = "admin.properties";

    private static final String JWT = "spring.security.oauth2.resourceserver.jwt.";

    /// The key that a service's file has only if the service requires tokens.
    static final String JWT_AUDIENCES = JWT + "audiences";

    /// Returns the path of a service's file within the secrets folder.
    public static String of(String process) {
        return process + "/application.properties";
    }

    /// @param isExposed whether other machines can reach the services, which then always require tokens
    public void write(boolean isExposed) throws InterruptedException {
        secrets.generateDatabasePasswords();
        secrets.write(
                REDIS,
                "requirepass %s\n".formatted(quoted(secrets.password("redis"))).getBytes(UTF_8));
        if (secrets.isSecured()) {
            secrets.secure();
            new Certificates(secrets).ensure();
            secrets.write(ADMIN, kafkaLogin(Secrets.ADMIN, "PLAIN"));
            if (!listeners.isEmpty()) {
                secrets.write(BROKER, broker());
            }
        }
        for (Account account : Account.all()) {
            secrets.write(of(account.process()), service(account, isExposed));
        }
    }

    private Map<String, String> service(Account account, boolean isExposed) {
        var settings = new HashMap<String, String>();
        if (secrets.isSecured() || isExposed) {
            settings.put(
                    JWT + "public-key-location",
                    "base64:"
                            + Base64.getEncoder()
                                    .encodeToString(
                                            new Tokens(secrets).publicKey().getBytes(UTF_8)));
            settings.put(JWT_AUDIENCES, Tokens.AUDIENCE);
        }
        if (!account.role().isEmpty()) {
            settings.put(
                    account.isRelay() ? "highwater.relay.password" : "spring.datasource.password",
                    secrets.password("postgres." + account.role()));
        }
        if (account.service().redis()) {
            settings.put("spring.data.redis.password", secrets.password("redis"));
        }
        if (secrets.isSecured() && account.process().equals(Ports.CONNECT)) {
            settings.put("highwater.connect.password", secrets.password("connect"));
        }
        if (secrets.isSecured() && !listeners.isEmpty()) {
            kafkaLogin(account.process(), "SCRAM-SHA-512")
                    .forEach((key, value) -> settings.put("highwater.kafka." + key, value));
        }
        return settings;
    }

    private Map<String, String> kafkaLogin(String user, String mechanism) {
        return AccessSettings.clientProperties(Map.of(
                "username",
                user,
                "password",
                secrets.password("kafka." + user),
                "sasl.mechanism",
                mechanism,
                "ssl.truststore.certificates",
                secrets.read(Certificates.AUTHORITY)));
    }

    /// The super user authenticates with PLAIN, because a previously unsecured cluster has no SCRAM user yet.
    private Map<String, String> broker() {
        var settings = new HashMap<String, String>();
        settings.put(
                "listener.security.protocol.map",
                listeners.stream().map(name -> name + ":SASL_SSL").collect(Collectors.joining(",")));
        settings.put("ssl.keystore.type", "PEM");
        settings.put(
                "ssl.keystore.location",
                secrets.folder().resolve(Certificates.BROKER).toString());
        settings.put("ssl.truststore.type", "PEM");
        settings.put("ssl.truststore.certificates", secrets.read(Certificates.AUTHORITY));
        settings.put("sasl.enabled.mechanisms", "SCRAM-SHA-512,PLAIN");
        settings.put("sasl.mechanism.inter.broker.protocol", "PLAIN");
        String module =
                "org.apache.kafka.common.security.plain.PlainLoginModule required username=%1$s password=%2$s user_%1$s=%2$s;"
                        .formatted(Secrets.ADMIN, quoted(secrets.password("kafka." + Secrets.ADMIN)));
        listeners.forEach(name -> settings.put(
                "listener.name.%s.plain.sasl.jaas.config".formatted(name.toLowerCase(Locale.ROOT)), module));
        settings.put("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
        settings.put("super.users", "User:" + Secrets.ADMIN);
        return settings;
    }

    private static String quoted(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}
