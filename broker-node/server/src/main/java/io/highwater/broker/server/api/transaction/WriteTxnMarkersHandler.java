package io.highwater.broker.server.api.transaction;

import io.highwater.broker.core.transaction.TransactionVersion;
import io.highwater.broker.core.transaction.TxnMarker;
import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ProducerIdAndEpoch;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.message.WriteTxnMarkersRequest;
import io.highwater.broker.protocol.message.WriteTxnMarkersRequest.WritableTxnMarker;
import io.highwater.broker.protocol.message.WriteTxnMarkersResponse;
import io.highwater.broker.protocol.message.WriteTxnMarkersResponse.WritableTxnMarkerPartitionResult;
import io.highwater.broker.protocol.message.WriteTxnMarkersResponse.WritableTxnMarkerResult;
import io.highwater.broker.protocol.message.WriteTxnMarkersResponse.WritableTxnMarkerTopicResult;
import io.highwater.broker.server.api.Api;
import io.highwater.broker.server.api.Call;
import io.highwater.broker.server.api.Handler;
import io.highwater.broker.server.runtime.shard.ScatterGather;
import io.highwater.broker.server.runtime.transaction.TransactionMarkerChannel;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.CompletionStage;

/// Handles WriteTxnMarkers on partition leaders, from a coordinator or an operator who aborts a hanging transaction.
public final class WriteTxnMarkersHandler implements Handler<WriteTxnMarkersRequest, WriteTxnMarkersResponse> {
    private static final Api<WriteTxnMarkersRequest, WriteTxnMarkersResponse> API =
            Api.of(ApiKey.WRITE_TXN_MARKERS, 1, 2, WriteTxnMarkersRequest::read);

    private final TransactionMarkerChannel markers;

    public WriteTxnMarkersHandler(TransactionMarkerChannel markers) {
        this.markers = markers;
    }

    @Override
    public Api<WriteTxnMarkersRequest, WriteTxnMarkersResponse> api() {
        return API;
    }

    @Override
    public CompletionStage<WriteTxnMarkersResponse> handle(Call call, WriteTxnMarkersRequest request) {

        return ScatterGather.gather(call.shard(), request.markers(), _ -> call.shard(), asked -> write(call, asked))
                .thenApply(new WriteTxnMarkersResponse()::markers);
    }

    private CompletionStage<WritableTxnMarkerResult> write(Call call, WritableTxnMarker asked) {
        var marker = new TxnMarker(
                new ProducerIdAndEpoch(asked.producerId(), asked.producerEpoch()),
                asked.transactionResult(),
                TransactionVersion.of(asked.transactionVersion()));
        List<TopicPartition> targets = asked.topics().stream()
                .flatMap(topic ->
                        topic.partitionIndexes().stream().map(index -> new TopicPartition(topic.name(), index)))
                .distinct()
                .toList();
        return markers.write(call.shard(), marker, asked.coordinatorEpoch(), targets)
                .thenApply(errors -> {
                    var topics = new LinkedHashMap<String, WritableTxnMarkerTopicResult>();
                    errors.forEach((id, error) -> topics.computeIfAbsent(
                                    id.topic(), name -> new WritableTxnMarkerTopicResult().name(name))
                            .partitions()
                            .add(new WritableTxnMarkerPartitionResult()
                                    .partitionIndex(id.partition())
                                    .errorCode(call.code(error))));
                    return new WritableTxnMarkerResult()
                            .producerId(asked.producerId())
                            .topics(List.copyOf(topics.values()));
                });
    }
}
