package io.highwater.broker.server.runtime.controller;

import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.server.runtime.cluster.MetadataCache;
import io.highwater.broker.server.runtime.quorum.MetadataLoader.Folded;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Applies committed metadata on this node, one image at a time: updates the partitions, publishes the image to
/// handlers, and then completes the waiting requests.
///
/// Thread-safety: none; owned by the controller's shard.
final class MetadataPublisher {
    private static final Logger LOG = LoggerFactory.getLogger(MetadataPublisher.class);

    private final MetadataCache metadata;
    private Function<MetadataImage, CompletionStage<Void>> partitions = _ -> CompletableFuture.completedFuture(null);
    /// The image that is applied or being applied. The quorum tracks its voters separately.
    private Folded newest = new Folded(MetadataImage.EMPTY, 0, List.of());
    private boolean isBusy;
    /// Futures that complete when this node has applied the metadata up to their offset.
    private final NavigableMap<Long, CompletableFuture<Void>> waiting = new TreeMap<>();

    MetadataPublisher(MetadataCache metadata) {
        this.metadata = metadata;
    }

    /// Sets the function that applies an image to this node's partitions. Must be called before [#publish].
    void start(Function<MetadataImage, CompletionStage<Void>> follow) {
        partitions = follow;
    }

    /// Returns the image that is applied or being applied.
    Folded newest() {
        return newest;
    }

    /// Whether an image is being applied, so that the next one must wait.
    boolean isBusy() {
        return isBusy;
    }

    /// Applies and publishes the next image, and then runs `then`.
    void publish(Folded next, Runnable then) {
        isBusy = true;
        newest = next;
        follow(next.image()).whenComplete((_, error) -> {
            isBusy = false;
            metadata.publish(next.image(), next.nextOffset());
            if (error != null) {
                LOG.atError().setCause(error).log("committed metadata could not be applied on this node");
                // Later images apply only their own changes, so they will not repair this failure.
                metadata.stalls()
                        .begin(
                                "metadata",
                                "committed metadata could not be applied; restart the node: " + error.getMessage());
            }
            var reached = waiting.headMap(next.nextOffset(), true);
            List.copyOf(reached.values()).forEach(waiter -> waiter.complete(null));
            reached.clear();
            then.run();
        });
    }

    /// Updates the partitions. An exception becomes a failed stage, so that it cannot block later responses.
    private CompletionStage<Void> follow(MetadataImage image) {
        try {
            return partitions.apply(image);
        } catch (RuntimeException e) {
            return CompletableFuture.failedStage(e);
        }
    }

    /// Completes when all metadata records before the offset are applied.
    CompletionStage<Void> reached(long offset) {
        return metadata.committedOffset() >= offset
                ? CompletableFuture.completedFuture(null)
                : waiting.computeIfAbsent(offset, _ -> new CompletableFuture<>());
    }
}
