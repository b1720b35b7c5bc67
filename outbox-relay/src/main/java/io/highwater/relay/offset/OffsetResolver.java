package io.highwater.relay.offset;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.relay.continuity.SourceOffset;
import io.highwater.relay.lease.Claim;
import io.highwater.relay.lease.OwnershipCheck;
import io.highwater.relay.lease.SourceIdentity;
import io.highwater.relay.source.Source;
import io.highwater.relay.source.SourceNotReadyException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.connect.json.JsonConverter;

/// Decides where a source resumes, from its two stored offsets: one in a local file, and one in the cluster, committed
/// with the rows. The file is written after the transaction, so it may lag after a crash. But it moves with the relay
/// to another cluster, to which the sent rows were copied. The file therefore records the id of its cluster:
///
/// | the file | authoritative offset |
/// |---|---|
/// | has this cluster's id | the cluster's |
/// | has another id or none | the file's; if it has no offset, all retained rows are resent |
/// | does not exist | the cluster's |
public final class OffsetResolver {
    private static final ByteBuffer CLUSTER = ByteBuffer.wrap("cluster".getBytes(UTF_8));

    /// This key is valid JSON, because older relays parse unknown keys.
    private static final ByteBuffer OWNER = ByteBuffer.wrap("\"owner\"".getBytes(UTF_8));

    private final OffsetFile file;
    private final SourceIdentity owner;
    private final OwnershipCheck ownership;

    public OffsetResolver(OffsetFile file, SourceIdentity owner, OwnershipCheck ownership) {
        this.file = file;
        this.owner = owner;
        this.ownership = ownership;
    }

    /// Whether this relay has never owned the source name, or has lost it.
    public boolean isNewcomer() {
        return previousOwner().isEmpty();
    }

    private Optional<SourceIdentity> previousOwner() {
        return file.read()
                .map(entries -> entries.get(OWNER))
                .map(text -> SourceIdentity.parse(UTF_8.decode(text).toString()));
    }

    /// Checks the claim in the cluster. An operator's [#forget] overrides any claim.
    ///
    /// @throws SourceNotReadyException if the source name belongs to another owner
    public void checkAgainst(Optional<Claim> claim) throws SourceNotReadyException {
        var isForgotten = file.read().filter(Map::isEmpty).isPresent();
        var objection = claim.flatMap(last -> ownership.objection(last, owner, previousOwner(), Instant.now()));
        if (objection.isPresent() && !isForgotten) {
            remove(file, OWNER);
            throw new SourceNotReadyException(
                    objection.get().link(), objection.get().what());
        }
    }

    /// Reads and writes the offset that is stored in the cluster.
    public interface InCluster {
        Optional<ByteBuffer> read() throws ExecutionException, InterruptedException;

        /// @param position the offset, or empty to clear it
        void write(Optional<ByteBuffer> position);
    }

    /// Reconciles both offsets. Writes the cluster's first, so a crash in between leaves the file authoritative.
    ///
    /// @param key the key of the engine's offset in the file
    public void settle(ByteBuffer key, String clusterId, InCluster cluster)
            throws ExecutionException, InterruptedException {
        var here = ByteBuffer.wrap(clusterId.getBytes(UTF_8));
        var entries = file.read();
        Optional<ByteBuffer> position;
        if (entries.isEmpty() || here.equals(entries.get().get(CLUSTER))) {
            position = cluster.read();
        } else {
            position = Optional.ofNullable(entries.get().get(key));
            cluster.write(position);
        }
        var agreed = new HashMap<>(
                Map.of(CLUSTER, here, OWNER, ByteBuffer.wrap(owner.text().getBytes(UTF_8))));
        position.ifPresent(known -> agreed.put(key, known));
        file.write(agreed);
    }

    /// Removes the cluster id from the file, for runs that update only the file.
    public static void leaveCluster(OffsetFile file) {
        remove(file, CLUSTER);
    }

    private static void remove(OffsetFile file, ByteBuffer key) {
        file.read().filter(entries -> entries.containsKey(key)).ifPresent(entries -> {
            entries.remove(key);
            file.write(entries);
        });
    }

    /// Clears the offset, so that all retained rows are resent to whichever cluster is used.
    public static void forget(OffsetFile file) {
        file.write(Map.of());
    }

    /// Returns the offset that the engine of `source` will find in the file.
    @SuppressWarnings("unchecked") // An offset is a JSON object.
    public static Optional<SourceOffset> of(Source source, OffsetFile file) {
        var key = List.of(source.slot(), Map.of("server", source.name()));
        return file.read().orElseGet(Map::of).entrySet().stream()
                .filter(entry ->
                        !entry.getKey().equals(CLUSTER) && entry.getValue().hasRemaining())
                .filter(entry -> key.equals(parse(entry.getKey().array())))
                .map(entry ->
                        new SourceOffset((Map<String, ?>) parse(entry.getValue().array())))
                .findAny();
    }

    /// Parses JSON in the same way as the engine.
    private static Object parse(byte[] json) {
        try (var converter = new JsonConverter()) {
            converter.configure(Map.of("schemas.enable", "false"), false);
            return converter.toConnectData(OffsetTopic.NAME, json).value();
        }
    }
}
