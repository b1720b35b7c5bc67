package io.highwater.testkit.internal.isolated;

import io.highwater.broker.server.Broker;
import io.highwater.broker.server.config.BrokerConfig;
import io.highwater.testkit.internal.bridge.FaultRule;
import io.highwater.testkit.internal.bridge.RunningBroker;
import io.highwater.testkit.internal.bridge.RunningRelay;
import io.highwater.testkit.internal.bridge.StoredRecord;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.springframework.util.FileSystemUtils;

/// One broker on a free port of the loopback interface, with its files in a temporary folder.
final class IsolatedBroker implements RunningBroker {
    /// Default broker settings. Tests need no fsync, and no 100 partitions for groups and transactions.
    private static final Map<String, String> DEFAULTS = Map.of(
            "listeners", "PLAINTEXT://127.0.0.1:0",
            "highwater.http.port", "-1",
            "highwater.shards", "1",
            "flush.mode", "page-cache",
            "offsets.topic.num.partitions", "1",
            "transaction.state.log.num.partitions", "1");

    private final FaultInjector faults = new FaultInjector();
    private final Map<TopicPartition, Long> nextOffsets = new HashMap<>();
    private final Map<String, List<StoredRecord>> records = new HashMap<>();
    private final Path folder;
    private final Broker broker;
    private final KitClients clients;

    IsolatedBroker(Map<String, String> overrides) {
        try {
            folder = Files.createTempDirectory("highwater-test-broker");
        } catch (IOException failed) {
            throw new UncheckedIOException("The embedded broker cannot create its temporary folder", failed);
        }
        var settings = new HashMap<>(DEFAULTS);
        settings.put("log.dirs", folder.resolve("broker").toString());
        settings.putAll(overrides);
        try {
            broker = Broker.start(BrokerConfig.of(settings), faults::around);
        } catch (RuntimeException failed) {
            FileSystemUtils.deleteRecursively(folder.toFile());
            throw new IllegalStateException("The embedded broker cannot start: " + failed.getMessage(), failed);
        }
        clients = new KitClients(broker.bootstrapServers());
    }

    @Override
    public String bootstrapServers() {
        return broker.bootstrapServers();
    }

    @Override
    public void createTopic(String topic, int partitions) {
        clients.createTopic(topic, partitions);
    }

    @Override
    public List<String> topics() {
        return clients.partitions().stream()
                .map(TopicPartition::topic)
                .filter(topic -> !topic.startsWith("__"))
                .distinct()
                .sorted()
                .toList();
    }

    @Override
    public synchronized List<StoredRecord> records(String topic) {
        var known = records.computeIfAbsent(topic, _ -> new ArrayList<>());
        known.addAll(clients.readOn(topic, nextOffsets));
        known.sort(Comparator.comparingInt(StoredRecord::partition));
        return List.copyOf(known);
    }

    @Override
    public synchronized void forgetRecords() {
        records.clear();
        nextOffsets.putAll(clients.endOffsets());
    }

    @Override
    public void send(String topic, String key, byte[] value, Map<String, String> headers) {
        clients.send(topic, key, value, headers);
    }

    @Override
    public void inject(FaultRule rule) {
        faults.add(rule);
    }

    @Override
    public RunningRelay startRelay(String jdbcUrl, String user, String password) {
        return new IsolatedRelay(new OutboxTable(jdbcUrl, user, password), clients, folder.resolve("relay"));
    }

    @Override
    public void close() {
        clients.close();
        broker.close();
        FileSystemUtils.deleteRecursively(folder.toFile());
    }
}
