package io.highwater.listeners;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.outbox.AfterCommit;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.listener.KafkaListenerErrorHandler;

/// A handler whose transaction fails to serialize a few times, as the inbox can make it above `READ COMMITTED`.
@Tag("full")
class SerializationFailuresIT extends ConfiguredListenerFixture {
    @Autowired
    private JdbcClient jdbc;

    record WithErrorHandler(Consumer<String> handler) {
        @KafkaListener(groupId = "${name}", topics = "${name}", errorHandler = "discarding")
        void on(Note note) {
            handler.accept(note.key());
        }
    }

    @Test
    void theyUseUpNoAttemptEvenIfTheirExceptionIsNotRetryable() {
        send(0, "ann");

        application(
                        _ -> conflictUntilCall(5),
                        "attempts=1",
                        "not-retryable-exceptions=" + DataAccessException.class.getName())
                .run(app -> {
                    desk(app).start();
                    awaitThat(() -> committed() == 1);
                });

        assertThat(handled).containsExactly("ann");
    }

    @Test
    void anErrorHandlerCannotDiscardTheMessage() {
        send(0, "ann");

        withoutListeners()
                .withBean("discarding", KafkaListenerErrorHandler.class, () -> (_, _) -> null)
                .withBean(
                        WithErrorHandler.class,
                        () -> new WithErrorHandler(key -> {
                            calls.add(key);
                            conflictUntilCall(3);
                            AfterCommit.run(() -> handled.add(key));
                        }))
                .run(_ -> awaitThat(() -> committed() == 1));

        assertThat(handled).containsExactly("ann");
    }

    private void conflictUntilCall(int number) {
        if (calls.size() < number) {
            jdbc.sql("DO $$ BEGIN RAISE serialization_failure; END $$").update();
        }
    }
}
