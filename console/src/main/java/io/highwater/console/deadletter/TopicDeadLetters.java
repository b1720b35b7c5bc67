package io.highwater.console.deadletter;

import io.highwater.console.kafka.record.Message;
import io.highwater.kafka.redrive.DeadLetter;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/// The dead letters of one topic. Counts all of them, and keeps the first ones that the action applies to.
public final class TopicDeadLetters {
    private final String origin;
    private final DeadLetterAction fate;
    private final int most;
    private final NavigableSet<Message> first =
            new TreeSet<>(Comparator.comparingLong(Message::offset).thenComparingInt(Message::partition));
    private int count;
    private int staying;

    TopicDeadLetters(String origin, DeadLetterAction fate, int most) {
        this.fate = fate;
        this.origin = origin;
        this.most = most;
    }

    void add(DeadLetter letter) {
        count++;
        if (!fate.isOpenTo(letter)) {
            staying++;
        } else if (first.size() < most
                || letter.message().offset() <= first.last().offset()) {
            first.add(Message.of(letter.message()));
            if (first.size() > most) {
                first.pollLast();
            }
        }
    }

    String origin() {
        return origin;
    }

    List<Message> messages() {
        return List.copyOf(first);
    }

    int count() {
        return count;
    }

    /// Returns the number of dead letters that were redriven too often to be redriven again.
    int staying() {
        return staying;
    }

    int more() {
        return count - staying - first.size();
    }
}
