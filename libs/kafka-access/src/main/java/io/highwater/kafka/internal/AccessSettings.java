package io.highwater.kafka.internal;

import java.io.IOException;
import java.nio.file.Path;
import java.text.DecimalFormatSymbols;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/// Converts the settings `highwater.kafka.*` (environment: `HIGHWATER_KAFKA_*`) into Kafka client properties.
///
/// | setting | meaning |
/// |---|---|
/// | `username`, `password` | become `sasl.jaas.config`; `security.protocol` then defaults to `SASL_SSL` |
/// | `properties.file` | a file of client properties, as for `--command-config` of Apache Kafka's tools |
/// | `ssl.truststore.certificates`, `ssl.keystore.key` | inline PEM; the store type then defaults to `PEM` |
/// | anything else | the Kafka client property of that name, such as `HIGHWATER_KAFKA_SSL_TRUSTSTORE_LOCATION` |
public final class AccessSettings {
    private static final String PREFIX = "HIGHWATER_KAFKA_";
    private static final String FILE = "properties.file";
    private static final String USER = "username";
    private static final String PASSWORD = "password";
    private static final String MECHANISM = "sasl.mechanism";
    private static final String JAAS = "sasl.jaas.config";
    private static final String PROTOCOL = "security.protocol";

    private AccessSettings() {}

    /// Returns the client properties for the environment variables `HIGHWATER_KAFKA_*`.
    public static Map<String, String> ofEnvironment(Map<String, String> environment) {
        var settings = new LinkedHashMap<String, String>();
        environment.forEach((name, value) -> {
            if (name.startsWith(PREFIX) && !value.isBlank()) {
                settings.put(
                        name.substring(PREFIX.length()).toLowerCase(Locale.ROOT).replace('_', '.'), value);
            }
        });
        return clientProperties(settings);
    }

    /// Returns the client properties for the settings `highwater.kafka.*`, given without that prefix. With SCRAM,
    /// this also switches the JVM's default format locale to Latin digits.
    ///
    /// @throws IllegalArgumentException if settings conflict or the file is unreadable; the message has the remedy
    public static Map<String, String> clientProperties(Map<String, String> settings) {
        var properties = new LinkedHashMap<String, String>();
        if (settings.containsKey(FILE)) {
            properties.putAll(read(Path.of(settings.getOrDefault(FILE, ""))));
        }
        properties.putAll(settings);
        properties.remove(FILE);
        String user = properties.remove(USER);
        String password = properties.remove(PASSWORD);
        if (user != null && password != null) {
            logIn(properties, user, password);
        } else if (user != null || password != null) {
            throw new IllegalArgumentException(
                    "HIGHWATER_KAFKA_USERNAME and HIGHWATER_KAFKA_PASSWORD are set together or not at all");
        }
        sayThatTextIsPem(properties, "ssl.truststore.certificates", "ssl.truststore.type");
        sayThatTextIsPem(properties, "ssl.keystore.key", "ssl.keystore.type");
        if (properties.getOrDefault(MECHANISM, "").startsWith("SCRAM")) {
            useLatinDigits();
        }
        return Map.copyOf(properties);
    }

    /// Works around Apache Kafka's client, which signs the SCRAM iteration count in the digits of the JVM's locale.
    /// With Arabic or Persian digits, every broker rejects the login as a wrong password.
    private static void useLatinDigits() {
        Locale locale = Locale.getDefault(Locale.Category.FORMAT);
        if (DecimalFormatSymbols.getInstance(locale).getZeroDigit() != '0') {
            Locale.setDefault(
                    Locale.Category.FORMAT,
                    new Locale.Builder()
                            .setLocale(locale)
                            .setUnicodeLocaleKeyword("nu", "latn")
                            .build());
        }
    }

    private static void sayThatTextIsPem(Map<String, String> properties, String text, String type) {
        if (properties.containsKey(text)) {
            properties.putIfAbsent(type, "PEM");
        }
    }

    private static void logIn(Map<String, String> properties, String user, String password) {
        properties.putIfAbsent(PROTOCOL, "SASL_SSL");
        properties.putIfAbsent(MECHANISM, "SCRAM-SHA-512");
        String mechanism = properties.getOrDefault(MECHANISM, "");
        String loginModule = switch (mechanism) {
            case "PLAIN" -> "org.apache.kafka.common.security.plain.PlainLoginModule";
            case "SCRAM-SHA-256", "SCRAM-SHA-512" -> "org.apache.kafka.common.security.scram.ScramLoginModule";
            default ->
                throw new IllegalArgumentException(
                        "a user and a password are for PLAIN, SCRAM-SHA-256 and SCRAM-SHA-512, but sasl.mechanism is %s. Set HIGHWATER_KAFKA_SASL_JAAS_CONFIG for it instead"
                                .formatted(mechanism));
        };
        properties.putIfAbsent(
                JAAS,
                "%s required username=\"%s\" password=\"%s\";".formatted(loginModule, quoted(user), quoted(password)));
    }

    private static String quoted(String text) {
        return text.replace("\\", "\\\\").replace("\"", "\\\"");
    }

    private static Map<String, String> read(Path file) {
        try {
            return PropertiesFile.read(file);
        } catch (IOException e) {
            throw new IllegalArgumentException("HIGHWATER_KAFKA_PROPERTIES_FILE: " + e.getMessage(), e);
        }
    }
}
