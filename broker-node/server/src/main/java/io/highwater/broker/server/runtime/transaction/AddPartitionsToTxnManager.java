package io.highwater.broker.server.runtime.transaction;

import io.highwater.broker.core.transaction.TransactionVersion;
import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.ProducerIdAndEpoch;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.message.AddPartitionsToTxnRequest;
import io.highwater.broker.protocol.message.AddPartitionsToTxnResponse;
import io.highwater.broker.server.runtime.cluster.MetadataCache;
import io.highwater.broker.server.runtime.partition.Partition;
import io.highwater.broker.server.runtime.partition.TransactionVerifier;
import io.highwater.broker.server.runtime.peer.PeerRequest;
import io.highwater.broker.server.runtime.peer.Peers;
import io.highwater.broker.server.runtime.shard.Shard;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/// Sends AddPartitionsToTxn for this node's partition leaders to local or remote transaction coordinators.
///
/// Thread-safety: any shard.
public final class AddPartitionsToTxnManager {
    private static final int TIMEOUT_MS = 3_000;

    private final int nodeId;
    private final TransactionCoordinatorService transactions;
    private final MetadataCache metadata;
    private final Peers peers;

    public AddPartitionsToTxnManager(
            int nodeId, TransactionCoordinatorService transactions, MetadataCache metadata, Peers peers) {
        this.nodeId = nodeId;
        this.transactions = transactions;
        this.metadata = metadata;
        this.peers = peers;
    }

    /// Creates the verifier for one request. Partitions that enlist together on a shard share one coordinator
    /// request.
    ///
    /// @param forClient maps the coordinator's error to one that the client expects for its request
    public TransactionVerifier of(
            String transactionalId, TransactionVersion version, UnaryOperator<ErrorCode> forClient) {
        return new OfRequest(transactionalId, version, forClient);
    }

    /// Checks with the coordinator that the producer id belongs to the transactional id, without changing anything.
    /// Completes with `NONE`, `INVALID_PRODUCER_ID_MAPPING`, or a retriable error.
    ///
    /// @param partition any existing partition
    public CompletionStage<ErrorCode> checkProducerId(
            Shard home, String transactionalId, ProducerIdAndEpoch producer, TopicPartition partition) {
        return new OfRequest(transactionalId, TransactionVersion.V1, UnaryOperator.identity())
                .ask(new Asker(home, producer), List.of(partition))
                .exceptionally(_ -> Map.of())
                .thenApply(errors -> switch (errors.getOrDefault(partition, ErrorCode.COORDINATOR_NOT_AVAILABLE)) {
                    // The coordinator checks the epoch and state only if the producer id matches.
                    case NONE, PRODUCER_FENCED, CONCURRENT_TRANSACTIONS, TRANSACTION_ABORTABLE -> ErrorCode.NONE;
                    case INVALID_PRODUCER_ID_MAPPING -> ErrorCode.INVALID_PRODUCER_ID_MAPPING;
                    default -> ErrorCode.COORDINATOR_NOT_AVAILABLE;
                });
    }

    private record Asker(Shard shard, ProducerIdAndEpoch producer) {}

    private record Question(Set<TopicPartition> partitions, CompletableFuture<Map<TopicPartition, ErrorCode>> answer) {}

    private final class OfRequest implements TransactionVerifier {
        private final String id;
        private final TransactionVersion version;
        private final UnaryOperator<ErrorCode> forClient;

        /// The requests that are not sent yet; each entry is accessed only on the shard in its key.
        private final Map<Asker, Question> unsent = new ConcurrentHashMap<>();

        OfRequest(String id, TransactionVersion version, UnaryOperator<ErrorCode> forClient) {
            this.id = id;
            this.version = version;
            this.forClient = forClient;
        }

        @Override
        public TransactionVersion version() {
            return version;
        }

        @Override
        public CompletionStage<ErrorCode> enlist(ProducerIdAndEpoch producer, Partition partition) {
            if (version == TransactionVersion.V1
                    && !transactions.setup().verifies().getAsBoolean()) {
                return CompletableFuture.completedFuture(ErrorCode.NONE);
            }
            Question question = unsent.computeIfAbsent(new Asker(partition.shard(), producer), this::askSoon);
            question.partitions().add(partition.id());
            return question.answer()
                    .thenApply(errors ->
                            forClient.apply(errors.getOrDefault(partition.id(), ErrorCode.COORDINATOR_NOT_AVAILABLE)));
        }

        private Question askSoon(Asker asker) {
            var partitions = new LinkedHashSet<TopicPartition>();
            return new Question(
                    partitions,
                    CompletableFuture.runAsync(() -> unsent.remove(asker), asker.shard())
                            .thenCompose(_ -> ask(asker, List.copyOf(partitions)))
                            .exceptionally(_ -> Map.of()));
        }

        private CompletionStage<Map<TopicPartition, ErrorCode>> ask(Asker asker, List<TopicPartition> partitions) {
            boolean verifyOnly = version == TransactionVersion.V1;
            int coordinator = transactions.coordinators().nodeOf(id);
            if (coordinator == nodeId) {
                return verifyOnly
                        ? transactions.verify(id, asker.producer(), partitions)
                        : transactions.addPartitions(id, asker.producer(), partitions, version);
            }
            var asked = new AddPartitionsToTxnRequest.AddPartitionsToTxnTransaction()
                    .transactionalId(id)
                    .producerId(asker.producer().id())
                    .producerEpoch(asker.producer().epoch())
                    .verifyOnly(verifyOnly);
            TopicPartition.byTopic(partitions)
                    .forEach((topic, indexes) -> asked.topics()
                            .add(new AddPartitionsToTxnRequest.AddPartitionsToTxnTopic()
                                    .name(topic)
                                    .partitions(indexes)));
            var request = new PeerRequest<>(
                    ApiKey.ADD_PARTITIONS_TO_TXN,
                    AddPartitionsToTxnRequest.HIGHEST_VERSION,
                    new AddPartitionsToTxnRequest().transactions(List.of(asked)),
                    AddPartitionsToTxnResponse::read,
                    TIMEOUT_MS);
            return metadata.peer(coordinator)
                    .map(peer -> peers.ask(asker.shard(), peer, request).thenApply(AddPartitionsToTxnManager::results))
                    .orElseGet(() -> CompletableFuture.completedFuture(Map.of()));
        }
    }

    private static Map<TopicPartition, ErrorCode> results(AddPartitionsToTxnResponse response) {
        var results = new HashMap<TopicPartition, ErrorCode>();
        for (var topic : response.resultsByTransaction().getFirst().topicResults()) {
            for (var partition : topic.resultsByPartition()) {
                results.put(
                        new TopicPartition(topic.name(), partition.partitionIndex()),
                        ErrorCode.of(partition.partitionErrorCode()));
            }
        }
        // The coordinator does not know a new topic yet. For the other partitions, clients would not retry this error.
        results.values().removeIf(ErrorCode.OPERATION_NOT_ATTEMPTED::equals);
        return results;
    }
}
