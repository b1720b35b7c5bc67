package io.highwater.broker.simulation;

import io.highwater.broker.core.controller.image.ConfigResource;
import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.message.CreateTopicsRequest;
import io.highwater.broker.protocol.message.FetchRequest;
import io.highwater.broker.protocol.message.FetchResponse;
import io.highwater.broker.protocol.message.IncrementalAlterConfigsRequest;
import io.highwater.broker.protocol.message.IncrementalAlterConfigsResponse;
import io.highwater.broker.protocol.record.RecordBatch;
import io.highwater.broker.protocol.record.RecordBatches;
import io.highwater.broker.protocol.wire.BufferRecords;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;

/// Adds a share group to another workload. Every committed record must finally be accepted or dead-lettered.
final class ShareWorkload implements Workload {
    static final String GROUP = "queue";

    private static final TopicPartition DEAD_LETTERS = new TopicPartition("dlq.queue", 0);

    private final Workload writers;
    private final Simulation simulation;
    private final List<SimulatedNode> nodes;
    private final List<TopicPartition> partitions;
    private final SplittableRandom random;
    private final ShareHistory history = new ShareHistory();
    private long nextDeadLetter;

    ShareWorkload(
            Workload writers,
            Simulation simulation,
            List<SimulatedNode> nodes,
            List<TopicPartition> partitions,
            SplittableRandom random) {
        this.writers = writers;
        this.simulation = simulation;
        this.nodes = nodes;
        this.partitions = partitions;
        this.random = random;
    }

    @Override
    public void prepare() {
        var optIn = new CreateTopicsRequest.CreatableTopicConfig()
                .name("errors.deadletterqueue.group.enable")
                .value("true");
        simulation.createTopic(new CreateTopicsRequest.CreatableTopic()
                .name(DEAD_LETTERS.topic())
                .numPartitions(1)
                .configs(List.of(optIn)));
        configure(List.of(
                setting("share.auto.offset.reset", "earliest"),
                setting("share.isolation.level", "read_committed"),
                setting("errors.deadletterqueue.topic.name", DEAD_LETTERS.topic()),
                setting("errors.deadletterqueue.copy.record.enable", "true"),
                setting("highwater.share.release.backoff.ms", random.nextBoolean() ? "0" : "20")));
    }

    @Override
    public void begin() {
        writers.begin();
        for (int member = random.nextInt(2, 5); member > 0; member--) {
            simulation.begin(
                    new ShareMember("s" + member, partitions, history, simulation, nodes, random.split())::run);
        }
    }

    private static IncrementalAlterConfigsRequest.AlterableConfig setting(String name, String value) {
        return new IncrementalAlterConfigsRequest.AlterableConfig().name(name).value(value);
    }

    private void configure(List<IncrementalAlterConfigsRequest.AlterableConfig> settings) {
        var admin = new Client("admin", simulation);
        var group = ConfigResource.group(GROUP);
        var request = new IncrementalAlterConfigsRequest()
                .resources(List.of(new IncrementalAlterConfigsRequest.AlterConfigsResource()
                        .resourceType(group.type().id())
                        .resourceName(GROUP)
                        .configs(settings)));
        while (nodes.stream()
                .map(SimulatedNode::broker)
                .anyMatch(broker -> broker == null
                        || broker.parts().metadata().image().config(group).isEmpty())) {
            try {
                admin.ask(
                        simulation.anyNode(),
                        ApiKey.INCREMENTAL_ALTER_CONFIGS,
                        1,
                        request,
                        IncrementalAlterConfigsResponse::read,
                        5_000);
            } catch (Client.NoAnswerException _) {
                // The node may not have started yet; retry.
            }
            simulation.fibers().sleepMs(20);
        }
    }

    /// Waits until every committed record is handled. If one is lost, the run times out.
    @Override
    public void audit() {
        writers.audit();
        var line = new LeaderLine("admin", DEAD_LETTERS, simulation);
        var committed = Set.copyOf(values());
        while (!history.isComplete(committed)) {
            readDeadLetters(line);
            line.forget();
            line.backOff();
        }
    }

    private void readDeadLetters(LeaderLine line) {
        var wanted =
                new FetchRequest.FetchPartition().fetchOffset(nextDeadLetter).partitionMaxBytes(Integer.MAX_VALUE);
        var request = new FetchRequest()
                .topics(List.of(new FetchRequest.FetchTopic()
                        .topicId(line.leader().topicId())
                        .partitions(List.of(wanted))));
        try {
            FetchResponse response =
                    Fibers.await(line.send(line.leader().node(), ApiKey.FETCH, 17, request, FetchResponse::read));
            if (response.responses().getFirst().partitions().getFirst().records() instanceof BufferRecords(var bytes)) {
                for (RecordBatch batch : RecordBatches.of(bytes)) {
                    batch.records()
                            .forEachRemaining(letter ->
                                    history.wasHandled(Payloads.text(Objects.requireNonNull(letter.value()))));
                    nextDeadLetter = batch.nextOffset();
                    simulation.reached(Situation.DEAD_LETTER_READ);
                }
            }
        } catch (Client.NoAnswerException _) {
            // The leader may have changed; retry.
        }
    }

    @Override
    public int records() {
        return writers.records();
    }

    @Override
    public List<String> values() {
        return writers.values();
    }
}
