package io.highwater.relay.offset;

import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.apache.kafka.connect.runtime.WorkerConfig;
import org.apache.kafka.connect.storage.MemoryOffsetBackingStore;
import org.apache.kafka.connect.util.Callback;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Stores the engine's offset in an {@link OffsetFile}. Public and with a no-argument constructor, because the engine
/// instantiates it by reflection.
public final class DurableOffsetBackingStore extends MemoryOffsetBackingStore {
    private static final Logger LOG = LoggerFactory.getLogger(DurableOffsetBackingStore.class);

    /// The engine property that holds the file's path.
    public static final String FILE = "highwater.offsets.file";

    private @Nullable OffsetFile file;
    private boolean failing;

    @Override
    public void configure(WorkerConfig config) {
        super.configure(config);
        file = new OffsetFile(
                Path.of(Objects.requireNonNull(config.originalsStrings().get(FILE), FILE)));
    }

    @Override
    public synchronized void start() {
        super.start();
        data = file().read().orElseGet(HashMap::new);
    }

    /// Returns before the file is written, so that no row waits for the disk. {@link #get} is queued behind the
    /// write and returns only persisted offsets, so PostgreSQL never gets a confirmed LSN that a crash could lose.
    @Override
    public Future<Void> set(Map<ByteBuffer, ByteBuffer> values, Callback<Void> callback) {
        var _ = executor.submit(() -> {
            var next = new HashMap<>(data);
            next.putAll(values);
            try {
                if (!next.equals(data)) {
                    file().write(next);
                    data = next;
                }
                failing = false;
                callback.onCompletion(null, null);
            } catch (UncheckedIOException failed) {
                logFailure(failed);
                callback.onCompletion(failed, null);
            }
        });
        return CompletableFuture.completedFuture(null);
    }

    private void logFailure(UncheckedIOException failed) {
        if (!failing) {
            failing = true;
            LOG.atWarn()
                    .addKeyValue("error", failed.getMessage())
                    .addKeyValue("cause", failed.getCause())
                    .log(
                            "{} ({}); PostgreSQL keeps its log until a retry succeeds, and a crash repeats the rows"
                                    + " since then",
                            failed.getMessage(),
                            String.valueOf(failed.getCause()));
        }
    }

    private OffsetFile file() {
        return Objects.requireNonNull(file, "not configured");
    }

    /// Returns nothing. Only a Connect worker's REST API calls this, and an embedded engine has none.
    @Override
    public Set<Map<String, Object>> connectorPartitions(String connector) {
        return Set.of();
    }
}
