package io.highwater.broker.server.api.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.core.limit.Budget;
import io.highwater.broker.core.limit.Usage;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.protocol.message.FetchRequest;
import io.highwater.broker.protocol.message.FetchResponse;
import io.highwater.broker.protocol.wire.BufferRecords;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FetchSessionCacheTest {
    private static final Uuid TOPIC = new Uuid(1, 2);
    private static final short VERSION = 17;
    private static final long LATER = 200_000;

    private static final int UNREADABLE = 999;
    private static final FetchSessionCache.Reader SHOP =
            new FetchSessionCache.Reader("shop", key -> key.partition() != UNREADABLE);
    private static final FetchSessionCache.Reader OTHER = new FetchSessionCache.Reader("other", _ -> true);

    private final Budget memory = new Budget(10_000, Usage.UNWATCHED);
    private final FetchSessionCache sessions = new FetchSessionCache(Runnable::run, 2, memory, new SplittableRandom(1));

    @Test
    void nothingIsKeptForAPartitionThatTheClientCannotRead() {
        assertThat(sessions.begin(request(0, 0, 0, UNREADABLE), VERSION, SHOP, 0)
                        .sessionId())
                .isZero();
        int id = sessions.begin(request(0, 0, 0), VERSION, SHOP, 0).sessionId();

        assertThat(sessions.begin(request(id, 1, UNREADABLE), VERSION, SHOP, 0).sessionId())
                .isZero();
        assertThat(memory.heldBy("shop")).isZero();
    }

    @Test
    void aUserWithoutRoomFetchesWithoutASession() {
        var context = sessions.begin(request(0, 0, IntStream.range(0, 40).toArray()), VERSION, SHOP, 0);

        assertThat(context.sessionId()).isZero();
        assertThat(partitions(context)).hasSize(40);
    }

    @Test
    void aUserWithAllSlotsGivesOneToAnother() {
        int oldest = sessions.begin(request(0, 0, 0), VERSION, SHOP, 0).sessionId();
        int newest = sessions.begin(request(0, 0, 0), VERSION, SHOP, 1).sessionId();

        assertThat(sessions.begin(request(0, 0, 0), VERSION, OTHER, 2).sessionId())
                .isPositive();
        assertThat(sessions.begin(request(oldest, 1), VERSION, SHOP, 3).error())
                .isEqualTo(ErrorCode.FETCH_SESSION_ID_NOT_FOUND);
        assertThat(sessions.begin(request(newest, 1), VERSION, OTHER, 3).error())
                .isEqualTo(ErrorCode.FETCH_SESSION_ID_NOT_FOUND);
        assertThat(sessions.begin(request(newest, 1), VERSION, SHOP, 3).error()).isEqualTo(ErrorCode.NONE);
    }

    @Test
    void aFirstRequestOpensASessionAndNamesEverything() {
        var context = sessions.begin(request(0, 0, 0, 1), VERSION, SHOP, 0);

        assertThat(context.error()).isEqualTo(ErrorCode.NONE);
        assertThat(context.sessionId()).isPositive();
        assertThat(context.full()).isTrue();
        assertThat(partitions(context)).containsExactly(0, 1);
    }

    @Test
    void aLaterRequestNamesOnlyWhatChanged() {
        int id = sessions.begin(request(0, 0, 0, 1), VERSION, SHOP, 0).sessionId();

        var context = sessions.begin(request(id, 1, 2), VERSION, SHOP, 0);

        assertThat(context.full()).isFalse();
        assertThat(partitions(context)).containsExactly(0, 1, 2);
    }

    @Test
    void forgottenPartitionsAreNotReadAnyMore() {
        int id = sessions.begin(request(0, 0, 0, 1), VERSION, SHOP, 0).sessionId();
        var request = request(id, 1);
        request.forgottenTopicsData()
                .add(new FetchRequest.ForgottenTopic().topicId(TOPIC).partitions(new ArrayList<>(List.of(0))));

        assertThat(partitions(sessions.begin(request, VERSION, SHOP, 0))).containsExactly(1);
    }

    @Test
    void aSessionThatReadsNothingAnyMoreIsClosed() {
        int id = sessions.begin(request(0, 0, 0), VERSION, SHOP, 0).sessionId();
        var request = request(id, 1);
        request.forgottenTopicsData()
                .add(new FetchRequest.ForgottenTopic().topicId(TOPIC).partitions(new ArrayList<>(List.of(0))));

        assertThat(sessions.begin(request, VERSION, SHOP, 0).sessionId()).isZero();
        assertThat(sessions.size()).isZero();
    }

    @Test
    void aRequestOutOfTurnIsRefused() {
        int id = sessions.begin(request(0, 0, 0), VERSION, SHOP, 0).sessionId();

        assertThat(sessions.begin(request(id, 2), VERSION, SHOP, 0).error())
                .isEqualTo(ErrorCode.INVALID_FETCH_SESSION_EPOCH);
        assertThat(sessions.begin(request(id, 1), VERSION, SHOP, 0).error()).isEqualTo(ErrorCode.NONE);
    }

    @Test
    void anUnknownSessionIsRefused() {
        assertThat(sessions.begin(request(4711, 1), VERSION, SHOP, 0).error())
                .isEqualTo(ErrorCode.FETCH_SESSION_ID_NOT_FOUND);
    }

    @Test
    void aSessionByIdCannotGoOnByName() {
        int id = sessions.begin(request(0, 0, 0), VERSION, SHOP, 0).sessionId();

        assertThat(sessions.begin(request(id, 1), (short) 12, SHOP, 0).error())
                .isEqualTo(ErrorCode.FETCH_SESSION_TOPIC_ID_ERROR);
    }

    @Test
    void theLastEpochEndsTheSessionAndIsAnsweredInFull() {
        int id = sessions.begin(request(0, 0, 0), VERSION, SHOP, 0).sessionId();

        var context = sessions.begin(request(id, -1, 0), VERSION, SHOP, 0);

        assertThat(context.sessionId()).isZero();
        assertThat(context.full()).isTrue();
        assertThat(sessions.size()).isZero();
    }

    @Test
    void whenAllSlotsAreTakenTheRequestStandsForItself() {
        sessions.begin(request(0, 0, 0), VERSION, SHOP, 0);
        sessions.begin(request(0, 0, 0), VERSION, SHOP, 0);

        var context = sessions.begin(request(0, 0, 0), VERSION, SHOP, 0);

        assertThat(context.error()).isEqualTo(ErrorCode.NONE);
        assertThat(context.sessionId()).isZero();
    }

    @Test
    void aSessionThatWasLongUnusedMakesRoom() {
        int old = sessions.begin(request(0, 0, 0), VERSION, SHOP, 0).sessionId();
        sessions.begin(request(0, 0, 0), VERSION, SHOP, LATER);

        assertThat(sessions.begin(request(0, 0, 0), VERSION, SHOP, LATER).sessionId())
                .isPositive();
        assertThat(sessions.begin(request(old, 1), VERSION, SHOP, LATER).error())
                .isEqualTo(ErrorCode.FETCH_SESSION_ID_NOT_FOUND);
    }

    @Test
    void onlyNewsIsTold() {
        var session = new FetchSession(Runnable::run, 1, true, 0);
        var key = new FetchTarget.Key("", TOPIC, 0);
        session.update(List.of(new FetchTarget(key, 0, 100, -1, -1)), List.of());
        var entry = session.takeDue().getFirst();

        assertThat(entry.isNews(data(5, 0))).isTrue();
        assertThat(entry.isNews(data(5, 0))).isFalse();
        assertThat(entry.isNews(data(6, 0))).isTrue();
        assertThat(entry.isNews(data(6, 10))).isTrue();
        assertThat(entry.isNews(data(6, 0))).isFalse();
        assertThat(entry.isNews(data(-1, 0).errorCode(ErrorCode.NOT_LEADER_OR_FOLLOWER.code())))
                .isTrue();
        assertThat(entry.isNews(data(6, 0))).isTrue();
    }

    @Test
    void aPartitionIsReadAgainOnlyAfterItsReportOrANewPosition() {
        var session = sessions.begin(request(0, 0, 0, 1, 2), VERSION, SHOP, 0).session();
        var entries = session.takeDue();
        assertThat(partitions(sessions.begin(request(session.id(), 1), VERSION, SHOP, 0)))
                .isEmpty();

        entries.get(2).wake();

        assertThat(partitions(sessions.begin(request(session.id(), 2, 0), VERSION, SHOP, 0)))
                .containsExactly(2, 0);
    }

    private static FetchResponse.PartitionData data(long highWatermark, int bytes) {
        return new FetchResponse.PartitionData()
                .highWatermark(highWatermark)
                .logStartOffset(0)
                .records(new BufferRecords(Unpooled.buffer().writeZero(bytes)));
    }

    private static List<Integer> partitions(FetchSessionCache.Context context) {
        return context.session().takeDue().stream()
                .map(entry -> entry.target().key().partition())
                .toList();
    }

    private static FetchRequest request(int sessionId, int epoch, int... partitions) {
        var request = new FetchRequest().sessionId(sessionId).sessionEpoch(epoch);
        if (partitions.length > 0) {
            var topic = new FetchRequest.FetchTopic().topicId(TOPIC);
            Arrays.stream(partitions)
                    .forEach(partition -> topic.partitions()
                            .add(new FetchRequest.FetchPartition()
                                    .partition(partition)
                                    .partitionMaxBytes(100)));
            request.topics().add(topic);
        }
        return request;
    }
}
