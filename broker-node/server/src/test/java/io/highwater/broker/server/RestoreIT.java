package io.highwater.broker.server;

import static io.highwater.broker.server.TieredTopic.numbers;
import static io.highwater.broker.server.TieredTopic.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.server.store.DirectoryStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests disks and tiered storage manifests that revert to an older state, as seen by clients and operators.
@Tag("full")
class RestoreIT {
    @TempDir
    Path directory;

    @AutoClose
    private RunningCluster cluster;

    @AutoClose
    private TieredTopic orders;

    @Test
    void aRestoredLogGoesOnBehindTheStoreAndYoungerFoldersAreKept() throws Exception {
        backUpAt50AndUploadTo200();
        try (var invoices = new TieredTopic(cluster.bootstrapServers(), "invoices").create(1);
                var producer = orders.producer(Map.of())) {
            invoices.write(10);
            invoices.tier();
            orders.admin
                    .createPartitions(Map.of("orders", NewPartitions.increaseTo(2)))
                    .all()
                    .get();
            producer.send(new ProducerRecord<>("orders", 1, "key", "value")).get();
            soon().until(() -> !objects("/1/.*log").isEmpty());
        }

        restore();
        cluster.startAll();
        orders.write(150);
        orders.awaitCold();

        assertThat(orders.read(0)).isEqualTo(numbers(0, 350));
        soon().untilAsserted(() ->
                assertThat(cluster.page(1, "health")).contains("UP", "2 folders", "topics/invoices-", "/1/"));
        assertThat(objects("invoices.*log")).isNotEmpty();
    }

    @Test
    void aLogThatWasWrittenWithoutItsStoreCountsAndBothAreKept() throws Exception {
        backUpAt50AndUploadTo200();
        List<Path> uploaded = objects("log");
        restore();
        Path owner = directory.resolve("store/cluster-id");
        String clusterId = Files.readString(owner);
        Files.writeString(owner, "another");
        cluster.startAll();
        orders.write(150);
        Files.writeString(owner, clusterId);
        orders.awaitCold();

        assertThat(orders.read(0)).hasSize(200).startsWith(0).endsWith(349).containsAll(numbers(200, 350));
        assertThat(objects("log")).containsAll(uploaded);
        soon().untilAsserted(() ->
                assertThat(cluster.page(1, "health")).contains("DOWN", "history of orders-0", "abandoned.txt"));
        Files.delete(objects("abandoned.txt").getFirst());
        soon().until(() -> cluster.page(1, "health").contains("UP"));
    }

    @Test
    void objectsOfALostManifestAreKeptUnlessAllTheirRecordsAreDeleted() throws Exception {
        backUpAt50AndUploadTo200();
        List<Path> later = objects("log").stream().skip(1).toList();
        restore();
        Files.delete(objects("manifest").getFirst());
        cluster.startAll();
        orders.write(10);

        deleteBefore(60);

        soon().until(() -> cluster.page(1, "health").contains("history of orders-0"));
        assertThat(objects("log")).isNotEmpty().isEqualTo(later);
    }

    @Test
    void tieringGoesOnWhenADeletionHasMissedItsCheckpoint() throws Exception {
        backUpAt50AndUploadTo200();
        orders.set("local.retention.ms=-2", "remote.log.copy.disable=true");
        orders.write(250);
        byte[] manifest = Files.readAllBytes(objects("manifest").getFirst());
        deleteBefore(420);
        Path folder = directory.resolve("node-1/orders-0");
        soon().until(() -> Files.notExists(folder.resolve("00000000000000000200.log")));
        cluster.stop(1);
        Files.write(objects("manifest").getFirst(), manifest);
        Files.writeString(directory.resolve("node-1/log-start-offset-checkpoint"), "0\n1\norders 0 0\n");
        cluster.startAll();

        orders.set("remote.log.copy.disable=false");
        orders.tier();

        assertThat(orders.read(420)).isEqualTo(numbers(420, 450));
    }

    @Test
    void theControllerNamesTheLogThatItLacksAndAnOperatorEndsTheWait() throws Exception {
        cluster = new RunningCluster(directory, 3, Map.of("highwater.http.port", "0"));
        orders = new TieredTopic(cluster.bootstrapServers(), "orders").create(1, 2, 3);
        orders.write(20);
        cluster.stop(1);
        cluster.close();
        delete(directory.resolve("node-2/orders-0"));
        // Simulate a power failure: node 3 cannot prove that its log is complete.
        Files.delete(directory.resolve("node-3/.kafka_cleanshutdown"));
        Files.deleteIfExists(directory.resolve("node-3/.highwater_running"));
        cluster.start(List.of(2, 3));

        soon().untilAsserted(() -> assertThat(cluster.page(2, "health") + cluster.page(3, "health"))
                .contains("orders-0", "waits for the logs of brokers [1]", "kafka-leader-election.sh"));
        orders.admin
                .electLeaders(ElectionType.UNCLEAN, Set.of(orders.partition))
                .all()
                .get();

        assertThat(orders.read(0)).isEqualTo(numbers(0, 20));
    }

    private void backUpAt50AndUploadTo200() throws Exception {
        var settings = new HashMap<>(TieredTopic.NODE);
        settings.put("highwater.remote.directory", directory.resolve("store").toString());
        settings.put("highwater.http.port", "0");
        cluster = new RunningCluster(directory, 1, settings);
        orders = new TieredTopic(cluster.bootstrapServers(), "orders").create(1);
        orders.write(50);
        orders.tier();
        cluster.stop(1);
        copy(directory.resolve("node-1"), directory.resolve("backup"));
        cluster.startAll();
        // With the short local retention, a segment could be rolled after a few records.
        orders.set("local.retention.ms=-2");
        orders.write(150);
        orders.tier();
    }

    private void restore() throws IOException {
        cluster.stop(1);
        delete(directory.resolve("node-1"));
        copy(directory.resolve("backup"), directory.resolve("node-1"));
    }

    private void deleteBefore(long offset) throws Exception {
        orders.admin
                .deleteRecords(Map.of(orders.partition, RecordsToDelete.beforeOffset(offset)))
                .all()
                .get();
        assertThat(orders.offset(OffsetSpec.earliest())).isEqualTo(offset);
    }

    private List<Path> objects(String ending) {
        Path root = directory.resolve("store");
        return new DirectoryStore(root)
                .list("topics/").stream()
                        .filter(key -> key.matches(".*" + ending))
                        .sorted()
                        .map(root::resolve)
                        .toList();
    }

    private static void copy(Path from, Path to) throws IOException {
        try (var paths = Files.walk(from)) {
            for (Path path : paths.toList()) {
                Files.copy(path, to.resolve(from.relativize(path)));
            }
        }
    }

    private static void delete(Path tree) throws IOException {
        try (var paths = Files.walk(tree)) {
            for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        }
    }
}
