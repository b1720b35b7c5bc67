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

    /// Adds what no request waits for.
    void add(Folded folded) {
        add(folded, () -> {}, new CompletableFuture<>());
    }

    /// @param request fails when the decision is given up
    void add(Folded folded, Runnable answer, CompletableFuture<?> request) {
        waiting.addLast(new Commit(folded, answer, request));
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    /// The metadata with all of them; empty when there are none.
    Optional<Folded> newest() {
        return Optional.ofNullable(waiting.peekLast()).map(Commit::folded);
    }

    /// Takes out all that end at or before an offset.
    List<Commit> takeUntil(long offset) {
        var taken = new ArrayList<Commit>();
        while (!waiting.isEmpty() && waiting.getFirst().folded().nextOffset() <= offset) {
            taken.add(waiting.removeFirst());
        }
        return taken;
    }

    /// The log was cut off at an offset, and with it the decisions that reach beyond.
    void cutAt(long end) {
        waiting.removeIf(commit -> commit.folded().nextOffset() > end);
    }

    /// None of them may ever be in force: fails their requests.
    void giveUp(Throwable reason) {
        List<Commit> lost = List.copyOf(waiting);
        waiting.clear();
        lost.forEach(commit -> commit.request().completeExceptionally(reason));
    }
}
