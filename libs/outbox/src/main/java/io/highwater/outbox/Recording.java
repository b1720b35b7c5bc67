package io.highwater.outbox;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// An in-memory model of the outbox tables. Not thread-safe.
final class Recording {
    private final List<RecordedMessage> sent = new ArrayList<>();
    private final List<Scheduled> waiting = new ArrayList<>();
    private final Set<String> sentNames = new HashSet<>();

    private record Scheduled(
            RecordedMessage message, @Nullable String name) {}

    Recording copy() {
        var copy = new Recording();
        copy.sent.addAll(sent);
        copy.waiting.addAll(waiting);
        copy.sentNames.addAll(sentNames);
        return copy;
    }

    List<RecordedMessage> sent() {
        return List.copyOf(sent);
    }

    void send(RecordedMessage message) {
        sent.add(message);
    }

    /// Schedules the message, and returns the outcome for the earlier message with that name.
    CancelResult schedule(RecordedMessage message, @Nullable String name, Instant now) {
        var previous = name == null ? CancelResult.NOT_FOUND : cancel(name);
        sentNames.remove(name);
        waiting.add(new Scheduled(message, name));
        sendDue(now);
        return previous;
    }

    CancelResult cancel(String name) {
        if (waiting.removeIf(it -> name.equals(it.name()))) {
            return CancelResult.CANCELLED;
        }
        return sentNames.contains(name) ? CancelResult.TOO_LATE : CancelResult.NOT_FOUND;
    }

    void sendDue(Instant now) {
        var due = waiting.stream()
                .filter(it -> !it.message().time().isAfter(now))
                .sorted(Comparator.comparing(it -> it.message().time()))
                .toList();
        waiting.removeIf(it -> !it.message().time().isAfter(now));
        due.forEach(it -> sent.add(it.message()));
        due.stream().map(Scheduled::name).filter(Objects::nonNull).forEach(sentNames::add);
    }
}
