package io.highwater.broker.server.runtime.quorum;

import io.highwater.broker.core.raft.RaftLog.VotersAt;
import io.highwater.broker.core.raft.ReplicaKey;
import io.highwater.broker.core.raft.Voter;
import io.highwater.broker.core.raft.VoterSet;
import io.highwater.broker.protocol.message.KRaftVersionRecord;
import io.highwater.broker.protocol.message.LeaderChangeMessage;
import io.highwater.broker.protocol.message.SnapshotFooterRecord;
import io.highwater.broker.protocol.message.SnapshotHeaderRecord;
import io.highwater.broker.protocol.message.VotersRecord;
import io.highwater.broker.protocol.record.Compression;
import io.highwater.broker.protocol.record.ControlRecordType;
import io.highwater.broker.protocol.record.Record;
import io.highwater.broker.protocol.record.RecordBatch;
import io.highwater.broker.protocol.record.RecordBatchBuilder;
import io.highwater.broker.protocol.record.RecordIterator;
import io.highwater.broker.protocol.wire.Message;
import io.highwater.broker.protocol.wire.MessageReader;
import io.highwater.broker.protocol.wire.MessageWriter;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/// Builds the quorum's control records for the metadata log and its snapshots, in Kafka's formats.
final class QuorumRecords {
    private static final short VERSION = 0;
    /// The first `kraft.version` in which the log contains the voter set (KIP-853).
    private static final short VOTERS_IN_THE_LOG = 1;

    private QuorumRecords() {}

    /// Builds the first batch of a leader's epoch.
    static ByteBuf leaderChange(int leaderId, VoterSet voters, List<Integer> granting, long nowMs) {
        var message = new LeaderChangeMessage()
                .leaderId(leaderId)
                .voters(voters(voters.ids()))
                .grantingVoters(voters(granting));
        return append(control(), ControlRecordType.LEADER_CHANGE, message, nowMs)
                .build(ByteBufAllocator.DEFAULT);
    }

    private static List<LeaderChangeMessage.Voter> voters(Collection<Integer> ids) {
        return ids.stream()
                .sorted()
                .map(id -> new LeaderChangeMessage.Voter().voterId(id))
                .toList();
    }

    /// Builds the batch for a new voter set.
    static ByteBuf voters(VoterSet voters, long nowMs) {
        return appendVoters(control(), voters, nowMs).build(ByteBufAllocator.DEFAULT);
    }

    /// Returns the first batch of a snapshot: the header and the voters, if any.
    static RecordBatchBuilder snapshotHeader(VoterSet voters, long lastTimestampMs, long nowMs) {
        var header = new SnapshotHeaderRecord().lastContainedLogTimestamp(lastTimestampMs);
        RecordBatchBuilder batch = append(control(), ControlRecordType.SNAPSHOT_HEADER, header, nowMs);
        return voters.isEmpty() ? batch : appendVoters(batch, voters, nowMs);
    }

    /// Returns the last batch of a complete snapshot.
    static RecordBatchBuilder snapshotFooter(long baseOffset, long nowMs) {
        return append(
                control().baseOffset(baseOffset), ControlRecordType.SNAPSHOT_FOOTER, new SnapshotFooterRecord(), nowMs);
    }

    private static RecordBatchBuilder control() {
        return new RecordBatchBuilder(Compression.NONE).control();
    }

    private static RecordBatchBuilder appendVoters(RecordBatchBuilder batch, VoterSet voters, long nowMs) {
        var record = new VotersRecord()
                .voters(voters.voters().stream().map(QuorumRecords::voter).toList());
        append(batch, ControlRecordType.KRAFT_VERSION, new KRaftVersionRecord().kRaftVersion(VOTERS_IN_THE_LOG), nowMs);
        return append(batch, ControlRecordType.KRAFT_VOTERS, record, nowMs);
    }

    private static VotersRecord.Voter voter(Voter voter) {
        return new VotersRecord.Voter()
                .voterId(voter.key().id())
                .voterDirectoryId(voter.key().directoryId())
                .endpoints(voter.endpoints().stream()
                        .map(endpoint -> new VotersRecord.Endpoint()
                                .name(endpoint.listener())
                                .host(endpoint.host())
                                .port(endpoint.port()))
                        .toList())
                .kRaftVersionFeature(new VotersRecord.KRaftVersionFeature().maxSupportedVersion(VOTERS_IN_THE_LOG));
    }

    private static RecordBatchBuilder append(
            RecordBatchBuilder batch, ControlRecordType type, Message message, long nowMs) {
        ByteBuf value = Unpooled.buffer();
        message.write(new MessageWriter(value), VERSION);
        return batch.append(nowMs, type.key(), value, List.of());
    }

    /// Returns the voter set in a batch, with its offset; empty if the batch has none.
    static Optional<VotersAt> voters(RecordBatch batch) {
        if (!batch.isControl()) {
            return Optional.empty();
        }
        for (var records = RecordIterator.of(batch); records.hasNext(); ) {
            Record record = records.next();
            if (isOf(record, ControlRecordType.KRAFT_VOTERS)) {
                return Optional.of(new VotersAt(record.offset(), voters(record)));
            }
        }
        return Optional.empty();
    }

    /// Whether a batch is the footer of a complete snapshot.
    static boolean isSnapshotFooter(RecordBatch batch) {
        return batch.isControl() && isOf(RecordIterator.of(batch).next(), ControlRecordType.SNAPSHOT_FOOTER);
    }

    private static boolean isOf(Record record, ControlRecordType type) {
        ByteBuf key = record.key();
        return key != null && ControlRecordType.ofKey(key).filter(type::equals).isPresent();
    }

    private static VoterSet voters(Record record) {
        ByteBuf value = record.value();
        if (value == null) {
            throw new IllegalStateException("the record of voters at offset %s is empty".formatted(record.offset()));
        }
        return VoterSet.of(VotersRecord.read(new MessageReader(value), VERSION).voters().stream()
                .map(QuorumRecords::voter)
                .toList());
    }

    private static Voter voter(VotersRecord.Voter voter) {
        return new Voter(
                new ReplicaKey(voter.voterId(), voter.voterDirectoryId()),
                voter.endpoints().stream()
                        .map(endpoint -> new Voter.Endpoint(endpoint.name(), endpoint.host(), endpoint.port()))
                        .toList());
    }
}
