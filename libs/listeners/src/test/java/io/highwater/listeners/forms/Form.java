package io.highwater.listeners.forms;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.contracts.MessageType;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.jdbc.core.JdbcTemplate;

/// One way to write a listener, as a small application. It first receives only ann's visit, and then a duplicate of it,
/// a message of another type, and bob's visit.
abstract class Form {
    static final String TOPIC = "${name}";

    /// The observations of the form's hooks.
    final List<String> notes = new CopyOnWriteArrayList<>();

    private final AtomicBoolean hasFailed = new AtomicBoolean();

    @Autowired
    private JdbcTemplate jdbc;

    /// The name of both the topic and the group.
    @Value(TOPIC)
    String name;

    @MessageType("Visit.v1")
    record Visit(String patient, Integer room) {}

    /// Fails once, after its write, which must be rolled back.
    void handle(Visit visit) {
        write(visit.patient());
        failOnce();
    }

    /// Fails once, before its write, because the work is outside the listener's transaction.
    void handleElsewhere(Visit visit) {
        failOnce();
        write(visit.patient());
    }

    CompletableFuture<Void> handleLater(Visit visit) {
        return CompletableFuture.runAsync(() -> handleElsewhere(visit));
    }

    void write(String effect) {
        jdbc.update("INSERT INTO form_effect (form, effect) VALUES (?, ?)", name, effect);
    }

    boolean isFirstCall() {
        return !hasFailed.getAndSet(true);
    }

    private void failOnce() {
        if (isFirstCall()) {
            throw new IllegalStateException("the calendar does not answer");
        }
    }

    /// Returns the effects that must be committed for the first visit.
    List<String> effectsOfAnn() {
        return List.of("ann");
    }

    /// Returns the effects that must be committed for the duplicate and for the other type.
    List<String> effectsBeforeBob() {
        return List.of();
    }

    /// Runs the final assertions, after all visits are handled.
    void verify() {
        assertThat(hasFailed).isTrue();
    }

    /// Returns the actual instance, even through a proxy, whose own fields are empty.
    Form target() {
        return this;
    }
}
