package io.highwater.broker.benchmarks.failover;

import io.highwater.testing.kafka.ApacheKafka;
import io.highwater.testing.kafka.ApacheKafkaNode;
import io.highwater.testing.kafka.ApacheKafkaSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/// An Apache Kafka cluster with Kafka's default settings.
public final class ApacheCluster implements Cluster {
    private final ApacheKafka kafka;

    /// Starts the nodes and waits until each responds.
    public ApacheCluster(Path directory, List<String> jvmArguments) throws IOException, InterruptedException {
        this(ApacheKafkaSettings.in(directory)
                .withNodes(NODES)
                .withProperty("min.insync.replicas", "2")
                .withJvmArguments(jvmArguments.toArray(String[]::new)));
    }

    public ApacheCluster(ApacheKafkaSettings settings) throws IOException, InterruptedException {
        this.kafka = ApacheKafka.start(settings);
    }

    @Override
    public int nodes() {
        return kafka.nodes().size();
    }

    @Override
    public String name() {
        return "apache-kafka";
    }

    @Override
    public String bootstrapServers() {
        return kafka.bootstrapServers();
    }

    @Override
    public long pid(int node) {
        return kafka.node(node).pid();
    }

    @Override
    public void kill(int node) {
        kafka.node(node).kill();
    }

    @Override
    public void start(int node) throws IOException, InterruptedException {
        kafka.node(node).start();
    }

    @Override
    public void close() {
        kafka.nodes().forEach(ApacheKafkaNode::kill);
    }
}
