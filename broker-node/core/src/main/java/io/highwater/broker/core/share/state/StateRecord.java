package io.highwater.broker.core.share.state;

import io.highwater.broker.protocol.share.ShareSnapshotKey;
import io.highwater.broker.protocol.share.ShareSnapshotValue;
import io.highwater.broker.protocol.share.ShareUpdateKey;
import io.highwater.broker.protocol.share.ShareUpdateValue;
import io.highwater.broker.protocol.wire.Message;
import io.highwater.broker.protocol.wire.MessageReader;
import io.highwater.broker.protocol.wire.MessageWriter;
import io.netty.buffer.ByteBuf;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// One record of `__share_group_state`, in Apache Kafka's format:
///
/// ```
/// key:   i16 0 snapshot, 1 update │ group, topic id, partition
/// value: i16 version              │ the full state, or the changes      (no value: the state is deleted)
/// ```
///
/// @param snapshotEpoch increases with each snapshot of the key
/// @param state null for a tombstone
public record StateRecord(
        SharePartitionKey key,
        boolean isSnapshot,
        int snapshotEpoch,
        @Nullable ShareState state) {
    private static final short VERSION = 0;

    /// Serializes the key. Snapshot keys and update keys have the same fields.
    public byte[] keyBytes() {
        return MessageWriter.prefixed(
                isSnapshot ? ShareSnapshotKey.API_KEY : ShareUpdateKey.API_KEY,
                new ShareSnapshotKey()
                        .groupId(key.groupId())
                        .topicId(key.topicId())
                        .partition(key.partition()),
                VERSION);
    }

    /// @param timestampMs the wall-clock time
    public byte @Nullable [] valueBytes(long timestampMs) {
        return state == null
                ? null
                : MessageWriter.prefixed(VERSION, isSnapshot ? snapshot(state, timestampMs) : update(state), VERSION);
    }

    private Message snapshot(ShareState whole, long timestampMs) {
        return new ShareSnapshotValue()
                .snapshotEpoch(snapshotEpoch)
                .stateEpoch(whole.stateEpoch())
                .leaderEpoch(whole.leaderEpoch())
                .startOffset(whole.startOffset())
                .deliveryCompleteCount(whole.finishedCount())
                .createTimestamp(timestampMs)
                .writeTimestamp(timestampMs)
                .stateBatches(whole.batches().stream()
                        .map(one -> new ShareSnapshotValue.StateBatch()
                                .firstOffset(one.firstOffset())
                                .lastOffset(one.lastOffset())
                                .deliveryState(one.state())
                                .deliveryCount(one.deliveryCount()))
                        .toList());
    }

    private Message update(ShareState change) {
        return new ShareUpdateValue()
                .snapshotEpoch(snapshotEpoch)
                .leaderEpoch(change.leaderEpoch())
                .startOffset(change.startOffset())
                .deliveryCompleteCount(change.finishedCount())
                .stateBatches(change.batches().stream()
                        .map(one -> new ShareUpdateValue.StateBatch()
                                .firstOffset(one.firstOffset())
                                .lastOffset(one.lastOffset())
                                .deliveryState(one.state())
                                .deliveryCount(one.deliveryCount()))
                        .toList());
    }

    /// Reads a record, or returns empty for an unknown type.
    ///
    /// @throws io.highwater.broker.protocol.wire.MalformedMessageException if the bytes are corrupt
    public static Optional<StateRecord> read(ByteBuf keyBytes, @Nullable ByteBuf value) {
        var kind = keyBytes.readShort();
        if (kind != ShareSnapshotKey.API_KEY && kind != ShareUpdateKey.API_KEY) {
            return Optional.empty();
        }
        var fields = ShareSnapshotKey.read(new MessageReader(keyBytes), VERSION);
        var key = new SharePartitionKey(fields.groupId(), fields.topicId(), fields.partition());
        if (value == null) {
            return Optional.of(new StateRecord(key, true, 0, null));
        }
        var version = value.readShort();
        return Optional.of(
                kind == ShareSnapshotKey.API_KEY
                        ? of(key, ShareSnapshotValue.read(new MessageReader(value), version))
                        : of(key, ShareUpdateValue.read(new MessageReader(value), version)));
    }

    private static StateRecord of(SharePartitionKey key, ShareSnapshotValue value) {
        var batches = value.stateBatches().stream()
                .map(one ->
                        new StateBatch(one.firstOffset(), one.lastOffset(), one.deliveryState(), one.deliveryCount()))
                .toList();
        var state = new ShareState(
                value.stateEpoch(), value.leaderEpoch(), value.startOffset(), value.deliveryCompleteCount(), batches);
        return new StateRecord(key, true, value.snapshotEpoch(), state);
    }

    private static StateRecord of(SharePartitionKey key, ShareUpdateValue value) {
        var batches = value.stateBatches().stream()
                .map(one ->
                        new StateBatch(one.firstOffset(), one.lastOffset(), one.deliveryState(), one.deliveryCount()))
                .toList();
        var change = new ShareState(
                ShareState.UNKNOWN, value.leaderEpoch(), value.startOffset(), value.deliveryCompleteCount(), batches);
        return new StateRecord(key, false, value.snapshotEpoch(), change);
    }
}
