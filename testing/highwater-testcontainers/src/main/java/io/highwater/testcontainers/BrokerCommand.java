package io.highwater.testcontainers;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// The shell command that starts the broker. It is written once the container is running, because the broker must
/// advertise the mapped host port, which is unknown before then.
///
/// @param entryPoint     the image's entry point
/// @param ownAddress     the advertised address for clients on the host
/// @param networkAddress the advertised address for clients in other containers
/// @param config         broker settings that override the image's
record BrokerCommand(List<String> entryPoint, String ownAddress, String networkAddress, Map<String, String> config) {
    /// The listener port for clients in other containers.
    static final int NETWORK_PORT = 9092;
    /// The listener port for clients on the host, which connect through a published port.
    static final int OWN_PORT = 19092;
    /// The HTTP port for metrics and health.
    static final int STATUS_PORT = 9404;

    private static final String NETWORK = "CONTAINERS";
    private static final String OWN = "MACHINE";

    BrokerCommand {
        entryPoint = List.copyOf(entryPoint);
        config = Map.copyOf(config);
    }

    /// Returns the command line, which ends with the arguments of the shell that sources it.
    String line() {
        var words = new ArrayList<>(entryPoint);
        listening().forEach((key, value) -> override(words, key, value));
        config.forEach((key, value) -> override(words, key, value));
        return words.stream().map(BrokerCommand::quoted).collect(Collectors.joining(" ", "exec ", " \"$@\"\n"));
    }

    /// Returns whether a configuration key is reserved for this class, so that users must not set it.
    static boolean owns(String key) {
        return new BrokerCommand(List.of(), "", "", Map.of()).listening().containsKey(key)
                || key.equals("highwater.http.port");
    }

    private Map<String, String> listening() {
        return Map.of(
                "listeners", "%s://0.0.0.0:%s,%s://0.0.0.0:%s".formatted(NETWORK, NETWORK_PORT, OWN, OWN_PORT),
                "advertised.listeners", "%s://%s,%s://%s".formatted(NETWORK, networkAddress, OWN, ownAddress),
                "listener.security.protocol.map", "%s:PLAINTEXT,%s:PLAINTEXT".formatted(NETWORK, OWN),
                "inter.broker.listener.name", NETWORK,
                "highwater.http.host", "0.0.0.0");
    }

    private static void override(List<String> words, String key, String value) {
        words.add("--override");
        words.add(key + "=" + value);
    }

    private static String quoted(String word) {
        return "'" + word.replace("'", "'\\''") + "'";
    }
}
