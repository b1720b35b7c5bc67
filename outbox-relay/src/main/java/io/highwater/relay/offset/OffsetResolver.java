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

/// Decides where a source resumes, from its two stored offsets: one in a file beside the relay, and one in the cluster,
/// in the transactions of its rows. The file is written after the transaction, so after a crash it may lag. But it
/// travels with the relay from one cluster to another, and the rows that it stands for were copied there. So it also
/// names the cluster that it lags behind:
///
/// | the file | which one is right |
/// |---|---|
/// | names this cluster | the cluster |
/// | names another one or none | the file, even if it holds no position: then all kept rows are wanted once more |
/// | is not there | the cluster |
public final class OffsetResolver {
    private static final ByteBuffer CLUSTER = ByteBuffer.wrap("cluster".getBytes(UTF_8));

    /// Valid JSON, as relays that do not know this key parse it.
    private static final ByteBuffer OWNER = ByteBuffer.wrap("\"owner\"".getBytes(UTF_8));

    private final OffsetFile file;
    private final SourceIdentity owner;
    private final OwnershipCheck ownership;

    public OffsetResolver(OffsetFile file, SourceIdentity owner, OwnershipCheck ownership) {
        this.file = file;
        this.owner = owner;
        this.ownership = ownership;
    }

    /// Whether this relay has not had the source's name yet, or has lost it.
    public boolean isNewcomer() {
        return previousOwner().isEmpty();
    }

    private Optional<SourceIdentity> previousOwner() {
        return file.read()
                .map(entries -> entries.get(OWNER))
                .map(text -> SourceIdentity.parse(UTF_8.decode(text).toString()));
    }

    /// No claim stands against an operator's [#forget].
    ///
    /// @throws SourceNotReadyException if the source's name belongs to another owner
    public void checkAgainst(Optional<Claim> claim) throws SourceNotReadyException {
        var isForgotten = file.read().filter(Map::isEmpty).isPresent();
        var objection = claim.flatMap(last -> ownership.objection(last, owner, previousOwner(), Instant.now()));
        if (objection.isPresent() && !isForgotten) {
            remove(file, OWNER);
            throw new SourceNotReadyException(
                    objection.get().link(), objection.get().what());
        }
    }

    /// The position that the cluster holds, and how it is changed.
    public interface InCluster {
        Optional<ByteBuffer> read() throws ExecutionException, InterruptedException;

        /// @param position empty for none
        void write(Optional<ByteBuffer> position);
    }

    /// Makes both say the same, the cluster first: a crash in between leaves the file right.
    ///
    /// @param key under which the engine looks for its position in the file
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

    /// From now on only the file is kept up to date.
    public static void leaveCluster(OffsetFile file) {
        remove(file, CLUSTER);
    }

    private static void remove(OffsetFile file, ByteBuffer key) {
        file.read().filter(entries -> entries.containsKey(key)).ifPresent(entries -> {
            entries.remove(key);
            file.write(entries);
        });
    }

    /// All kept rows are wanted once more, wherever they are sent.
    public static void forget(OffsetFile file) {
        file.write(Map.of());
    }

    /// The position that the engine of `source` will find in the file.
    @SuppressWarnings("unchecked") // A position is a JSON object.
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

    /// As the engine reads it.
    private static Object parse(byte[] json) {
        try (var converter = new JsonConverter()) {
            converter.configure(Map.of("schemas.enable", "false"), false);
            return converter.toConnectData(OffsetTopic.NAME, json).value();
        }
    }
}
