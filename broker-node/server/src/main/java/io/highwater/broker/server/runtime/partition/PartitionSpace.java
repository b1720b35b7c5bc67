package io.highwater.broker.server.runtime.partition;

import io.highwater.broker.core.controller.image.Tenant;
import io.highwater.broker.core.controller.image.TenantKeys;
import io.highwater.broker.core.controller.image.TenantLimit;
import io.highwater.broker.log.PartitionLog;
import io.highwater.broker.log.producer.SequenceCheck;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.record.RecordBatch;
import io.highwater.broker.server.runtime.storage.DiskSpace;
import io.netty.buffer.ByteBuf;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Decides whether a partition may grow: its disk needs free space above the reserve, and its tenant must be below its
/// storage limit.
///
/// Thread-safety: none; owned by the partition's shard.
public final class PartitionSpace {
    private final PartitionLog log;

    /// The topic's tenant prefix; empty if no tenant can own the topic.
    private final String prefix;

    private @Nullable DiskSpace disk;
    private @Nullable TenantStorage tenants;
    private long countedBytes;

    PartitionSpace(PartitionLog log) {
        this.log = log;
        this.prefix = TenantKeys.prefixOf(log.partition().topic()).orElse("");
    }

    /// Sets the disk space of the partition's log directory.
    public void liesIn(DiskSpace space) {
        disk = space;
    }

    /// Whether the partition is on one of the disks, or its topic has one of the tenant prefixes.
    public boolean isAmong(Set<DiskSpace> disks, Set<String> prefixes) {
        return (disk != null && disks.contains(disk)) || prefixes.contains(prefix);
    }

    /// Returns the result that rejects a batch for lack of space; null if it may be appended. A duplicate is never
    /// rejected, because its producer must learn that it is stored.
    @Nullable
    AppendOutcome refuse(ByteBuf batch) {
        Optional<Tenant> tenant = fullTenant();
        boolean isFull = tenant.isPresent() || (disk != null && disk.refusesProducers());
        if (!isFull || isRepeated(new RecordBatch(batch, batch.readerIndex()))) {
            return null;
        }
        return tenant.map(this::overLimit)
                .orElseGet(() -> AppendOutcome.failed(
                        ErrorCode.KAFKA_STORAGE_ERROR, "The disk is full: only the reserve of the broker is left"));
    }

    private boolean isRepeated(RecordBatch batch) {
        return batch.hasProducerId()
                && log.producers()
                                .check(
                                        batch.producerId(),
                                        batch.producerEpoch(),
                                        batch.baseSequence(),
                                        batch.lastSequence())
                        == SequenceCheck.DUPLICATE;
    }

    private AppendOutcome overLimit(Tenant tenant) {
        Objects.requireNonNull(tenants).refused(tenant);
        return AppendOutcome.failed(
                ErrorCode.POLICY_VIOLATION,
                "Tenant '%s' has reached its limit of %s stored bytes on this broker. Delete records or topics, or ask the operator to raise max.stored.bytes."
                        .formatted(
                                tenant.name(),
                                tenant.limit(TenantLimit.STORED_BYTES).orElseThrow()));
    }

    // --- tenant usage

    private Optional<Tenant> fullTenant() {
        return tenants == null ? Optional.empty() : tenants.full(prefix);
    }

    /// Starts counting the log's size toward its tenant's usage.
    void joinCount(TenantStorage storage) {
        tenants = prefix.isEmpty() ? null : storage;
        recount();
    }

    void leaveCount() {
        add(-countedBytes);
        tenants = null;
    }

    /// Recounts the log's size after segments were deleted, truncated or replaced.
    void recount() {
        if (tenants != null) {
            add(log.size() - countedBytes);
        }
    }

    /// Adds a change in the log's size to the tenant's usage.
    void add(long bytes) {
        if (tenants != null) {
            countedBytes += bytes;
            tenants.add(prefix, bytes);
        }
    }
}
