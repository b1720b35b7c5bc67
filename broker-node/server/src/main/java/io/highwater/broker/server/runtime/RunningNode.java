package io.highwater.broker.server.runtime;

import io.highwater.broker.log.store.DirectoryFaultException;
import io.highwater.broker.protocol.TopicPartition;
import io.highwater.broker.server.runtime.controller.QuorumController;
import io.highwater.broker.server.runtime.local.PartitionCloser;
import io.highwater.broker.server.runtime.storage.LogManager;
import java.util.Set;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Shuts the runtime down in an order that loses no data: stops the controller, stops appends, flushes and closes every
/// log, and finally records the clean shutdown.
public final class RunningNode implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RunningNode.class);
    private static final long STOP_MS = 30_000;

    private final QuorumController controller;
    private final PartitionCloser partitions;
    private final LogManager storage;
    private final LongSupplier brokerEpoch;

    public RunningNode(
            QuorumController controller, PartitionCloser partitions, LogManager storage, LongSupplier brokerEpoch) {
        this.controller = controller;
        this.partitions = partitions;
        this.storage = storage;
        this.brokerEpoch = brokerEpoch;
    }

    /// Shuts the runtime down. Blocking; must not be called on a shard.
    @Override
    public void close() {
        controller.stop(STOP_MS).toCompletableFuture().join();
        Set<TopicPartition> unclean = partitions.closeAll();
        try {
            if (!controller.close()) {
                unclean.add(LogManager.METADATA);
            }
            storage.markCleanShutdown(brokerEpoch.getAsLong(), unclean);
        } catch (DirectoryFaultException e) {
            LOG.atError().setCause(e).log("the shutdown was not clean; the next start will check the logs");
        }
    }
}
