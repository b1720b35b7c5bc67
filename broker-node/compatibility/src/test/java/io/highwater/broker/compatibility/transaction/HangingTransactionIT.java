package io.highwater.broker.compatibility.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.compatibility.BrokerProcess;
import io.highwater.broker.compatibility.Command;
import io.highwater.broker.compatibility.RawConnection;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.ProduceResponse;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Checks that `kafka-transactions.sh` aborts a hanging transaction, opened by a late batch without verification.
@Tag("full")
class HangingTransactionIT {
    private BrokerProcess broker;

    @Test
    void theToolFindsAndAbortsIt(@TempDir Path directory) throws Exception {
        try (var started = BrokerProcess.start(directory, "transaction.partition.verification.enable=false");
                var admin = Admin.create(Map.of("bootstrap.servers", started.bootstrapServers()))) {
            broker = started;
            admin.createTopics(List.of(new NewTopic("events", 1, (short) 1)))
                    .all()
                    .get();
            sendLateBatch();

            assertThat(findHanging()).contains("4711");
            assertThat(broker.metric("highwater_last_stable_offset_lag_records"))
                    .isEqualTo(1);

            tool("abort --topic events --partition 0 --start-offset 0");

            assertThat(findHanging()).doesNotContain("4711");
            assertThat(broker.metric("highwater_last_stable_offset_lag_records"))
                    .isZero();
        }
    }

    private void sendLateBatch() throws IOException {
        var records = MemoryRecords.withTransactionalRecords(
                Compression.NONE, 4711, (short) 0, 0, new SimpleRecord(new byte[1]));
        var request = new ProduceRequestData()
                .setTransactionalId("gone")
                .setAcks((short) -1)
                .setTimeoutMs(10_000);
        request.topicData()
                .add(new ProduceRequestData.TopicProduceData()
                        .setName("events")
                        .setPartitionData(List.of(new ProduceRequestData.PartitionProduceData().setRecords(records))));
        try (var connection = new RawConnection(broker.bootstrapServers())) {
            ProduceResponse response = connection.ask(new ProduceRequest(request, (short) 9));
            assertThat(response.errorCounts()).containsOnlyKeys(Errors.NONE);
        }
    }

    private String findHanging() throws InterruptedException {
        return tool("find-hanging --topic events --max-transaction-timeout 0");
    }

    private String tool(String arguments) throws InterruptedException {
        return Command.kafka(
                        "org.apache.kafka.tools.TransactionsCommand",
                        "--bootstrap-server %s %s"
                                .formatted(broker.bootstrapServers(), arguments)
                                .split(" "))
                .succeeded()
                .output();
    }
}
