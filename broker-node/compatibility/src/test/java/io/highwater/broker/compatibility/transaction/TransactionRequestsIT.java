package io.highwater.broker.compatibility.transaction;

import io.highwater.broker.compatibility.RawConnection;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Compares the responses to random valid and invalid requests of both transaction protocols with Apache Kafka's.
@Tag("full")
class TransactionRequestsIT {
    private static final int WALKS = Integer.getInteger("transactions.walks", 60);
    private static final int STEPS = 20;

    @Test
    void everyRequestInEveryStateIsAnsweredAsByApacheKafka(@TempDir Path directory) throws Exception {
        var transcript = new ArrayList<String>();
        try (var subject = new Subject(directory, 1);
                Admin admin = subject.admin()) {
            Uuid topicId = admin.createTopics(List.of(new NewTopic(RequestWalk.TOPIC, WALKS, (short) 1)))
                    .topicId(RequestWalk.TOPIC)
                    .get();
            // Wait until the transaction and group coordinators are available.
            admin.fenceProducers(List.of("first")).all().get();
            admin.listConsumerGroupOffsets("first").all().get();
            try (var connection = new RawConnection(subject.bootstrapServers())) {
                for (int seed = 0; seed < WALKS; seed++) {
                    transcript.addAll(new RequestWalk(connection, topicId, seed).take(STEPS));
                }
            }
        }
        Subject.isAsRecorded("requests", transcript);
    }
}
