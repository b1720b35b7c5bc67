package io.highwater.listeners;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.listeners.internal.retry.DeliveryFailures;
import io.highwater.listeners.internal.retry.ResentCommands;
import io.highwater.listeners.internal.retry.RetryPolicy;
import io.highwater.outbox.OutageLog;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.MemberDescription;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;

@Tag("full")
class PoisonMessagesIT extends ListenerFixture {
    @Test
    void laterPollsGoOnWhileAKeyWaits() throws Exception {
        var member = member(Factories.of(shared).create("backoff.delay=1d"), Map.of());
        member.start();
        send(0, "ann", "bad", "bad");
        awaitThat(() -> waiting() == 2);

        send(0, "bad", "ben");
        send(1, "cem");

        awaitThat(() -> handled.size() == 3);
        assertThat(waiting()).isEqualTo(3);
        stop();
        assertThat(committed()).isOne();
        assertThat(waiting()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void aFloodOfFailuresPausesOnlyItsPartition(String protocol, @Autowired ListenersHealthIndicator health)
            throws Exception {
        send(
                0,
                IntStream.range(0, 100_000)
                        .mapToObj(number -> "bad" + number % 20)
                        .toArray(String[]::new));
        var member = member(
                Factories.of(shared).create("attempts=1000", "backoff.delay=500ms", "backoff.multiplier=1"),
                Map.of("group.protocol", protocol));
        member.start();
        awaitThat(() -> health.health().toString().contains(first + " fill"));
        var members = memberIds();
        awaitThat(() -> waiting() > 9_000);

        for (var key : List.of("ann", "ben", "cem")) {
            send(1, key);
            awaitThat(() -> handled.contains(key));
        }

        assertThat(waiting()).isLessThan(10_000);
        assertThat(memberIds()).hasSize(1).isEqualTo(members);
        stop();
        assertThat(committed()).isZero();
    }

    @Test
    void aDeadLetterThatIsRefusedHoldsUpOnlyItsKey() throws Exception {
        var refusals = new AtomicInteger();
        var refusing = new DeliveryFailures(
                new RetryPolicy(1),
                meters,
                "notes",
                _ -> {
                    throw new IllegalStateException("refusal " + refusals.incrementAndGet());
                },
                shared.getBean(ResentCommands.class));
        var usual = Factories.of(shared);
        var member = member(
                usual.with(
                                usual.consumers().stalls(),
                                usual.consumers().timeout(),
                                (group, listener) -> refusing.reporter(
                                        clients.deadLetters(), new OutageLog("the database"), group, listener))
                        .create("attempts=1"),
                Map.of());
        member.start();
        send(0, "bad");
        awaitThat(() -> refusals.get() > 0);

        send(0, "ann");

        awaitThat(() -> handled.contains("ann"));
        stop();
        assertThat(committed()).isZero();
    }

    private double waiting() {
        return meters.get("highwater.consumer.waiting")
                .tag("group", name)
                .gauge()
                .value();
    }

    private List<String> memberIds() throws Exception {
        return admin.describeConsumerGroups(List.of(name)).all().get().get(name).members().stream()
                .map(MemberDescription::consumerId)
                .toList();
    }
}
