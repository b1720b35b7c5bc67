package io.highwater.broker.server.runtime.quorum;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.broker.core.raft.ElectionState;
import io.highwater.broker.core.raft.ReplicaKey;
import io.highwater.broker.log.store.Disk;
import io.highwater.broker.log.store.TextChecksum;
import io.highwater.broker.protocol.Uuid;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The file `quorum-state` next to the metadata log, with this replica's durable election state. The format is Kafka's
/// version 1, a line of JSON.
final class QuorumStateStore {
    private static final int NO_NODE = -1;
    private static final String FILE_NAME = "quorum-state";
    private final Disk disk;
    private final Path file;

    QuorumStateStore(Disk disk, Path directory) {
        this.disk = disk;
        this.file = directory.resolve(FILE_NAME);
    }

    /// Whether another program wrote the file last. Release 0.1 counts as another program.
    static boolean isForeign(Disk disk, Path directory) {
        Path file = directory.resolve(FILE_NAME);
        // Apache Kafka ends the file with the JSON object; this broker adds a line break.
        return disk.exists(file) && new String(disk.readAll(file), UTF_8).endsWith("}");
    }

    /// Reads the stored election state.
    ///
    /// @param logEpoch the latest epoch in the log, used for logs that predate elections
    /// @param isAlone whether this is the only voter, which starts an epoch in the log before it stores it here,
    ///     and may crash in between
    ElectionState read(int logEpoch, boolean isAlone) {
        if (!disk.exists(file)) {
            return new ElectionState(Math.max(0, logEpoch), OptionalInt.empty(), Optional.empty());
        }
        String text = TextChecksum.read(disk, file)
                .orElseThrow(() -> new DamagedMetadataException(file, "it is not what was written"));
        int epoch = number(text, "leaderEpoch");
        int leaderId = number(text, "leaderId");
        int votedId = number(text, "votedId");
        if (epoch < logEpoch && isAlone) {
            return new ElectionState(logEpoch, OptionalInt.empty(), Optional.empty());
        }
        if (epoch < logEpoch) {
            throw new DamagedMetadataException(
                    file, "it knows epoch %s, but the log has records of epoch %s".formatted(epoch, logEpoch));
        }
        return new ElectionState(
                epoch,
                leaderId == NO_NODE ? OptionalInt.empty() : OptionalInt.of(leaderId),
                votedId == NO_NODE ? Optional.empty() : Optional.of(new ReplicaKey(votedId, votedDirectory(text))));
    }

    private int number(String text, String field) {
        Matcher matcher =
                Pattern.compile("\"%s\"\\s*:\\s*(-?\\d{1,10})".formatted(field)).matcher(text);
        if (!matcher.find()) {
            throw new DamagedMetadataException(file, "%s is missing".formatted(field));
        }
        return Integer.parseInt(matcher.group(1));
    }

    private static Uuid votedDirectory(String text) {
        Matcher matcher =
                Pattern.compile("\"votedDirectoryId\"\\s*:\\s*\"([^\"]+)\"").matcher(text);
        return matcher.find() ? Uuid.parse(matcher.group(1)) : Uuid.ZERO;
    }

    /// Stores the election state, and returns when it is durable. Blocking.
    void write(ElectionState election) {
        int votedId = election.votedFor().map(ReplicaKey::id).orElse(NO_NODE);
        Uuid votedDirectory = election.votedFor().map(ReplicaKey::directoryId).orElse(Uuid.ZERO);
        String text = "{\"leaderId\":" + election.leaderId().orElse(NO_NODE)
                + ",\"leaderEpoch\":" + election.epoch()
                + ",\"votedId\":" + votedId
                + ",\"votedDirectoryId\":\"" + votedDirectory
                + "\",\"data_version\":1}";
        disk.replace(file, TextChecksum.of(text));
    }
}
