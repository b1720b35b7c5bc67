package io.highwater.listeners;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.health.contributor.Status;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;

@Tag("full")
class SharedGroupsIT extends ConfiguredListenerFixture {
    record Wildcards(List<String> handled) {
        @KafkaListener(id = "one", groupId = "${name}", topicPattern = "${name}.?")
        void one(Note note) {
            handled.add("one " + note.key());
        }

        @KafkaListener(id = "other", groupId = "${name}", topicPattern = ".?${name}")
        void other(Note note) {
            handled.add("other " + note.key());
        }
    }

    record Late() {
        @KafkaListener(id = "late", groupId = "${name}", topics = "${name}")
        void on(Note note) {}
    }

    @Test
    void aListenerThatIsCreatedLaterIsRefusedBesideARunningOne() {
        application(_ -> {}).run(context -> {
            desk(context).start();

            assertThatThrownBy(() -> context.getAutowireCapableBeanFactory().createBean(Late.class))
                    .hasStackTraceContaining("Two listeners of the group");
        });
    }

    @Test
    void aTopicThatTwoPatternsMatchIsHeldBackAndNamedUntilOneStops() {
        withoutListeners()
                .withPropertyValues("spring.kafka.consumer.heartbeat-interval=200ms")
                .withBean(Wildcards.class, () -> new Wildcards(handled))
                .run(context -> {
                    var health = context.getBean(ListenersHealthIndicator.class);
                    awaitThat(() -> health.health().toString().contains("Two listeners of the group read"));
                    send(0, "ann");
                    send(1, "bob");
                    await().during(Duration.ofMillis(500)).until(handled::isEmpty);
                    context.getBean(KafkaListenerEndpointRegistry.class)
                            .getListenerContainer("other")
                            .stop();

                    awaitThat(() -> handled.size() == 2);
                    assertThat(health.health().getStatus()).isEqualTo(Status.UP);
                });

        assertThat(handled).containsExactlyInAnyOrder("one ann", "one bob");
    }
}
