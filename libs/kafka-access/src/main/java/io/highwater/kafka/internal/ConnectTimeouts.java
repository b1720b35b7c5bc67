package io.highwater.kafka.internal;

import static org.apache.kafka.clients.CommonClientConfigs.SECURITY_PROTOCOL_CONFIG;
import static org.apache.kafka.clients.CommonClientConfigs.SOCKET_CONNECTION_SETUP_TIMEOUT_MAX_MS_CONFIG;
import static org.apache.kafka.clients.CommonClientConfigs.SOCKET_CONNECTION_SETUP_TIMEOUT_MS_CONFIG;

import java.util.Map;

/// Shortens the connection setup timeouts of Kafka clients. A dead host does not refuse connections, so by default a
/// client waits 10 to 30 seconds before it tries another broker. The timeout doubles with each failure (KIP-601).
public final class ConnectTimeouts {
    private static final Map<String, String> PLAINTEXT = Map.of(
            SOCKET_CONNECTION_SETUP_TIMEOUT_MS_CONFIG, "500", SOCKET_CONNECTION_SETUP_TIMEOUT_MAX_MS_CONFIG, "1500");

    /// Keeps Kafka's default maximum, because the timeout includes TLS and the login, which can take seconds.
    private static final Map<String, String> SECURED = Map.of(SOCKET_CONNECTION_SETUP_TIMEOUT_MS_CONFIG, "5000");

    private ConnectTimeouts() {}

    /// Adds the timeouts, unless `client` sets the initial or maximum timeout, with or without a prefix.
    public static void addDefaults(Map<String, Object> client) {
        if (client.keySet().stream().noneMatch(name -> name.contains("socket.connection.setup.timeout"))) {
            var protocol = String.valueOf(client.getOrDefault(SECURITY_PROTOCOL_CONFIG, "PLAINTEXT"));
            client.putAll(protocol.equalsIgnoreCase("PLAINTEXT") ? PLAINTEXT : SECURED);
        }
    }
}
