package io.highwater.broker.server.runtime.controller;

import io.highwater.broker.server.runtime.quorum.MetadataLoader.Folded;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// Controller operations that are in the metadata log but not yet applied, oldest first.
///
/// Thread-safety: none; owned by the controller's shard.
final class PendingCommits {
    private final ArrayDeque<Commit> waiting = new ArrayDeque<>();

    /// The appended records of one operation.
    ///
    /// @param folded the image that includes the records, and their end offset
    /// @param answer completes the request
    record Commit(Folded folded, Runnable answer, CompletableFuture<?> request) {}

    /// Adds records that no request waits for.
    void add(Folded folded) {
        add(folded, () -> {}, new CompletableFuture<>());
    }

    /// @param request fails if the operation is abandoned by [#giveUp]
    void add(Folded folded, Runnable answer, CompletableFuture<?> request) {
        waiting.addLast(new Commit(folded, answer, request));
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    /// Returns the image that includes all pending operations; empty if there are none.
    Optional<Folded> newest() {
        return Optional.ofNullable(waiting.peekLast()).map(Commit::folded);
    }

    /// Removes and returns the operations that end at or before the offset.
    List<Commit> takeUntil(long offset) {
        var taken = new ArrayList<Commit>();
        while (!waiting.isEmpty() && waiting.getFirst().folded().nextOffset() <= offset) {
            taken.add(waiting.removeFirst());
        }
        return taken;
    }

    /// Drops the operations beyond `end`, after the log was truncated to it.
    void cutAt(long end) {
        waiting.removeIf(commit -> commit.folded().nextOffset() > end);
    }

    /// Drops all pending operations and fails their requests, because they may never be committed.
    void giveUp(Throwable reason) {
        List<Commit> lost = List.copyOf(waiting);
        waiting.clear();
        lost.forEach(commit -> commit.request().completeExceptionally(reason));
    }
}
