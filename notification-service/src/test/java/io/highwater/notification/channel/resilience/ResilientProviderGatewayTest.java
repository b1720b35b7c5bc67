package io.highwater.notification.channel.resilience;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.notification.channel.Channel;
import io.highwater.notification.channel.LookupResult;
import io.highwater.notification.channel.OutboundMessage;
import io.highwater.notification.channel.Provider;
import io.highwater.notification.channel.ProviderGateway.Call;
import io.highwater.notification.channel.SendResult;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ResilientProviderGatewayTest {
    private static final OutboundMessage MESSAGE =
            new OutboundMessage(UUID.randomUUID(), "+15550000100", "subject", "body", 1, Instant.EPOCH);
    private static final SendResult SENT = new SendResult.Sent("ref");
    private static final SendResult BUSY = new SendResult.Retryable("busy");

    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final Script push = new Script(Channel.PUSH);
    private final Script sms = new Script(Channel.SMS);

    @Test
    void aProviderThatKeepsFailingIsLeftAlone() {
        sms.send = () -> BUSY;
        try (var guarded = guarded()) {
            IntStream.range(0, 4).forEach(_ -> guarded.send(Channel.SMS, MESSAGE, false));

            assertThat(guarded.capacity(Channel.SMS)).isZero();
            assertThat(guarded.send(Channel.SMS, MESSAGE, false))
                    .isEqualTo(new Call.NotPermitted("circuit breaker open"));
            assertThat(sms.sends).hasValue(4);
        }
    }

    @Test
    void aProviderCountsAsFailingUntilATrialSucceeds() {
        sms.send = () -> BUSY;
        try (var guarded = guarded()) {
            IntStream.range(0, 4).forEach(_ -> guarded.send(Channel.SMS, MESSAGE, false));
            // Transitions manually: with a short wait, the breaker's timer could fire before the breaker is open.
            var breaker = guarded.circuitBreakers().circuitBreaker("sms");
            assertThat(breaker.getCircuitBreakerConfig().isAutomaticTransitionFromOpenToHalfOpenEnabled())
                    .isTrue();
            breaker.transitionToHalfOpenState();
            assertThat(guarded.capacity(Channel.SMS)).isOne();
            assertThat(failing(Channel.SMS)).isOne();
            assertThat(failing(Channel.PUSH)).isZero();

            sms.send = () -> SENT;
            guarded.send(Channel.SMS, MESSAGE, false);

            assertThat(failing(Channel.SMS)).isZero();
        }
    }

    @Test
    void otherProvidersGoOn() {
        sms.send = () -> BUSY;
        try (var guarded = guarded()) {
            IntStream.range(0, 4).forEach(_ -> guarded.send(Channel.SMS, MESSAGE, false));

            assertThat(guarded.send(Channel.PUSH, MESSAGE, false)).isEqualTo(new Call.Answered(SENT));
        }
    }

    @Test
    void refusedAddressesSayNothingAboutTheProvider() {
        sms.send = () -> new SendResult.Permanent("no such number");
        try (var guarded = guarded()) {
            IntStream.range(0, 20).forEach(_ -> guarded.send(Channel.SMS, MESSAGE, false));

            assertThat(guarded.capacity(Channel.SMS)).isPositive();
        }
    }

    @Test
    void aProviderThatHangsLeavesTheOutcomeUnknown() {
        var never = new CountDownLatch(1);
        sms.send = () -> {
            try {
                never.await();
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
            return SENT;
        };
        try (var guarded = guarded(Duration.ofMillis(100))) {
            assertThat(guarded.send(Channel.SMS, MESSAGE, false))
                    .isEqualTo(new Call.Answered(new SendResult.Unknown("no answer within 100 ms")));
        }
    }

    @Test
    void anAdapterThatThrowsLeavesTheOutcomeUnknown() {
        sms.send = () -> {
            throw new IllegalArgumentException("+15550000100 is wrong");
        };
        try (var guarded = guarded()) {
            assertThat(guarded.send(Channel.SMS, MESSAGE, false))
                    .isEqualTo(new Call.Answered(new SendResult.Unknown("IllegalArgumentException")));
        }
    }

    @Test
    void anSmsInDoubtThatIsFoundIsNotSent() {
        sms.lookUp = () -> new LookupResult.Found("SM1");
        try (var guarded = guarded()) {
            assertThat(guarded.send(Channel.SMS, MESSAGE, true))
                    .isEqualTo(new Call.Answered(new SendResult.Sent("SM1")));
            assertThat(sms.sends).hasValue(0);
        }
    }

    @Test
    void anSmsInDoubtThatIsNotFoundIsSent() {
        sms.lookUp = LookupResult.NotFound::new;
        try (var guarded = guarded()) {
            assertThat(guarded.send(Channel.SMS, MESSAGE, true)).isEqualTo(new Call.Answered(SENT));
            assertThat(sms.sends).hasValue(1);
        }
    }

    @Test
    void anSmsThatStaysInDoubtIsNotSent() {
        sms.lookUp = () -> new LookupResult.CannotTell("down");
        try (var guarded = guarded()) {
            assertThat(guarded.send(Channel.SMS, MESSAGE, true))
                    .isEqualTo(new Call.Answered(new SendResult.Unknown("still in doubt: down")));
            assertThat(sms.sends).hasValue(0);
        }
    }

    @Test
    void aPushInDoubtIsSentAgain() {
        try (var guarded = guarded()) {
            assertThat(guarded.send(Channel.PUSH, MESSAGE, true)).isEqualTo(new Call.Answered(SENT));
            assertThat(push.sends).hasValue(1);
        }
    }

    private ResilientProviderGateway guarded() {
        return guarded(Duration.ofMinutes(1));
    }

    private ResilientProviderGateway guarded(Duration timeLimit) {
        var settings = new ResilienceSettings(2, null, 100, timeLimit, 50, 4, Duration.ofMinutes(1));
        return new ResilientProviderGateway(List.of(push, sms), settings, meters);
    }

    private double failing(Channel channel) {
        return meters.get("notification.provider.failing")
                .tag("channel", channel.name())
                .gauge()
                .value();
    }

    /// A stub provider that returns scripted results and counts its sends.
    private static final class Script implements Provider {
        private final Channel channel;
        private final AtomicInteger sends = new AtomicInteger();
        private Supplier<SendResult> send = () -> SENT;
        private Supplier<LookupResult> lookUp = () -> new LookupResult.CannotTell("not told");

        Script(Channel channel) {
            this.channel = channel;
        }

        @Override
        public Channel channel() {
            return channel;
        }

        @Override
        public String name() {
            return "script";
        }

        @Override
        public SendResult send(OutboundMessage message) {
            sends.incrementAndGet();
            return send.get();
        }

        @Override
        public LookupResult lookUp(OutboundMessage message) {
            return lookUp.get();
        }
    }
}
