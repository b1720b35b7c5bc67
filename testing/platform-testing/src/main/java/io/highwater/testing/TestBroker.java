package io.highwater.testing;

import io.highwater.broker.server.Broker;
import io.highwater.broker.server.config.BrokerConfig;
import java.util.Map;

/// One broker per JVM on a free port, or the cluster that `HIGHWATER_BOOTSTRAP_SERVERS` names. The broker starts on
/// first use and stops with the JVM.
public final class TestBroker {
    private static final String BOOTSTRAP_SERVERS = start();

    private TestBroker() {}

    public static String bootstrapServers() {
        return BOOTSTRAP_SERVERS;
    }

    /// Configures this JVM's services to use this broker. Call it in the test class's static initializer.
    public static void useForServices() {
        System.setProperty("highwater.bootstrap-servers", bootstrapServers());
    }

    private static String start() {
        var given = System.getenv("HIGHWATER_BOOTSTRAP_SERVERS");
        return given == null ? startOwn() : given;
    }

    private static String startOwn() {
        var directory = ScratchFolder.create("highwater-test-broker");
        var broker = Broker.start(BrokerConfig.of(Map.of(
                "listeners",
                "PLAINTEXT://localhost:0",
                "log.dirs",
                directory.toString(),
                "group.consumer.session.timeout.ms",
                "10000",
                "group.consumer.min.session.timeout.ms",
                "10000",
                "group.consumer.heartbeat.interval.ms",
                "500",
                "group.consumer.min.heartbeat.interval.ms",
                "500",
                "highwater.http.port",
                "-1")));
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            broker.close();
            ScratchFolder.delete(directory);
        }));
        return broker.bootstrapServers();
    }
}
