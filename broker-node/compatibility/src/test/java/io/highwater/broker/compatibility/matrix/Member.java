package io.highwater.broker.compatibility.matrix;

import io.highwater.broker.compatibility.BrokerProcess;
import io.highwater.testing.kafka.ApacheKafkaNode;
import java.io.IOException;
import java.nio.file.Path;

/// A node of a cluster under test, which cases can stop and restart.
public interface Member {
    /// Returns the `host:port` of the client listener.
    String address();

    /// Returns the `host:port` of the controller listener.
    String controllerAddress();

    /// Returns the node's `log.dirs`.
    Path data();

    /// Stops the node gracefully.
    void stop() throws InterruptedException;

    void kill() throws InterruptedException;

    void start() throws IOException, InterruptedException;

    record Highwater(BrokerProcess process) implements Member {
        @Override
        public String address() {
            return process.bootstrapServers();
        }

        @Override
        public String controllerAddress() {
            return process.controllerAddress();
        }

        @Override
        public Path data() {
            return process.logDirectory();
        }

        @Override
        public void stop() throws InterruptedException {
            process.stop();
        }

        @Override
        public void kill() throws InterruptedException {
            process.kill();
        }

        @Override
        public void start() {
            process.restart();
        }
    }

    record Apache(ApacheKafkaNode node) implements Member {
        @Override
        public String address() {
            return node.address();
        }

        @Override
        public String controllerAddress() {
            return node.controllerAddress();
        }

        @Override
        public Path data() {
            return node.data();
        }

        @Override
        public void stop() {
            node.stop();
        }

        @Override
        public void kill() {
            node.kill();
        }

        @Override
        public void start() throws IOException, InterruptedException {
            node.start();
        }
    }
}
