package io.highwater.broker.core.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.core.limit.Usage;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.ProducerIdAndEpoch;
import io.highwater.broker.protocol.TopicPartition;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests states that take too long to reach with a client: epoch exhaustion, expiry and full tables.
class TransactionCoordinatorTest {
    private static final TransactionSettings SETTINGS = new TransactionSettings(10_000, 10_000);
    private static final List<TopicPartition> PARTITIONS = List.of(new TopicPartition("t", 0));
    private static final int TIMEOUT_MS = 1_000;

    private final List<TransactionRecord> log = new ArrayList<>();
    private TransactionCoordinator coordinator = newCoordinator();
    private TransactionVersion version = TransactionVersion.V2;
    private long nowMs;
    private long clockAheadMs;
    private long producerIds;

    @Test
    void aCommitInTheLastEpochGivesANewProducerIdAlsoWhenItIsRepeatedAfterAFailOver() {
        var last = inLastEpoch();
        add("id", last);

        var grant = commit(last);
        failOver();

        assertThat(writeMarkers())
                .containsExactly(new TxnMarker(new ProducerIdAndEpoch(last.id(), Short.MAX_VALUE), true, version));
        assertThat(grant.producer().id()).isGreaterThan(last.id());
        assertThat(commit(last)).isEqualTo(grant);
        assertThat(add("id", last)).isEqualTo(ErrorCode.INVALID_PRODUCER_ID_MAPPING);
        assertThat(add("id", grant.producer())).isEqualTo(ErrorCode.NONE);
    }

    @ParameterizedTest
    @EnumSource
    void aTimeOutInTheLastEpochFencesAndTheIdGoesOn(TransactionVersion ofCluster) {
        version = ofCluster;
        var last = inLastEpoch();
        add("id", last);
        assertThat(coordinator.timedOut(TIMEOUT_MS)).isEmpty();

        nowMs = TIMEOUT_MS + 1;
        coordinator.abortTimedOut("id", context());

        assertThat(writeMarkers())
                .containsExactly(new TxnMarker(new ProducerIdAndEpoch(last.id(), Short.MAX_VALUE), false, version));
        assertThat(commit(last).error()).isNotEqualTo(ErrorCode.NONE);
        assertThat(init("id").producer().id()).isGreaterThan(last.id());
    }

    @ParameterizedTest
    @ValueSource(longs = {1_000_000, -1_000_000})
    void aClockThatIsSetMovesStoredTimesAndNoDeadline(long stepMs) {
        clockAheadMs = 5_000_000;
        add("before", init("before").producer());
        clockAheadMs += stepMs;
        assertThat(coordinator.timedOut(TIMEOUT_MS)).isEmpty();
        assertThat(coordinator.timedOut(TIMEOUT_MS + 1)).containsExactly("before");

        init("idle");
        add("after", init("after").producer());
        failOver();
        coordinator.expireIds(nowMs);

        assertThat(ids()).contains("idle");
        assertThat(coordinator.describe("after").orElseThrow().transactionStartTimeMs())
                .isEqualTo(clockAheadMs);
        assertThat(coordinator.timedOut(TIMEOUT_MS)).doesNotContain("after");
        assertThat(coordinator.timedOut(TIMEOUT_MS + 1)).contains("after");
    }

    @Test
    void idleIdsExpireAndOpenTransactionsDoNot() {
        var idle = init("idle").producer();
        add("open", init("open").producer());

        coordinator.expireIds(SETTINGS.idExpirationMs());
        failOver();

        assertThat(ids()).containsExactly("open");
        assertThat(add("idle", idle)).isEqualTo(ErrorCode.INVALID_PRODUCER_ID_MAPPING);
    }

    @Test
    void aFullTableRefusesTheNewcomerAndLeavesRoomForAnotherUserAlsoAfterAFailOver() {
        var fenced = init("id").producer();
        var live = init("id").producer();
        var taken = 0;
        while (init("greedy", "greedy-" + taken).error() == ErrorCode.NONE) {
            taken++;
        }
        failOver();

        assertThat(init("greedy", "one more " + "x".repeat(200)).error())
                .isEqualTo(ErrorCode.COORDINATOR_NOT_AVAILABLE);
        assertThat(init("shop", "shop-1").error()).isEqualTo(ErrorCode.NONE);
        assertThat(init("greedy", "greedy-0").error()).isEqualTo(ErrorCode.NONE);
        assertThat(add("id", fenced)).isEqualTo(ErrorCode.PRODUCER_FENCED);
        assertThat(add("id", live)).isEqualTo(ErrorCode.NONE);
    }

    /// Simulates one of 50 coordinators in a 128 MB heap, with its share of a week's transactional ids.
    @Test
    @Tag("full")
    void theIdsOfAFlinkJobWithACheckpointOfEightTasksEveryTenSecondsFit() {
        coordinator =
                new TransactionCoordinator(new TransactionSettings(Long.MAX_VALUE / 2, 128 * 1024 * 1024 / 8 / 50));
        var holders = new HashMap<String, ProducerIdAndEpoch>();
        for (var checkpoint = 0; checkpoint < 7 * 24 * 360; checkpoint++) {
            nowMs += 10_000;
            for (var task = 0; task < 8; task++) {
                var id = "orders-to-warehouse-%s-%s".formatted(task, checkpoint);
                producerIds++;
                if (Math.floorMod(id.hashCode(), 50) == 0) {
                    var producer = init(id).producer();
                    assertThat(add(id, producer)).as(id).isEqualTo(ErrorCode.NONE);
                    holders.put(
                            id,
                            coordinator
                                    .end(id, producer, true, version, context())
                                    .producer());
                    writeMarkers();
                }
            }
        }

        assertThat(ids()).hasSameSizeAs(holders.keySet());
        holders.forEach((id, holder) -> assertThat(coordinator.verify(id, holder, PARTITIONS.getFirst()))
                .isEqualTo(ErrorCode.TRANSACTION_ABORTABLE));
    }

    @Test
    void packedIdsAreWhatTheyWereUntilTheyExpire() {
        coordinator = new TransactionCoordinator(new TransactionSettings(10_000, 100_000_000));
        var random = new SplittableRandom(1);
        var parts = List.of("a", "ab", "ü", "😀", "😁", "-7", "x".repeat(3_000));
        var expected = new HashMap<String, Object>();
        for (var step = 0; step < 2_000; step++) {
            var id = random.ints(random.nextInt(1, 5), 0, parts.size())
                    .mapToObj(parts::get)
                    .collect(Collectors.joining());
            init("user-" + random.nextInt(3), id);
            expected.put(id, coordinator.describe(id));
            nowMs += random.nextInt(3);
        }

        expected.forEach((id, described) -> assertThat(coordinator.describe(id)).isEqualTo(described));
        coordinator.expireIds(nowMs + 10_000);
        assertThat(ids()).isEmpty();
    }

    @Test
    void aTransactionWithVeryManyPartitionsGoesOnWhileOthersWait() {
        var large = init("id").producer();
        var other = init("other").producer();
        var many = IntStream.range(1, 100)
                .mapToObj(index -> new TopicPartition("t", index))
                .toList();
        coordinator.addPartitions("id", large, many, version, nowMs);

        assertThat(add("other", other)).isEqualTo(ErrorCode.CONCURRENT_TRANSACTIONS);
        assertThat(add("id", large)).isEqualTo(ErrorCode.NONE);
        commit(large);
        writeMarkers();
        assertThat(add("other", other)).isEqualTo(ErrorCode.NONE);
    }

    private TransactionCoordinator newCoordinator() {
        return new TransactionCoordinator(SETTINGS, Usage.UNWATCHED, Usage.UNWATCHED, now -> now + clockAheadMs);
    }

    private ProducerIdResult init(String user, String id) {
        return coordinator.initProducerId(id, user, ProducerIdAndEpoch.NONE, TIMEOUT_MS, context());
    }

    private ProducerIdAndEpoch inLastEpoch() {
        var producer = init("id").producer();
        while (!coordinator.needsProducerId("id")) {
            producer = init("id").producer();
        }
        return producer;
    }

    private ProducerIdResult init(String id) {
        return coordinator.initProducerId(id, ProducerIdAndEpoch.NONE, TIMEOUT_MS, context());
    }

    private ErrorCode add(String id, ProducerIdAndEpoch producer) {
        return coordinator.addPartitions(id, producer, PARTITIONS, version, nowMs);
    }

    private ProducerIdResult commit(ProducerIdAndEpoch producer) {
        return coordinator.end("id", producer, true, version, context());
    }

    private TransactionCoordinator.Context context() {
        return new TransactionCoordinator.Context(nowMs, version, producerIds++);
    }

    private List<String> ids() {
        return coordinator.list(-1, nowMs).stream()
                .map(listed -> listed.transactionalId())
                .toList();
    }

    private List<TxnMarker> writeMarkers() {
        var effects = coordinator.takeEffects();
        log.addAll(effects.records());
        effects.endings().forEach(ending -> coordinator.onMarkersWritten(ending.transactionalId(), nowMs));
        return effects.endings().stream().map(TransactionEffects.Ending::marker).toList();
    }

    /// Fails over to a new coordinator after the records are committed, but before any marker is written.
    private void failOver() {
        log.addAll(coordinator.takeEffects().records());
        coordinator = newCoordinator();
        for (var record : log) {
            var value = record.value() == null ? null : Unpooled.wrappedBuffer(record.valueBytes());
            var read = TransactionRecord.read(Unpooled.wrappedBuffer(record.keyBytes()), value)
                    .orElseThrow();
            coordinator.replay(new TransactionRecord(read.transactionalId(), read.value(), record.owner()), nowMs);
        }
        coordinator.onLoaded();
    }
}
