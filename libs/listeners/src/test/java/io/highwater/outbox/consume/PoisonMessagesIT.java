package io.highwater.outbox.consume;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.outbox.consume.internal.failure.RetainingErrorHandler;
import io.highwater.outbox.consume.internal.failure.RetryPolicies;
import io.highwater.outbox.consume.internal.failure.RetryPolicy;
import io.highwater.outbox.internal.outage.OutageLog;
import java.time.Duration;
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
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.util.backoff.FixedBackOff;

@Tag("full")
class PoisonMessagesIT extends ListenerFixture {
    @Test
    void laterPollsGoOnWhileAKeyWaits() throws Exception {
        var member = member(Map.of());
        member.setCommonErrorHandler(retryingAfter(Duration.ofDays(1)));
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
        var member = member(Map.of("group.protocol", protocol));
        member.setCommonErrorHandler(retryingAfter(Duration.ofMillis(500)));
        member.start();
        awaitThat(() -> health.health().toString().contains(first + " fill"));
        var members = memberIds();
        var atTheLimit = waiting();

        for (var key : List.of("ann", "ben", "cem")) {
            send(1, key);
            awaitThat(() -> handled.contains(key));
        }

        assertThat(waiting()).isEqualTo(atTheLimit).isBetween(5_000.0, 10_000.0);
        assertThat(memberIds()).hasSize(1).isEqualTo(members);
        stop();
        assertThat(committed()).isZero();
    }

    @Test
    void aDeadLetterThatIsRefusedHoldsUpOnlyItsKey() throws Exception {
        var refusals = new AtomicInteger();
        var handler = new RetainingErrorHandler(
                (_, _, _) -> {
                    throw new IllegalStateException("refusal " + refusals.incrementAndGet());
                },
                new RetryPolicies(new RetryPolicy(4), Map.of()));
        handler.addNotRetryableExceptions(IllegalStateException.class);
        handler.setBackOffFunction((_, _) -> new FixedBackOff(Duration.ofDays(1).toMillis()));
        var member = member(Map.of());
        member.setCommonErrorHandler(handler);
        member.start();
        send(0, "bad");
        awaitThat(() -> refusals.get() > 0);

        send(0, "ann");

        awaitThat(() -> handled.contains("ann"));
        stop();
        assertThat(committed()).isZero();
    }

    @Test
    void anErrorHandlerOfTheApplicationStillDecides() {
        var member = member(Map.of());
        member.setCommonErrorHandler(new DefaultErrorHandler(
                (record, _) -> handled.add("skipped " + record.offset()), new FixedBackOff(0, 1)));
        send(0, "bad", "ann");

        member.start();

        awaitThat(() -> committed() == 2);
        assertThat(handled).containsExactlyInAnyOrder("skipped 0", "ann");
    }

    private DefaultErrorHandler retryingAfter(Duration wait) {
        var handler = ErrorHandlers.withAttempts(1).errorHandler(clients.deadLetters(), new OutageLog("the database"));
        handler.setBackOffFunction((_, _) -> new FixedBackOff(wait.toMillis()));
        return handler;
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
