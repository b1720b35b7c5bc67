package io.highwater.system;

import io.highwater.testing.kafka.ApacheKafka;
import io.highwater.testing.kafka.ApacheKafkaNode;
import io.highwater.testing.kafka.ApacheKafkaSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/// Apache Kafka from its published jars, configured as in production: no automatic topic creation, and with three nodes
/// `min.insync.replicas=2`.
///
/// @param login environment variables with which the platform authenticates
record ApacheKafkaCluster(ApacheKafka kafka, Map<String, String> login) implements Cluster {
    static ApacheKafkaCluster start(Path data, int nodes) {
        try {
            var settings = ApacheKafkaSettings.in(data)
                    .withNodes(nodes)
                    .withProperty("auto.create.topics.enable", "false")
                    .withProperty("group.consumer.session.timeout.ms", "10000")
                    .withProperty("group.consumer.min.session.timeout.ms", "10000")
                    .withProperty("min.insync.replicas", nodes > 1 ? "2" : "1");
            return new ApacheKafkaCluster(ApacheKafka.start(settings), Map.of());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        }
    }

    @Override
    public String name() {
        int nodes = kafka.nodes().size();
        return "Apache Kafka " + System.getProperty("apache.kafka.version") + ", "
                + (nodes == 1 ? "one node" : nodes + " nodes");
    }

    @Override
    public Map<String, String> environment() {
        var environment = new HashMap<>(login);
        environment.put("HIGHWATER_BOOTSTRAP_SERVERS", kafka.bootstrapServers());
        return environment;
    }

    @Override
    public void killNodes() {
        try {
            for (ApacheKafkaNode node : kafka.nodes()) {
                node.kill();
                node.start();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        }
    }

    @Override
    public void close() {
        kafka.close();
    }
}
