package io.highwater.connect;

import java.io.IOException;
import java.util.Locale;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.connect.cli.ConnectDistributed;

/// Starts a Connect worker as `connect-distributed.sh` does, with settings from the environment.
public final class ConnectWorker {
    private ConnectWorker() {}

    public static void main(String[] arguments) throws InterruptedException {
        // Libraries format numbers for names, SQL and the log in the digits of the locale.
        Locale.setDefault(Locale.Category.FORMAT, Locale.ROOT);
        try {
            var settings = WorkerSettings.read(System.getenv());
            var connectors = new Connectors(settings);
            new ConnectDistributed().startConnect(settings.worker());
            connectors.keepRunning();
        } catch (IOException | IllegalArgumentException | KafkaException e) {
            System.err.println("connect-worker cannot start: " + e.getMessage());
            System.exit(1);
        }
    }
}
