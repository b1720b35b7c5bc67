package io.highwater.listeners.readmodel;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.listeners.readmodel.Accounts.Entry;
import io.highwater.outbox.consume.EveryDelivery;
import io.highwater.outbox.consume.ReadModelStatus;
import io.highwater.outbox.consume.ReadModels;
import io.highwater.outbox.consume.ResetHandler;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

@Tag("full")
class DeclarationsIT extends AccountsFixture {
    static class TwoGroups {
        @KafkaListener(groupId = TOPIC, topics = TOPIC)
        void count(Entry entry) {}

        @KafkaListener(groupId = TOPIC + "-mail", topics = TOPIC)
        void mail(Entry entry) {}
    }

    static class Ambiguous extends TwoGroups {
        @ResetHandler
        void clear() {}
    }

    static class Named extends TwoGroups {
        @ResetHandler(groupId = TOPIC)
        void clear() {}
    }

    static class Misspelt extends TwoGroups {
        @ResetHandler(groupId = "cuonts")
        void clear() {}
    }

    static class WithParameter extends TwoGroups {
        @ResetHandler(groupId = TOPIC)
        void clear(String table) {}
    }

    static class WithoutListener {
        @ResetHandler
        void clear() {}
    }

    static class WithPattern extends WithoutListener {
        @KafkaListener(topicPattern = TOPIC)
        void on(Entry entry) {}
    }

    static class WithoutInbox extends WithoutListener {
        @KafkaListener(topics = TOPIC)
        @EveryDelivery
        void on(Entry entry) {}
    }

    static class WithoutTransaction extends WithoutListener {
        @KafkaListener(topics = TOPIC)
        @Transactional(propagation = Propagation.NOT_SUPPORTED)
        void on(Entry entry) {}
    }

    static class Mailer {
        @KafkaListener(topics = TOPIC + "-other")
        void on(Entry entry) {}
    }

    static Stream<Arguments> refusals() {
        return Stream.of(
                Arguments.of(List.of(Ambiguous.class), "name the read model's as its groupId"),
                Arguments.of(List.of(Misspelt.class), "a typed listener of the group cuonts"),
                Arguments.of(List.of(WithParameter.class), "must take no parameters"),
                Arguments.of(List.of(WithoutListener.class), "belongs in the bean of a typed listener"),
                Arguments.of(List.of(WithPattern.class), "must name its topics"),
                Arguments.of(List.of(WithoutInbox.class), "Remove @EveryDelivery"),
                Arguments.of(List.of(WithoutTransaction.class), "NOT_SUPPORTED"),
                Arguments.of(List.of(Accounts.class, Mailer.class), "Mailer.on(Entry) has no @ResetHandler"));
    }

    @ParameterizedTest
    @MethodSource("refusals")
    void theStartRefusesWhatAReplayCouldNotHonour(List<Class<?>> beans, String reason) {
        application(beans.toArray(Class<?>[]::new))
                .run(context -> assertThat(context).getFailure().hasStackTraceContaining(reason));
    }

    @Test
    void onlyTheNamedGroupOfABeanIsAReadModel() {
        application(Named.class)
                .run(context -> assertThat(context.getBean(ReadModels.class).all())
                        .extracting(ReadModelStatus::group)
                        .containsExactly(name));
    }
}
