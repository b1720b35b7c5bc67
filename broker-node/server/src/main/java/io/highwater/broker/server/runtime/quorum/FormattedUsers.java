package io.highwater.broker.server.runtime.quorum;

import io.highwater.broker.core.controller.image.MetadataRecord;
import io.highwater.broker.log.store.Disk;
import io.highwater.broker.protocol.metadata.UserScramCredentialRecord;
import io.highwater.broker.protocol.record.RecordBatch;
import io.highwater.broker.protocol.record.RecordBatches;
import io.netty.buffer.Unpooled;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Reads the SCRAM users that `kafka-storage format --add-scram` wrote to the metadata directory of a new cluster.
public final class FormattedUsers {
    /// The tool writes either a separate bootstrap file or the first snapshot (KIP-1170).
    private static final List<String> FILES =
            List.of("bootstrap.checkpoint", "__cluster_metadata-0/00000000000000000000-0000000000.checkpoint");

    private FormattedUsers() {}

    /// Returns the SCRAM credential records. Blocking.
    ///
    /// @throws DamagedMetadataException if a checksum is wrong
    public static List<MetadataRecord> read(Disk disk, Path directory) {
        var records = new ArrayList<MetadataRecord>();
        for (Path file :
                FILES.stream().map(directory::resolve).filter(disk::exists).toList()) {
            for (RecordBatch batch : RecordBatches.of(Unpooled.wrappedBuffer(disk.readAll(file)))) {
                if (!batch.isValidCrc()) {
                    throw new DamagedMetadataException(
                            file, "the checksum at record %s is wrong".formatted(batch.baseOffset()));
                }
                MetadataLoader.read(batch, records);
            }
        }
        return records.stream()
                .filter(record -> record.message() instanceof UserScramCredentialRecord)
                .toList();
    }
}
