package io.highwater.broker.server.runtime.transaction;

import io.highwater.broker.core.transaction.TransactionCoordinator;
import io.highwater.broker.core.transaction.TransactionRecord;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.server.limit.Limit;
import io.highwater.broker.server.runtime.coordinator.CoordinatorLoader;
import io.highwater.broker.server.runtime.coordinator.CoordinatorShard;
import io.highwater.broker.server.runtime.partition.LeaderRole;
import io.highwater.broker.server.runtime.partition.Partition;
import io.highwater.broker.server.runtime.shard.Background;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs a transaction coordinator while this node leads its partition. The log is authoritative: after a failed append,
/// the in-memory state is ahead of it, and is discarded and reloaded.
///
/// Thread-safety: none; owned by the shard of its partition.
final class TransactionCoordinatorShard implements CoordinatorShard {
    private static final Logger LOG = LoggerFactory.getLogger(TransactionCoordinatorShard.class);
    private static final long RELOAD_MS = 500;

    private final Partition partition;
    private final LeaderRole leading;
    private final Background background;
    private final RunningCoordinator.Environment environment;
    private @Nullable RunningCoordinator running;
    private @Nullable TransactionCoordinator loading;
    private boolean resigned;

    TransactionCoordinatorShard(
            Partition partition, Background background, RunningCoordinator.Environment environment) {
        this.partition = partition;
        this.leading = partition.leading().orElseThrow();
        this.background = background;
        this.environment = environment;
    }

    /// Loads once the whole log is committed: a new leader may have uncommitted records, which must not take
    /// effect.
    @Override
    public void load() {
        if (resigned || !partition.isInUse()) {
            return;
        }
        leading.committed().thenAccept(error -> {
            if (error == ErrorCode.NONE && leading.isWritable()) {
                replay();
            } else {
                loadLater();
            }
        });
    }

    private void loadLater() {
        running = null;
        partition.shard().schedule(RELOAD_MS, this::load);
    }

    private void replay() {
        if (resigned) {
            return;
        }
        var coordinator = new TransactionCoordinator(
                environment.setup().coordinator(),
                environment.limits().usage(Limit.TRANSACTIONAL_IDS),
                environment.limits().usage(Limit.OPEN_TRANSACTIONS),
                _ -> partition.shard().nowMs());
        loading = coordinator;

        var replay = new CoordinatorLoader<List<TransactionRecord>>(
                partition,
                background,
                batch -> CoordinatorLoader.records(batch, TransactionRecord::read, TransactionRecord::ownedBy),
                records -> records.forEach(
                        record -> coordinator.replay(record, partition.shard().monotonicMs())));
        replay.run().thenRun(() -> start(coordinator)).exceptionally(error -> {
            LOG.atError()
                    .addKeyValue("partition", partition.id())
                    .setCause(error)
                    .log("a transaction coordinator could not be loaded; its producers are not served");
            partition.stall().begin("its transaction coordinator could not be loaded: " + error.getMessage());
            resign();
            return null;
        });
    }

    private void start(TransactionCoordinator coordinator) {
        loading = null;
        if (!resigned) {
            running = new RunningCoordinator(partition, coordinator, environment, this::loadLater);
            running.start();
        }
    }

    @Override
    public ErrorCode unavailability() {
        if (resigned) {
            return ErrorCode.NOT_COORDINATOR;
        }
        if (!leading.isWritable()) {
            return ErrorCode.COORDINATOR_NOT_AVAILABLE;
        }
        return running == null ? ErrorCode.COORDINATOR_LOAD_IN_PROGRESS : ErrorCode.NONE;
    }

    /// Returns the running coordinator; valid only while [#unavailability] is `NONE`.
    RunningCoordinator coordinator() {
        return Objects.requireNonNull(running);
    }

    @Override
    public void resign() {
        resigned = true;
        if (loading != null) {
            loading.close();
        }
        if (running != null) {
            running.stop();
        }
    }
}
