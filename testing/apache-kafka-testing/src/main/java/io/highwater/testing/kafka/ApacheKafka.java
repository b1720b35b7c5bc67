package io.highwater.testing.kafka;

import io.highwater.testing.ports.ReservedPorts;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// A cluster of Apache Kafka nodes (KRaft) on this machine's loopback address.
///
/// ```java
/// try (var kafka = ApacheKafka.start(ApacheKafkaSettings.in(directory).withNodes(3))) {
///     producerSettings.put("bootstrap.servers", kafka.bootstrapServers());
///     kafka.node(2).kill();
/// }
/// ```
///
/// Thread-safety: none; one owner starts, kills and stops.
public final class ApacheKafka implements AutoCloseable {
    private static final int PORTS_PER_NODE = 3;

    /// Start timeout, long enough for three nodes that start at once on a busy machine.
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final List<ApacheKafkaNode> nodes;

    private ApacheKafka(List<ApacheKafkaNode> nodes) {
        this.nodes = List.copyOf(nodes);
    }

    /// Formats new data directories, starts all nodes, and returns when each node responds.
    public static ApacheKafka start(ApacheKafkaSettings settings) throws IOException, InterruptedException {
        var kafka = prepare(settings);
        try {
            kafka.startAll();
            return kafka;
        } catch (IOException | InterruptedException | RuntimeException e) {
            kafka.close();
            throw e;
        }
    }

    /// Configures the nodes and formats new data directories, without starting the nodes.
    public static ApacheKafka prepare(ApacheKafkaSettings settings) throws IOException, InterruptedException {
        ApacheKafka kafka = configure(settings);
        for (ApacheKafkaNode node : kafka.nodes) {
            node.format(kafka.nodes);
        }
        return kafka;
    }

    /// Writes only the configuration, for data directories that exist or that another program creates.
    public static ApacheKafka configure(ApacheKafkaSettings settings) throws IOException {
        List<Integer> ports = ports(settings);
        var nodes = new ArrayList<ApacheKafkaNode>();
        for (int id = 1; id <= settings.nodes(); id++) {
            int first = PORTS_PER_NODE * (id - 1);
            nodes.add(new ApacheKafkaNode(id, List.copyOf(ports.subList(first, first + PORTS_PER_NODE)), settings));
        }
        for (ApacheKafkaNode node : nodes) {
            node.configure(nodes);
        }
        return new ApacheKafka(nodes);
    }

    /// Returns the client addresses of all nodes, for `bootstrap.servers`.
    public String bootstrapServers() {
        return nodes.stream().map(ApacheKafkaNode::address).collect(Collectors.joining(","));
    }

    /// @param id the node id, starting at 1
    public ApacheKafkaNode node(int id) {
        return nodes.get(id - 1);
    }

    public List<ApacheKafkaNode> nodes() {
        return nodes;
    }

    /// Starts the nodes that are not running, and returns when all nodes respond.
    public void startAll() throws IOException, InterruptedException {
        for (ApacheKafkaNode node : nodes) {
            node.launch();
        }
        for (ApacheKafkaNode node : nodes) {
            node.awaitAnswer(TIMEOUT);
        }
    }

    /// Stops all nodes gracefully, as a service manager does. The data is kept.
    @Override
    public void close() {
        // Stopped one by one, the last nodes would wait for a quorum that has already been lost.
        nodes.forEach(ApacheKafkaNode::requestStop);
        nodes.forEach(ApacheKafkaNode::awaitStop);
    }

    private static List<Integer> ports(ApacheKafkaSettings settings) {
        int count = PORTS_PER_NODE * settings.nodes();
        if (settings.firstPort() > 0) {
            return IntStream.range(settings.firstPort(), settings.firstPort() + count)
                    .boxed()
                    .toList();
        }
        return ReservedPorts.take(count);
    }
}
