package io.highwater.broker.server.runtime.maintenance;

import io.highwater.broker.core.controller.image.PartitionImage;
import io.highwater.broker.core.controller.image.TopicImage;
import io.highwater.broker.log.LogRepair;
import io.highwater.broker.log.store.DirectoryFaultException;
import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.protocol.message.FetchRequest;
import io.highwater.broker.protocol.message.FetchResponse;
import io.highwater.broker.protocol.wire.BufferRecords;
import io.highwater.broker.server.metrics.LogMetrics;
import io.highwater.broker.server.runtime.cluster.MetadataCache;
import io.highwater.broker.server.runtime.partition.Partition;
import io.highwater.broker.server.runtime.partition.Partitions;
import io.highwater.broker.server.runtime.peer.Peer;
import io.highwater.broker.server.runtime.peer.PeerRequest;
import io.highwater.broker.server.runtime.peer.Peers;
import io.highwater.broker.server.runtime.shard.Background;
import io.highwater.broker.server.runtime.shard.Shards;
import io.netty.buffer.ByteBuf;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Repairs a corrupt segment by rewriting it from the records of an in-sync replica. Committed records are identical on
/// all replicas, so this node keeps leading or following meanwhile; only the corrupt range is not served.
///
/// Thread-safety: [#begin] from any thread; each repair is owned by the shard of its partition.
public final class DamageRepair {
    private static final Logger LOG = LoggerFactory.getLogger(DamageRepair.class);
    private static final short FETCH_VERSION = 17;
    private static final int FETCH_BYTES = 1024 * 1024;
    private static final int TIMEOUT_MS = 10_000;
    /// The retry interval if no other replica could supply the records, or the files are in use.
    private static final long RETRY_MS = 10_000;

    private final int nodeId;
    private final Shards shards;
    private final Background background;
    private final Partitions partitions;
    private final MetadataCache metadata;
    private final Peers peers;
    private final LogMetrics metrics;

    /// A corrupt segment and the replicas that remain to be tried.
    private record Repair(Partition partition, LogRepair log, Uuid topicId, Deque<Peer> helpers) {}

    public DamageRepair(
            int nodeId,
            Shards shards,
            Background background,
            Partitions partitions,
            MetadataCache metadata,
            Peers peers,
            LogMetrics metrics) {
        this.nodeId = nodeId;
        this.shards = shards;
        this.background = background;
        this.partitions = partitions;
        this.metadata = metadata;
        this.peers = peers;
        this.metrics = metrics;
    }

    /// Starts repairing a partition in which corruption was found.
    public void begin(TopicPartition id) {
        shards.of(id).execute(() -> next(id));
    }

    private void next(TopicPartition id) {
        Partition partition = partitions.find(id);
        if (partition == null
                || !partition.isInUse()
                || !partition.log().scrubber().hasDamage()) {
            return;
        }
        Deque<Peer> helpers = helpers(id);
        if (helpers.isEmpty()) {
            // No other replica is in sync.
            again(id);
            return;
        }
        try {
            partition
                    .compaction()
                    .beginRepair()
                    .ifPresentOrElse(
                            begun -> fetch(new Repair(partition, begun, partition.topicId(), helpers)),
                            () -> again(id));
        } catch (DirectoryFaultException e) {
            partition.reader().unreadable(e);
            again(id);
        }
    }

    private void again(TopicPartition id) {
        shards.of(id).schedule(RETRY_MS, () -> next(id));
    }

    /// Returns the other in-sync replicas, starting with the leader, which has all records.
    private Deque<Peer> helpers(TopicPartition id) {
        Optional<PartitionImage> image =
                metadata.image().topic(id.topic()).flatMap((TopicImage topic) -> topic.partition(id.partition()));
        List<Integer> inSync = new ArrayList<>(image.map(PartitionImage::isr).orElse(List.of()));
        image.ifPresent(known -> inSync.sort((a, b) -> Boolean.compare(b == known.leader(), a == known.leader())));
        var found = new ArrayDeque<Peer>();
        inSync.stream()
                .filter(replica -> replica != nodeId)
                .flatMap(replica -> metadata.peer(replica).stream())
                .forEach(found::add);
        return found;
    }

    // --- repairing one segment

    private void fetch(Repair repair) {
        Peer helper = repair.helpers().peekFirst();
        if (helper == null) {
            giveUp(repair, "no replica has what is missing");
            return;
        }
        var question = new PeerRequest<>(ApiKey.FETCH, FETCH_VERSION, request(repair), FetchResponse::read, TIMEOUT_MS);
        peers.ask(repair.partition().shard(), helper, question).whenComplete((answer, error) -> {
            Optional<ByteBuf> records = error == null ? records(answer) : Optional.empty();
            if (records.isEmpty()) {
                askTheNext(repair);
                return;
            }
            ByteBuf bytes = records.get().retain();
            carryOn(repair, take(repair, bytes));
        });
    }

    /// Builds a consumer fetch for the next records of the repair.
    private static FetchRequest request(Repair repair) {
        var partition = new FetchRequest.FetchPartition()
                .partition(repair.partition().id().partition())
                .fetchOffset(repair.log().work().nextOffset())
                .partitionMaxBytes(FETCH_BYTES);
        return new FetchRequest()
                .maxBytes(FETCH_BYTES)
                .sessionEpoch(-1)
                .topics(List.of(
                        new FetchRequest.FetchTopic().topicId(repair.topicId()).partitions(List.of(partition))));
    }

    private static Optional<ByteBuf> records(FetchResponse answer) {
        return answer.responses().stream()
                .flatMap(topic -> topic.partitions().stream())
                .filter(partition -> partition.errorCode() == 0)
                .flatMap(partition -> partition.records() instanceof BufferRecords(ByteBuf bytes) && bytes.isReadable()
                        ? Optional.of(bytes).stream()
                        : Optional.<ByteBuf>empty().stream())
                .findFirst();
    }

    private CompletionStage<Boolean> take(Repair repair, ByteBuf bytes) {
        return background.submit(repair.partition().shard(), () -> {
            try {
                return repair.log().work().take(bytes);
            } finally {
                bytes.release();
            }
        });
    }

    private void carryOn(Repair repair, CompletionStage<Boolean> taken) {
        taken.whenComplete((isOfUse, error) -> {
            if (error != null) {
                failed(repair, error);
            } else if (repair.log().work().isComplete()) {
                finish(repair);
            } else if (isOfUse) {
                fetch(repair);
            } else {
                askTheNext(repair);
            }
        });
    }

    private void askTheNext(Repair repair) {
        repair.helpers().removeFirst();
        fetch(repair);
    }

    private void finish(Repair repair) {
        Partition partition = repair.partition();
        background
                .submit(partition.shard(), () -> repair.log().finish())
                .thenAccept(partition.compaction()::swapIn)
                .whenComplete((_, error) -> {
                    if (error != null) {
                        failed(repair, error);
                        return;
                    }
                    metrics.repaired();
                    LOG.atInfo()
                            .addKeyValue("partition", partition)
                            .addKeyValue("node", repair.helpers().getFirst().id())
                            .log("damaged records were fetched anew from another replica");
                    end(repair);
                    next(partition.id());
                });
    }

    private void failed(Repair repair, Throwable error) {
        Throwable cause = error instanceof CompletionException && error.getCause() != null ? error.getCause() : error;
        if (cause instanceof DirectoryFaultException fault) {
            repair.partition().reader().unreadable(fault);
        }
        giveUp(repair, String.valueOf(cause.getMessage()));
    }

    private void giveUp(Repair repair, String reason) {
        LOG.atWarn()
                .addKeyValue("partition", repair.partition())
                .addKeyValue("error", reason)
                .log("damaged records could not be fetched anew; trying again");
        end(repair);
        again(repair.partition().id());
    }

    private static void end(Repair repair) {
        repair.log().close();
        repair.partition().compaction().end();
    }
}
