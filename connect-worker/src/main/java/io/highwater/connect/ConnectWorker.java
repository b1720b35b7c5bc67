package io.highwater.connect;

import java.io.IOException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.connect.cli.ConnectDistributed;

/// What `connect-distributed.sh` does, with the settings taken from the environment.
public final class ConnectWorker {
    private ConnectWorker() {}

    public static void main(String[] arguments) throws InterruptedException {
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
