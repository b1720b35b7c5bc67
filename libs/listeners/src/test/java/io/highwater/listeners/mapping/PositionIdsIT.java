package io.highwater.listeners.mapping;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.outbox.consume.annotation.RecordMapping;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.util.Assert;

@Tag("full")
class PositionIdsIT extends RecordsFixture {
    static class Texts extends Listener {
        final AtomicBoolean isMended = new AtomicBoolean();

        @KafkaListener(topics = TOPIC)
        @RecordMapping
        void on(String text) {
            Assert.state(isMended.get() || !text.equals("bad"), "no good");
            note(text);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    void anIdSurvivesRedeliveryAndRedrive(int concurrentKeys) throws Exception {
        var application =
                application(Texts.class).withPropertyValues("highwater.listener.concurrent-keys=" + concurrentKeys);
        List.of("same", "same", "bad").forEach(text -> send("a", text));
        application.run(_ -> assertDeadLetters("no good"));
        rewind();

        application.run(context -> {
            var letters = deadLetters(2);
            context.getBean(Texts.class).isMended.set(true);
            redrive();
            awaitEffects("same", "same", "bad");
            // An application has copied the headers of a message to another.
            var other = record("a", "other".getBytes(UTF_8));
            letters.getFirst().headers().headers("highwater_id").forEach(other.headers()::add);
            send(other);

            awaitEffects("same", "same", "bad", "other");
        });
    }

    @Test
    void theSameRecordInATopicThatWasMadeAnewIsAnotherMessage() throws Exception {
        send("a", "same");
        assertEffects(Texts.class, "same");

        admin.deleteTopics(List.of(name)).all().get();
        createTopic();
        awaitThat(() -> assertThat(admin.listTopics().names().get()).contains(name));
        rewind();
        send("a", "same");

        assertEffects(Texts.class, "same", "same");
    }

    private void rewind() throws Exception {
        admin.alterConsumerGroupOffsets(name, Map.of(new TopicPartition(name, 0), new OffsetAndMetadata(0)))
                .all()
                .get();
    }
}
