package io.highwater.broker.simulation;

import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.message.InitProducerIdRequest;
import io.highwater.broker.protocol.message.InitProducerIdResponse;
import io.highwater.broker.protocol.message.ProduceResponse;
import io.highwater.broker.protocol.record.Compression;
import io.highwater.broker.protocol.record.RecordBatchBuilder;
import io.highwater.broker.simulation.Copies.Copy;
import io.highwater.broker.simulation.History.Value;
import java.util.HashSet;
import java.util.Set;
import java.util.random.RandomGenerator;

/// An idempotent producer that restarts after a few records, and after every full cluster outage. After a restore, it
/// gets previously used producer ids, and sends sequence numbers that are already in the object store.
final class RestartedProducer {
    private static final int RECORDS_OF_AN_ID = 4;

    private final TopicPartition partition;
    private final Simulation simulation;
    private final RandomGenerator random;
    private final LeaderLine line;
    private final Set<Copy> acknowledged = new HashSet<>();
    private int restarts;
    private long nextNumber;
    private boolean isStopping;
    private boolean isFinished;

    RestartedProducer(TopicPartition partition, Simulation simulation, RandomGenerator random) {
        this.partition = partition;
        this.simulation = simulation;
        this.random = random;
        this.line = new LeaderLine(Tiering.WRITER, partition, simulation);
    }

    TopicPartition partition() {
        return partition;
    }

    /// Returns the records acknowledged since the last [#restart].
    Set<Copy> acknowledged() {
        return acknowledged;
    }

    /// Restarts the producer, abandoning the record in flight.
    void restart() {
        restarts++;
        acknowledged.clear();
    }

    /// Stops the producer after one more record, which commits all earlier ones. Waits on a fiber.
    void finish() {
        isStopping = true;
        while (!isFinished) {
            simulation.fibers().sleepMs(20);
        }
    }

    /// Produces until [#finish] is called, on a fiber.
    void run() {
        while (!isStopping || acknowledged.isEmpty()) {
            try {
                write(restarts);
            } catch (Client.NoAnswerException _) {
                // The outcome of the last record stays unknown.
            }
            line.forget();
            line.backOff();
        }
        isFinished = true;
    }

    private void write(int restartsBefore) {
        Topology.Leader leader = line.leader();
        var question = new InitProducerIdRequest().transactionalId(null).transactionTimeoutMs(Integer.MAX_VALUE);
        var id = Fibers.await(
                line.send(leader.node(), ApiKey.INIT_PRODUCER_ID, 4, question, InitProducerIdResponse::read));
        for (int sequence = 0;
                sequence < RECORDS_OF_AN_ID && id.errorCode() == 0 && restarts == restartsBefore;
                sequence++) {
            var value = new Value(partition.topic(), nextNumber++);
            var batch =
                    new RecordBatchBuilder(Compression.NONE).producer(id.producerId(), id.producerEpoch(), sequence);
            batch.append(simulation.wallClockMs(), null, Payloads.of(value.toString(), 0));
            var answer = Fibers.await(line.send(
                            leader.node(),
                            ApiKey.PRODUCE,
                            13,
                            Producer.request(batch, partition, leader),
                            ProduceResponse::read))
                    .responses()
                    .getFirst()
                    .partitionResponses()
                    .getFirst();
            if (answer.errorCode() != 0 || restarts != restartsBefore) {
                return;
            }
            simulation.note("%s acknowledged at %s", value, answer.baseOffset());
            acknowledged.add(new Copy(answer.baseOffset(), value));
            simulation.fibers().sleepMs(random.nextInt(1, 100));
        }
    }
}
