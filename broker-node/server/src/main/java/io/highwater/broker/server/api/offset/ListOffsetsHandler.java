package io.highwater.broker.server.api.offset;

import static io.highwater.broker.core.controller.security.AclOperation.DESCRIBE;
import static io.highwater.broker.core.controller.security.ResourceType.TOPIC;

import io.highwater.broker.log.OffsetAndTimestamp;
import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.message.ListOffsetsRequest;
import io.highwater.broker.protocol.message.ListOffsetsRequest.ListOffsetsPartition;
import io.highwater.broker.protocol.message.ListOffsetsResponse;
import io.highwater.broker.protocol.message.ListOffsetsResponse.ListOffsetsPartitionResponse;
import io.highwater.broker.protocol.message.ListOffsetsResponse.ListOffsetsTopicResponse;
import io.highwater.broker.server.api.Api;
import io.highwater.broker.server.api.Call;
import io.highwater.broker.server.api.Handler;
import io.highwater.broker.server.api.PartitionQueries;
import io.highwater.broker.server.runtime.Node;
import io.highwater.broker.server.runtime.partition.Lookup;
import io.highwater.broker.server.runtime.partition.Partition;
import io.highwater.broker.server.runtime.partition.PartitionReader;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongToIntFunction;

/// Handles ListOffsets: returns a partition's start offset, its end offset, or the offset for a timestamp.
public final class ListOffsetsHandler implements Handler<ListOffsetsRequest, ListOffsetsResponse> {
    private static final Api<ListOffsetsRequest, ListOffsetsResponse> API =
            Api.of(ApiKey.LIST_OFFSETS, 1, 11, ListOffsetsRequest::read);

    private static final byte READ_COMMITTED = 1;
    private static final long UNKNOWN = -1;
    private static final short FIRST_WITH_EPOCH = 4;
    private static final short FIRST_WITH_NOT_AVAILABLE = 5;
    private static final int NO_EPOCH = -1;

    /// The special timestamps of ListOffsets, each with the version that introduced it.
    private enum Place {
        LATEST(-1, 1),
        EARLIEST(-2, 1),
        MAX_TIMESTAMP(-3, 7),
        EARLIEST_LOCAL(-4, 8),
        LATEST_TIERED(-5, 9),
        EARLIEST_PENDING_UPLOAD(-6, 11);

        private final long timestamp;
        private final int since;

        Place(long timestamp, int since) {
            this.timestamp = timestamp;
            this.since = since;
        }

        static Optional<Place> of(long timestamp, short version) {
            for (Place place : values()) {
                if (place.timestamp == timestamp && place.since <= version) {
                    return Optional.of(place);
                }
            }
            return Optional.empty();
        }
    }

    private final Node node;

    public ListOffsetsHandler(Node node) {
        this.node = node;
    }

    @Override
    public Api<ListOffsetsRequest, ListOffsetsResponse> api() {
        return API;
    }

    @Override
    public CompletionStage<ListOffsetsResponse> handle(Call call, ListOffsetsRequest request) {
        var questions = new PartitionQueries<ListOffsetsPartition>();
        request.topics().forEach(topic -> {
            questions.topic(topic.name());
            topic.partitions().forEach(asked -> questions.ask(asked.partitionIndex(), asked));
        });
        var repeated = questions.repeated();
        return questions
                .laterAnswers(
                        call,
                        node,
                        (id, asked) -> repeated.contains(id)
                                ? refusal(call, asked, ErrorCode.INVALID_REQUEST)
                                : find(call, id, asked, request.isolationLevel() == READ_COMMITTED),
                        (name, answers) ->
                                new ListOffsetsTopicResponse().name(name).partitions(answers))
                .thenApply(topics -> new ListOffsetsResponse().topics(topics));
    }

    private static ListOffsetsPartitionResponse answer(ListOffsetsPartition asked) {
        return new ListOffsetsPartitionResponse()
                .partitionIndex(asked.partitionIndex())
                .offset(UNKNOWN)
                .timestamp(UNKNOWN);
    }

    private static CompletionStage<ListOffsetsPartitionResponse> refusal(
            Call call, ListOffsetsPartition asked, ErrorCode error) {
        return CompletableFuture.completedFuture(answer(asked).errorCode(call.code(error)));
    }

    private CompletionStage<ListOffsetsPartitionResponse> find(
            Call call, TopicPartition id, ListOffsetsPartition asked, boolean committedOnly) {
        Optional<Place> place = Place.of(asked.timestamp(), call.version());
        if (!call.may(DESCRIBE, TOPIC, id.topic())) {
            return refusal(call, asked, ErrorCode.TOPIC_AUTHORIZATION_FAILED);
        }
        if (asked.timestamp() < 0 && place.isEmpty()) {
            return refusal(call, asked, ErrorCode.UNSUPPORTED_VERSION);
        }
        Partition partition = node.partitions().find(id);
        if (partition == null) {
            return refusal(call, asked, node.metadata().missing(id));
        }
        PartitionReader reader = partition.reader();
        ErrorCode error = reader.checkLeader(asked.currentLeaderEpoch());
        if (error != ErrorCode.NONE) {
            return refusal(call, asked, error);
        }
        long end = reader.end(committedOnly);
        boolean mayEndLater = reader.mayEndLater();
        return place.map(known -> find(partition, known, end))
                .orElseGet(() -> visible(reader.lookUp(asked.timestamp()), end))
                .thenApply(lookup -> mayEndLater && dependsOnEnd(place, lookup)
                        ? Lookup.failed(notAvailable(call.version()))
                        : lookup)
                .thenApply(lookup -> describe(call, asked, lookup));
    }

    private static CompletionStage<Lookup> find(Partition partition, Place place, long end) {
        PartitionReader reader = partition.reader();
        long start = partition.logStartOffset();
        long tieredEnd = partition.tiering().isEnabled()
                ? partition.tiering().remote().endOffset().orElse(UNKNOWN)
                : UNKNOWN;
        return switch (place) {
            case LATEST -> at(end, _ -> reader.latestEpoch());
            case EARLIEST -> at(start, _ -> reader.earliestEpoch());
            case EARLIEST_LOCAL -> at(partition.log().localStartOffset(), reader::epochOf);
            case LATEST_TIERED -> at(tieredEnd > start ? tieredEnd - 1 : UNKNOWN, reader::epochOf);
            case EARLIEST_PENDING_UPLOAD -> at(tieredEnd, reader::epochOf);
            case MAX_TIMESTAMP -> visible(reader.lookUpMaxTimestamp(), end);
        };
    }

    private static CompletionStage<Lookup> at(long offset, LongToIntFunction epoch) {
        return CompletableFuture.completedFuture(Lookup.of(
                offset == UNKNOWN
                        ? Optional.empty()
                        : Optional.of(new OffsetAndTimestamp(offset, UNKNOWN, epoch.applyAsInt(offset)))));
    }

    /// Hides a result at or beyond `end`, which consumers cannot read yet.
    private static CompletionStage<Lookup> visible(CompletionStage<Lookup> search, long end) {
        return search.thenApply(lookup ->
                new Lookup(lookup.error(), lookup.found().filter(record -> record.offset() < end)));
    }

    /// Whether the result depends on the end offset, which must never appear to decrease. A miss may lie beyond it.
    private static boolean dependsOnEnd(Optional<Place> place, Lookup lookup) {
        return place.equals(Optional.of(Place.LATEST))
                || (lookup.error() == ErrorCode.NONE && lookup.found().isEmpty());
    }

    private static ErrorCode notAvailable(short version) {
        return version >= FIRST_WITH_NOT_AVAILABLE ? ErrorCode.OFFSET_NOT_AVAILABLE : ErrorCode.LEADER_NOT_AVAILABLE;
    }

    private static ListOffsetsPartitionResponse describe(Call call, ListOffsetsPartition asked, Lookup lookup) {
        ListOffsetsPartitionResponse answer = answer(asked).errorCode(call.code(lookup.error()));
        lookup.found()
                .ifPresent(record -> answer.offset(record.offset())
                        .timestamp(record.timestamp())
                        .leaderEpoch(call.version() >= FIRST_WITH_EPOCH ? record.leaderEpoch() : NO_EPOCH));
        return answer;
    }
}
