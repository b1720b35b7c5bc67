package io.highwater.outbox;

import io.highwater.outbox.internal.scheduling.DueOccurrences;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// An in-memory model of the outbox tables. Not thread-safe.
final class Recording {
    private final List<RecordedMessage> sent = new ArrayList<>();
    private final List<Scheduled> waiting = new ArrayList<>();
    private final Set<String> sentNames = new HashSet<>();

    private record Scheduled(RecordedMessage message, Schedule schedule) {
        @Nullable
        String name() {
            return schedule.name();
        }
    }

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
    CancelResult schedule(RecordedMessage message, Schedule schedule, Instant now) {
        var name = schedule.name();
        var placed = waiting.stream()
                .filter(it -> schedule.recurrence() != null
                        && Objects.equals(name, it.name())
                        && schedule.recurrence().equals(it.schedule().recurrence()))
                .map(it -> message.at(it.message().time()))
                .findAny()
                .orElse(message);
        var previous = name == null ? CancelResult.NOT_FOUND : cancel(name);
        sentNames.remove(name);
        waiting.add(new Scheduled(placed, schedule));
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
        var due =
                waiting.stream().filter(it -> !it.message().time().isAfter(now)).toList();
        waiting.removeIf(it -> !it.message().time().isAfter(now));
        due.stream()
                .flatMap(it -> end(it, now))
                .sorted(Comparator.comparing(RecordedMessage::time))
                .forEach(sent::add);
    }

    /// Returns the messages of a due entry, and renews the entry if it recurs.
    private Stream<RecordedMessage> end(Scheduled due, Instant now) {
        var message = due.message();
        var schedule = due.schedule();
        if (schedule.recurrence() == null) {
            Optional.ofNullable(due.name()).ifPresent(sentNames::add);
            return Stream.of(message);
        }
        var occurrences = DueOccurrences.simulated(schedule.recurrence(), schedule.missed(), message.time(), now);
        waiting.add(new Scheduled(message.at(occurrences.next()), schedule));
        return occurrences.messages().stream().map(message::as);
    }
}
