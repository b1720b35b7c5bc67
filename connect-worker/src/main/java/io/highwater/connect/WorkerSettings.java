package io.highwater.connect;

import io.highwater.catalog.ServiceCatalog;
import io.highwater.contracts.Topics;
import io.highwater.kafka.internal.AccessSettings;
import io.highwater.kafka.internal.PropertiesFile;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The worker and connector settings: this module's properties files, completed from the environment.
///
/// @param secrets the credentials that a secured platform has written for this process; otherwise empty
record WorkerSettings(Map<String, String> environment, Map<String, String> secrets) {
    private static final String SECRETS = "HIGHWATER_CONNECT_SECRETS";
    private static final String DATABASE_PASSWORD = "highwater.relay.password";
    private static final String DATABASE_PASSWORD_VARIABLE = "HIGHWATER_POSTGRES_PASSWORD_RELAY";

    static WorkerSettings read(Map<String, String> environment) throws IOException {
        Path file = secretsFile(environment);
        return new WorkerSettings(environment, Files.exists(file) ? PropertiesFile.read(file) : Map.of());
    }

    int port() {
        return Integer.parseInt(environment.getOrDefault("SERVER_PORT", "8089"));
    }

    /// Returns the password of the REST API, if one is set.
    Optional<String> password() {
        return Optional.ofNullable(secrets.get(PasswordCheck.SETTING));
    }

    Map<String, String> worker() throws IOException {
        Map<String, String> worker = resource("worker");
        String address = environment.getOrDefault("SERVER_ADDRESS", "127.0.0.1");
        worker.put("bootstrap.servers", environment.getOrDefault("HIGHWATER_BOOTSTRAP_SERVERS", "localhost:9092"));
        worker.put("listeners", "http://%s:%s".formatted(address, port()));
        worker.put(
                "rest.advertised.host.name",
                address.equals("0.0.0.0") ? InetAddress.getLocalHost().getHostAddress() : address);
        if (!secrets.isEmpty()) {
            worker.put("config.providers", "env,file");
            worker.put(
                    "config.providers.file.param.allowed.paths",
                    secretsFile(environment).toString());
        }
        password()
                .ifPresent(password -> worker.putAll(Map.of(
                        "rest.extension.classes", PasswordCheck.class.getName(), PasswordCheck.SETTING, password)));
        var login = new HashMap<>(AccessSettings.clientProperties(below("highwater.kafka.", secrets)));
        login.putAll(AccessSettings.ofEnvironment(environment));
        for (String client : List.of("", "producer.", "consumer.", "admin.")) {
            login.forEach((key, value) -> worker.put(client + key, value));
        }
        below("CONNECT_", environment)
                .forEach((name, value) ->
                        worker.put(name.toLowerCase(Locale.ROOT).replace('_', '.'), value));
        worker.put(BrowserCheck.HOSTS, "connect-worker," + environment.getOrDefault("HIGHWATER_REST_HOSTS", ""));
        worker.put(BrowserCheck.ORIGINS, environment.getOrDefault("HIGHWATER_REST_ORIGINS", ""));
        worker.merge(
                "rest.extension.classes",
                BrowserCheck.class.getName(),
                (others, check) -> others.isBlank() ? check : check + "," + others);
        return worker;
    }

    /// Returns the connector configurations by name. The two samples require the `orders` database.
    Map<String, Map<String, String>> connectors() throws IOException {
        Map<String, String> sink = resource("shipped-orders");
        sink.put("topics", Topics.ORDERS_EVENTS);
        sink.put(
                "directory",
                Path.of(environment.getOrDefault("HIGHWATER_CONNECT_DATA_DIRECTORY", "data/connect"), "shipped-orders")
                        .toString());
        boolean hasOrders = ServiceCatalog.current().databases().contains("orders");
        var connectors =
                new TreeMap<String, Map<String, String>>(hasOrders ? Map.of("shipped-orders", sink) : Map.of());
        String mode = environment.getOrDefault("HIGHWATER_CONNECT_OUTBOX_MODE", "copy");
        switch (mode) {
            case "copy" -> {
                if (hasOrders) {
                    connectors.put("copy-orders", outbox(mode, "orders", "connect-"));
                }
            }
            case "relay" -> {
                for (String database : ServiceCatalog.current().databases()) {
                    connectors.put("relay-" + database, outbox(mode, database, ""));
                }
            }
            case "none" -> {}
            default ->
                throw new IllegalArgumentException(
                        "HIGHWATER_CONNECT_OUTBOX_MODE is '%s' but must be copy, relay or none".formatted(mode));
        }
        return connectors;
    }

    private Map<String, String> outbox(String mode, String database, String topicPrefix) throws IOException {
        Map<String, String> source = resource("outbox");
        source.put("database.hostname", environment.getOrDefault("HIGHWATER_POSTGRES_HOST", "localhost"));
        source.put("database.port", environment.getOrDefault("HIGHWATER_POSTGRES_PORT", "15432"));
        source.put("database.dbname", database);
        source.put("slot.name", "connect_%s_%s".formatted(mode, database));
        source.put("topic.prefix", mode + "-" + database);
        source.put("transforms.outbox.topic.prefix", topicPrefix);
        // Config provider references keep the password out of the config topic and REST responses.
        if (secrets.containsKey(DATABASE_PASSWORD)) {
            source.put("database.password", "${file:%s:%s}".formatted(secretsFile(environment), DATABASE_PASSWORD));
        } else if (environment.containsKey(DATABASE_PASSWORD_VARIABLE)) {
            source.put("database.password", "${env:%s}".formatted(DATABASE_PASSWORD_VARIABLE));
        }
        return source;
    }

    private static Path secretsFile(Map<String, String> environment) {
        return Path.of(environment.getOrDefault(SECRETS, "secrets"), "application.properties")
                .toAbsolutePath();
    }

    private static Map<String, String> below(String prefix, Map<String, String> settings) {
        return settings.entrySet().stream()
                .filter(setting -> setting.getKey().startsWith(prefix))
                .collect(Collectors.toMap(setting -> setting.getKey().substring(prefix.length()), Map.Entry::getValue));
    }

    private static Map<String, String> resource(String name) throws IOException {
        var properties = new Properties();
        try (var content = WorkerSettings.class.getResourceAsStream("/" + name + ".properties")) {
            properties.load(content);
        }
        var settings = new TreeMap<String, String>();
        properties.forEach((key, value) -> settings.put(key.toString(), value.toString()));
        return settings;
    }
}
